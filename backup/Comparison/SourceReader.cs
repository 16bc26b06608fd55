using Confluent.Kafka;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Comparison;

/// <summary>
/// Completes slices from the cluster that a backup was taken from. It checks the IDs of the cluster and the topics,
/// and explains each range that <see cref="SourceConsumer"/> cannot read. Thread-safe.
/// </summary>
internal sealed class SourceReader(ClusterClient client, ComparisonLimits limits, TimeProvider time)
{
    /// <summary>A read is repeated if retention has overtaken it.</summary>
    private const int MaxAttempts = 3;

    public ComparisonLimits Limits => limits;

    /// <summary>Gives every offset of the slices a result.</summary>
    /// <param name="clusterId">The ID that the cluster must have. Null if the backup does not record it.</param>
    /// <param name="bytes">The expected size of all slices.</param>
    /// <returns>
    /// The IDs of the topics that no longer exist. Their results are invalid, because a consumer reads by name.
    /// </returns>
    /// <exception cref="BackupException">Kafka is unavailable, or is another cluster.</exception>
    public async Task<HashSet<string>> ReadAsync(
        string? clusterId,
        IReadOnlyList<Slice> slices,
        long bytes,
        CancellationToken cancellationToken
    )
    {
        var names = slices.Select(slice => slice.Topic).ToHashSet(StringComparer.Ordinal);
        var live = await DescribeAsync(clusterId, names, cancellationToken);
        var configurations = await client.DescribeConfigsAsync(live.Topics.Keys, cancellationToken);
        foreach (var slice in slices)
            slice.IsCompacted |= configurations.GetValueOrDefault(slice.Topic)?.IsCompacted == true;

        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var readable = await SkipDeletedAsync(live, slices, cancellationToken);
            if (readable.Count == 0)
                break;
            await ConsumeAsync(live, readable, bytes / slices.Count, cancellationToken);
            live = await DescribeAsync(clusterId, names, cancellationToken);
        }

        foreach (var (slice, end) in await ListOffsetsAsync(live, slices, OffsetKind.HighWatermark, cancellationToken))
        {
            if (end <= slice.Position)
                slice.SkipTo(slice.End, RangeProblem.Surplus, $"the log was truncated, and ends at offset {end}");
        }

        foreach (var slice in slices)
            slice.SkipTo(slice.End, RangeProblem.NotCompared, slice.Failure ?? "Kafka did not list the partition");
        return [.. slices.Where(slice => FindTopic(live, slice) is null).Select(slice => slice.History.TopicId)];
    }

    private async Task<LiveCluster> DescribeAsync(
        string? clusterId,
        HashSet<string> topics,
        CancellationToken cancellationToken
    )
    {
        var live = await client.DescribeAsync(topics, cancellationToken);
        if (clusterId is null || live.ClusterId == clusterId)
            return live;
        throw new BackupException(
            BackupReasons.KafkaRequestFailed,
            $"The backup was taken from Kafka cluster {clusterId}, but the brokers belong to {live.ClusterId}. "
                + "Compare it with its source, because a restored cluster has other offsets."
        );
    }

    /// <returns>The unfinished slices that have not failed, or have failed at an offset that is now deleted.</returns>
    private async Task<List<Slice>> SkipDeletedAsync(
        LiveCluster live,
        IReadOnlyList<Slice> slices,
        CancellationToken cancellationToken
    )
    {
        var readable = new List<Slice>();
        foreach (var (slice, start) in await ListOffsetsAsync(live, slices, OffsetKind.LogStart, cancellationToken))
        {
            var isWorthReading = slice.Failure is null || start > slice.Position;
            slice.SkipTo(start, RangeProblem.Deleted);
            if (isWorthReading && !slice.IsDone)
                readable.Add(slice);
        }

        return readable;
    }

    /// <summary>Returns an offset for each unfinished slice whose leader responds.</summary>
    private async Task<List<(Slice Slice, long Offset)>> ListOffsetsAsync(
        LiveCluster live,
        IReadOnlyList<Slice> slices,
        OffsetKind kind,
        CancellationToken cancellationToken
    )
    {
        var located = new List<(Slice Slice, LivePartition Partition)>();
        foreach (var slice in slices.Where(slice => !slice.IsDone))
        {
            if (FindTopic(live, slice)?.Partitions.ElementAtOrDefault(slice.History.Partition) is { } partition)
                located.Add((slice, partition));
        }

        var partitions = located.Select(entry => entry.Partition).DistinctBy(partition => partition.Id);
        var results = await client.ListOffsetsAsync(partitions, kind, cancellationToken);
        var offsets = new List<(Slice, long)>();
        foreach (var (slice, partition) in located)
        {
            if (results[partition.Id].Failure is { } failure)
                slice.Failure ??= failure.Message;
            else
                offsets.Add((slice, results[partition.Id].GetOrThrow()));
        }

        return offsets;
    }

    private async Task ConsumeAsync(
        LiveCluster live,
        List<Slice> slices,
        long sliceBytes,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await Task.Factory.StartNew(
                Consume,
                cancellationToken,
                TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
                TaskScheduler.Default
            );
        }
        catch (Exception failure) when (failure is KafkaException or ConnectionException)
        {
            throw new BackupException(
                BackupReasons.KafkaRequestFailed,
                $"Cannot read Kafka to compare it with the backup: {failure.Message.TrimEnd('.')}. "
                    + "Check that the brokers are available and accept this client.",
                failure
            );
        }

        // Each read has a new consumer, which uses the current credentials and then releases its native memory.
        void Consume()
        {
            Thread.CurrentThread.Name = "backup-check";
            using var consumer = new SourceConsumer(client.Security.Resolve(), live, sliceBytes, limits, time);
            consumer.Read(slices, cancellationToken);
        }
    }

    private static LiveTopic? FindTopic(LiveCluster live, Slice slice) =>
        live.Topics.TryGetValue(slice.Topic, out var topic) && TopicIds.Format(topic.Id) == slice.History.TopicId
            ? topic
            : null;
}
