using GitOpsKafka.Adapters.Kafka.Records;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Decides which checkpoint requests a round fulfills. A request precedes a deletion, so it needs every record that
/// was in Kafka when it arrived, including those behind a transaction that was still open. Not thread-safe.
/// </summary>
internal sealed class RequestTargets
{
    /// <summary>The high watermarks that were beyond the first cut after each request.</summary>
    private Dictionary<string, Dictionary<(Guid, PartitionId), long>> _watermarks = [];

    /// <param name="requests">The pending requests that arrived before the round.</param>
    /// <param name="plan">The finished round.</param>
    public List<string> FindFulfilled(IReadOnlyList<string> requests, RoundPlan plan)
    {
        if (plan.Partitions.Any(partition => partition.Failure is not null))
            return [];
        var current = plan
            .Cut.Partitions.Where(partition => partition.End < partition.HighWatermark)
            .ToDictionary(KeyOf, partition => partition.HighWatermark);
        _watermarks = requests.ToDictionary(
            request => request,
            request => _watermarks.GetValueOrDefault(request, current)
        );
        if (plan.Cut.Groups.Failure is not null || !plan.Partitions.All(partition => partition.IsCaughtUp))
            return [];
        return [.. requests.Where(request => plan.Partitions.All(partition => HasReached(partition, request)))];
    }

    private bool HasReached(PartitionPlan partition, string request)
    {
        // A truncation can lower the high watermark.
        var target = _watermarks[request].GetValueOrDefault(KeyOf(partition.Cut));
        return partition.State.NextOffset >= Math.Min(target, partition.Cut.HighWatermark);
    }

    private static (Guid, PartitionId) KeyOf(PartitionCut partition) => (partition.Live.TopicId, partition.Live.Id);
}
