using GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>
/// Tracks which pods have been healthy since a fault ended. They need not be healthy at the same time, because a
/// rolling restart may take the next node down immediately. Not thread-safe.
/// </summary>
/// <param name="minHealthyTime">
/// How long a pod must stay healthy. A single sample can come from a broker that has not noticed the fault.
/// </param>
internal sealed class RecoveryCheck(
    Observations observations,
    IReadOnlyList<int> voters,
    DateTimeOffset since,
    TimeSpan minHealthyTime
)
{
    private readonly Dictionary<string, DateTimeOffset> _healthySince = new(StringComparer.Ordinal);
    private readonly HashSet<string> _recovered = new(StringComparer.Ordinal);

    /// <summary>Returns the pods that have not been healthy yet. Call it at least once per second.</summary>
    public List<string> FindUnrecovered()
    {
        if (
            observations.Partitions.FindLatestSince(since) is not { } partitions
            || observations.Quorum.FindLatestSince(since) is not { } quorum
            || observations.Pods.FindLatestSince(since) is not { } pods
            || observations.RequiredPods.FindLatestSince(since) is not { } required
        )
            return ["Kafka or Kubernetes does not respond to the observer"];
        var now = DateTimeOffset.UtcNow;
        foreach (var pod in pods)
        {
            if (IsHealthy(pod))
                _healthySince.TryAdd(pod.Name, now);
            else
                _healthySince.Remove(pod.Name);
        }

        _recovered.UnionWith(_healthySince.Where(pod => now - pod.Value >= minHealthyTime).Select(pod => pod.Key));
        return [.. required.Except(_recovered).Select(pod => $"{pod} has not recovered")];

        bool IsHealthy(PodState pod) =>
            pod.IsReady
            && (
                pod.NodeId is not { } node
                || !partitions.Any(partition => partition.IsOutOfSync(node))
                    && (!voters.Contains(node) || quorum.Following.Contains(node))
            );
    }
}
