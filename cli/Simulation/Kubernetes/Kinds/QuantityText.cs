using k8s.Models;

namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Formats quantities as the API server does for its built-in types: <c>1000m</c> becomes <c>1</c>, and <c>1024Mi</c>
/// becomes <c>1Gi</c>.
/// </summary>
internal static class QuantityText
{
    /// <summary>Rewrites every quantity below the node in place, and leaves other values unchanged.</summary>
    public static void Canonicalize(JsonNode? node)
    {
        if (node is not JsonObject map)
            return;
        foreach (var (name, value) in map.ToArray())
        {
            if (value is JsonObject nested)
                Canonicalize(nested);
            else if (value is JsonValue leaf && Quantity.TryParse(leaf.ToString(), out _))
                map[name] = new ResourceQuantity(leaf.ToString()).ToString();
        }
    }
}
