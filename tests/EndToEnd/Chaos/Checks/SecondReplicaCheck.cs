using GitOpsKafka.Tests.EndToEnd.Chaos.Observation;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>
/// Checks that GitOpsKafka never deleted a working node that a partition or the quorum needed, because another node
/// was already down. Pure.
/// </summary>
internal sealed class SecondReplicaCheck(
    Observations observations,
    IReadOnlyList<PodDeletion> deletions,
    IReadOnlyList<MachineOutage> outages
)
{
    /// <summary>
    /// How long a node must have been down before GitOpsKafka has to know it. The worker acts on a decision for up to 5
    /// seconds, and needs time for its queries. No such allowance applies to a node that the worker deleted itself.
    /// </summary>
    private static readonly TimeSpan DetectionTime = TimeSpan.FromSeconds(8);

    /// <summary>How far the broker that the observer queries may lag behind the one that the worker queries.</summary>
    private static readonly TimeSpan MetadataLag = TimeSpan.FromSeconds(1);

    /// <summary>A sample that is further than this from a deletion says nothing about that moment.</summary>
    private static readonly TimeSpan MaxSampleDistance = TimeSpan.FromSeconds(10);

    /// <summary>Counts the deletions around which Kafka did not respond, so that only the pods were checked.</summary>
    public int CountWithoutKafkaSamples() =>
        deletions.Count(deletion =>
            !HasSamplesAround(observations.Partitions.All, deletion.Time)
            || !HasSamplesAround(observations.Quorum.All, deletion.Time)
        );

    public List<string> FindViolations() => [.. deletions.SelectMany(FindViolations)];

    /// <summary>Returns the brokers that a scale-in removed while they still had replicas.</summary>
    /// <param name="isCausedByFault">Whether a fault may have changed a StatefulSet at a time.</param>
    public IEnumerable<string> FindUndrainedRemovals(Predicate<DateTimeOffset> isCausedByFault)
    {
        var samples = observations.RequiredPods.All;
        return from step in samples.Zip(samples.Skip(1))
            where !isCausedByFault(step.First.Time) && !isCausedByFault(step.Second.Time)
            from pod in step.First.Value.Except(step.Second.Value)
            let node = PodState.NodeIdOf(pod)
            let after = observations.Partitions.All.FirstOrDefault(sample =>
                sample.Time > step.Second.Time + MetadataLag
            )
            from partition in after?.Value ?? []
            where node is not null && partition.Replicas.Contains(node.Value)
            select $"{pod} was removed at {Timeline.Format(step.Second.Time)} with a replica of {partition.Name}";
    }

    private IEnumerable<string> FindViolations(PodDeletion deletion)
    {
        var time = deletion.Time;
        if (
            LastBefore(observations.Pods.All, time)?.FirstOrDefault(pod => pod.Name == deletion.Pod) is
            { IsReady: false }
        )
            yield break;
        if (PodState.NodeIdOf(deletion.Pod) is not { } node)
        {
            yield return $"{deletion}: the pod was ready, and no commit changes it";
            yield break;
        }

        if (WasMachineDown(node, time))
            yield break;
        foreach (var partition in LastBefore(observations.Partitions.All, time) ?? [])
        {
            if (!partition.Replicas.Contains(node) || WasOutOfSync(partition, node))
                continue;
            var others = partition.Replicas.Where(replica => replica != node).ToList();
            var down = others.FindAll(replica => WasUnavailable(replica, time) || WasOutOfSync(partition, replica));
            if (down.Count > 0 && others.Count - down.Count < DesiredPlatform.MinInSyncReplicas)
                yield return $"{deletion} took down a second replica of {partition.Name}: broker {down[0]} was down";
        }

        if (LastBefore(observations.Quorum.All, time) is { } quorum && quorum.Voters.Contains(node) && !WasSilent(node))
        {
            var others = quorum.Voters.Where(voter => voter != node).ToList();
            var following = others.Count(voter => !WasUnavailable(voter, time) && !WasSilent(voter));
            if (following <= quorum.Voters.Count / 2)
                yield return $"{deletion} left {following} of {quorum.Voters.Count} voters";
        }

        bool WasOutOfSync(PartitionState partition, int broker) =>
            WasKnownDown(observations.Partitions.All, broker, time, partitions =>
                partitions.Any(other => other.Name == partition.Name && other.IsOutOfSync(broker))
            );

        bool WasSilent(int voter) =>
            WasKnownDown(observations.Quorum.All, voter, time, state => !state.Following.Contains(voter));
    }

    private bool WasUnavailable(int node, DateTimeOffset time) =>
        WasMachineDown(node, time - DetectionTime) && WasMachineDown(node, time)
        || WasKnownDown(observations.Pods.All, node, time, pods => !pods.Any(pod => pod.NodeId == node && pod.IsReady));

    /// <summary>Uses the faults, because Kafka and Kubernetes need many seconds to notice a lost machine.</summary>
    private bool WasMachineDown(int node, DateTimeOffset time)
    {
        var machine = LastBefore(observations.Pods.All, time)?.FirstOrDefault(pod => pod.NodeId == node)?.Machine;
        return outages.Any(outage => outage.Machine == machine && outage.From <= time && time <= outage.Until);
    }

    /// <summary>
    /// Returns whether a node was still down shortly after a time, and had either been down for the detection time or
    /// been deleted by GitOpsKafka before it went down.
    /// </summary>
    private bool WasKnownDown<T>(IReadOnlyList<Sample<T>> samples, int node, DateTimeOffset time, Func<T, bool> isDown)
    {
        var next = samples.FirstOrDefault(sample => sample.Time >= time + MetadataLag);
        if (next is null || next.Time - time > MaxSampleDistance || !isDown(next.Value))
            return false;
        var since = samples
            .TakeWhile(sample => sample.Time <= next.Time)
            .Reverse()
            .TakeWhile(sample => isDown(sample.Value))
            .Last()
            .Time;
        return since <= time - DetectionTime
            || deletions.Any(earlier =>
                PodState.NodeIdOf(earlier.Pod) == node
                && earlier.Time < time
                && (since - earlier.Time).Duration() <= MaxSampleDistance
            );
    }

    private static T? LastBefore<T>(IReadOnlyList<Sample<T>> samples, DateTimeOffset time)
        where T : class => samples.LastOrDefault(sample => sample.Time < time - MetadataLag)?.Value;

    private static bool HasSamplesAround<T>(IReadOnlyList<Sample<T>> samples, DateTimeOffset time) =>
        samples.Any(sample => sample.Time < time && time - sample.Time <= MaxSampleDistance)
        && samples.Any(sample => sample.Time >= time + MetadataLag && sample.Time - time <= MaxSampleDistance);
}
