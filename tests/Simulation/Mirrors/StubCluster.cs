using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Simulation.Mirrors;

/// <summary>The offsets and topic IDs of one side of a mirror. It has no groups and no transactions.</summary>
internal sealed class StubCluster : DelegatingKafkaAdmin
{
    public Dictionary<PartitionId, OffsetRange> Partitions { get; } = [];

    public Dictionary<string, string> TopicIds { get; } = [];

    /// <summary>The topics that the client may not describe.</summary>
    public HashSet<string> Denied { get; } = [];

    /// <summary>A mirror must not call <c>ListTopicsAsync</c>, which reads the configuration of every topic.</summary>
    public override Task<IReadOnlyList<PartitionId>> ListPartitionsAsync(
        NameSelection topics,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult<IReadOnlyList<PartitionId>>(
            Partitions.Keys.Where(id => topics.Matches(id.Topic) && !Denied.Contains(id.Topic)).ToList()
        );

    public override Task<IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>> ListOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult<IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>>(
            partitions.Where(Partitions.ContainsKey).ToDictionary(partition => partition, OffsetsOf)
        );

    public override Task<IReadOnlyDictionary<string, string>> DescribeTopicIdsAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    ) => Task.FromResult<IReadOnlyDictionary<string, string>>(TopicIds.ToDictionary());

    public override Task<IReadOnlyDictionary<PartitionId, NextRecord>> FindNextRecordsAsync(
        IReadOnlyDictionary<PartitionId, OffsetRange> ranges,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult<IReadOnlyDictionary<PartitionId, NextRecord>>(
            ranges.ToDictionary(range => range.Key, range => new NextRecord(range.Value.Start, IsFound: true))
        );

    public override Task<ConsumerGroupsView> DescribeGroupsAsync(
        NameSelection groups,
        CancellationToken cancellationToken
    ) => Task.FromResult(new ConsumerGroupsView([], null));

    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException($"{call}");

    private Observed<OffsetRange> OffsetsOf(PartitionId partition) =>
        Denied.Contains(partition.Topic)
            ? new Observed<OffsetRange>.Unknown("denied")
            : new Observed<OffsetRange>.Known(Partitions[partition]);
}
