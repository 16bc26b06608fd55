using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>Applies a JSON merge patch. Source: https://www.rfc-editor.org/rfc/rfc7386.</summary>
internal static class JsonMergePatch
{
    /// <param name="target">The object to patch, which is modified in place.</param>
    public static void Apply(JsonObject target, JsonObject patch)
    {
        foreach (var (name, value) in patch)
        {
            if (value is null)
                target.Remove(name);
            else if (value is not JsonObject nested)
                target[name] = value.DeepClone();
            else
                Apply(target.GetOrAddObject(name), nested);
        }
    }
}
