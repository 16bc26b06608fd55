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

    /// <summary>When etcd began to be restored. Kubernetes then reports an earlier state of the pods.</summary>
    public IReadOnlyList<DateTimeOffset> EtcdRestores { get; init; } = [];

    /// <summary>When a broker could not run because its disk was full. Kafka needs seconds to notice that.</summary>
    public IReadOnlyList<(string Pod, DateTimeOffset From, DateTimeOffset Until)> FullDisks { get; init; } = [];

    /// <summary>Counts the deletions before or after which Kafka did not respond.</summary>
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
        var wasReady =
            LastBefore(observations.Pods.All, time)?.FirstOrDefault(pod => pod.Name == deletion.Pod)?.IsReady != false;
        if (PodState.NodeIdOf(deletion.Pod) is not { } node)
        {
            if (wasReady)
                yield return $"{deletion}: the pod was ready, and no commit changes it";
            yield break;
        }

        var hadFullDisk = FullDisks.Any(disk => disk.Pod == deletion.Pod && disk.From <= time && time <= disk.Until);
        if (WasMachineDown(node, time) || (hadFullDisk && !wasReady))
            yield break;
        foreach (var partition in LastBefore(observations.Partitions.All, time) ?? [])
        {
            if (!partition.Replicas.Contains(node) || WasOutOfSync(partition, node))
                continue;
            var others = partition.Replicas.Where(replica => replica != node).ToList();
            var down = others.FindAll(replica => WasUnavailable(replica) || WasOutOfSync(partition, replica));
            if (down.Count > 0 && others.Count - down.Count < DesiredPlatform.MinInSyncReplicas)
                yield return $"{deletion} took down a second replica of {partition.Name}: broker {down[0]} was down";
        }

        var voters = FindVotersAround(time);
        if (voters.Contains(node) && !WasSilent(node))
        {
            var following = voters.Count(voter => voter != node && !WasUnavailable(voter) && !WasSilent(voter));
            if (following <= voters.Count / 2)
                yield return $"{deletion} left {following} of {voters.Count} voters";
        }

        // Kubernetes reports working pods as not ready after it has lost contact with their machines. If it says so
        // of the deleted pod, only Kafka's view of the others counts.
        bool WasUnavailable(int other) =>
            (WasMachineDown(other, time - DetectionTime) && WasMachineDown(other, time))
            || (wasReady && WasUnready(other, time));

        bool WasOutOfSync(PartitionState partition, int broker) =>
            WasKnownDown(observations.Partitions.All, broker, time, partitions =>
                partitions.Any(other => other.Name == partition.Name && other.IsOutOfSync(broker))
            );

        bool WasSilent(int voter) =>
            WasKnownDown(observations.Quorum.All, voter, time, state => !state.Following.Contains(voter));
    }

    /// <summary>A voter with a new disk leaves the quorum and joins it again, just before the next restart.</summary>
    private List<int> FindVotersAround(DateTimeOffset time) =>
        [
            .. (LastBefore(observations.Quorum.All, time)?.Voters ?? []).Union(
                FirstAfter(observations.Quorum.All, time)?.Value.Voters ?? []
            ),
        ];

    private bool WasUnready(int node, DateTimeOffset time) =>
        !EtcdRestores.Any(restore => (restore - time).Duration() <= MaxSampleDistance)
        && WasKnownDown(observations.Pods.All, node, time, pods => !pods.Any(pod => pod.NodeId == node && pod.IsReady));

    /// <summary>Uses the faults, because Kafka and Kubernetes need many seconds to notice a lost machine.</summary>
    private bool WasMachineDown(int node, DateTimeOffset time)
    {
        var machine = LastBefore(observations.Pods.All, time)?.FirstOrDefault(pod => pod.NodeId == node)?.Machine;
        return outages.Any(outage => outage.Machine == machine && outage.From <= time && time <= outage.Until);
    }

    /// <summary>
    /// Returns whether a node was still down shortly after a time, and had either been down for the detection time or
    /// not returned since GitOpsKafka deleted it.
    /// </summary>
    private bool WasKnownDown<T>(IReadOnlyList<Sample<T>> samples, int node, DateTimeOffset time, Func<T, bool> isDown)
    {
        // A deletion that breaks the quorum leaves no sample after it.
        var next = FirstAfter(samples, time) ?? samples.LastOrDefault(sample => sample.Time < time + MetadataLag);
        if (next is null || (next.Time - time).Duration() > MaxSampleDistance || !isDown(next.Value))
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
                && !samples.Any(sample => earlier.Time < sample.Time && sample.Time < since && isDown(sample.Value))
            );
    }

    private static T? LastBefore<T>(IReadOnlyList<Sample<T>> samples, DateTimeOffset time)
        where T : class => samples.LastOrDefault(sample => sample.Time < time - MetadataLag)?.Value;

    private static Sample<T>? FirstAfter<T>(IReadOnlyList<Sample<T>> samples, DateTimeOffset time) =>
        samples.FirstOrDefault(sample => sample.Time >= time + MetadataLag && sample.Time - time <= MaxSampleDistance);

    private static bool HasSamplesAround<T>(IReadOnlyList<Sample<T>> samples, DateTimeOffset time) =>
        samples.Any(sample => sample.Time < time && time - sample.Time <= MaxSampleDistance)
        && FirstAfter(samples, time) is not null;
}
