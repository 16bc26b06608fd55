using System.Globalization;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Simulation.Kubernetes.Kinds;

/// <summary>
/// Formats quantities as the API server does for its built-in types: <c>1000m</c> becomes <c>1</c>, and <c>1024Mi</c>
/// becomes <c>1Gi</c>. Source: https://github.com/kubernetes/apimachinery/blob/master/pkg/api/resource/quantity.go
/// (CanonicalizeBytes).
/// </summary>
internal static class QuantityText
{
    private static readonly string[] BinarySuffixes = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

    private static readonly string[] DecimalSuffixes = ["n", "u", "m", "", "k", "M", "G", "T", "P", "E"];

    /// <summary>Rewrites every quantity below the node in place, and leaves other values unchanged.</summary>
    public static void Canonicalize(JsonNode? node)
    {
        if (node is not JsonObject map)
            return;
        foreach (var (name, value) in map.ToArray())
        {
            if (value is JsonObject nested)
                Canonicalize(nested);
            else if (value is JsonValue leaf && Quantity.TryParse(leaf.ToString(), out var quantity))
                map[name] = Canonical(quantity, leaf.ToString());
        }
    }

    public static string Canonical(Quantity quantity, string text)
    {
        if (quantity.Value == 0)
            return "0";
        if (
            text.EndsWith('i')
            && Math.Abs(quantity.Value) >= 1024
            && quantity.Value == decimal.Truncate(quantity.Value)
        )
            return Shortest(quantity.Value, 1024, BinarySuffixes, 0);
        return Shortest(quantity.Value, 1000, DecimalSuffixes, 3);
    }

    /// <summary>Formats the value with the largest suffix that leaves a whole number.</summary>
    private static string Shortest(decimal value, int step, string[] suffixes, int unit)
    {
        while (value != decimal.Truncate(value) && unit > 0)
            (value, unit) = (value * step, unit - 1);
        while (value % step == 0 && unit < suffixes.Length - 1)
            (value, unit) = (value / step, unit + 1);
        return decimal.Ceiling(value).ToString("0", CultureInfo.InvariantCulture) + suffixes[unit];
    }
}
