namespace GitOpsKafka.Tests.Support;

/// <summary>
/// Computes the status of a custom resource as deployment tools do. Flux and <c>kpt live</c> use kstatus, and Argo CD
/// uses the same conditions. See https://github.com/kubernetes-sigs/cli-utils/blob/master/pkg/kstatus/README.md.
/// </summary>
internal static class Kstatus
{
    public static string Of(JsonElement live)
    {
        var metadata = live.GetProperty("metadata");
        if (metadata.TryGetProperty("deletionTimestamp", out _))
            return "Terminating";
        if (!live.TryGetProperty("status", out var status))
            return "Current";
        if (
            status.TryGetProperty("observedGeneration", out var observed)
            && observed.GetInt64() != metadata.GetProperty("generation").GetInt64()
        )
            return "InProgress";
        var conditions = status.TryGetProperty("conditions", out var list)
            ? list.EnumerateArray()
                .ToDictionary(
                    condition => condition.GetProperty("type").GetString()!,
                    condition => condition.GetProperty("status").GetString()
                )
            : [];
        return conditions.GetValueOrDefault("Stalled") == "True" ? "Failed"
            : conditions.GetValueOrDefault("Reconciling") == "True"
            || conditions.GetValueOrDefault("Ready", "True") != "True"
                ? "InProgress"
            : "Current";
    }
}
