using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Install;

/// <summary>Derives the readiness of GitOpsKafka resources from their status. Pure.</summary>
internal static class ResourceReadiness
{
    public static Readiness Of(KubeObject live)
    {
        var state = ResourceState.Of(live);
        var remedy = $"run 'gitopskafka get {live.Key.Type.Plural} {live.Key.Name} -n {live.Key.Namespace} -o yaml'";
        return state.Name switch
        {
            "ready" => Readiness.Ready($"{live.Key}: {state.Message}"),
            "stalled" or "blocked" => Readiness.Failing($"{live.Key}: {state.Message}", remedy),
            // The message describes an earlier spec.
            "waiting" => Readiness.Pending($"{live.Key}: the new spec has not been processed yet", remedy),
            _ => Readiness.Pending($"{live.Key}: {state.Message}", remedy),
        };
    }

    /// <summary>Returns the worst state, and of equal states the first; null if all resources are ready.</summary>
    public static Readiness? FindWorst(IEnumerable<KubeObject> resources) =>
        resources.Select(Of).Where(state => !state.IsReady).MaxBy(state => state.State);
}
