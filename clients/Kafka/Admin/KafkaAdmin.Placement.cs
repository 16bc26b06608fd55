using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Replicas;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Reassigns replicas, elects leaders and reads the current placement.
public sealed partial class KafkaAdmin
{
    /// <summary>
    /// The delay between metadata reads. Brokers receive a change shortly after the controllers commit it.
    /// </summary>
    private static readonly TimeSpan MetadataPollInterval = TimeSpan.FromMilliseconds(200);

    private const int MaxMetadataPolls = 20;

    /// <summary>
    /// The maximum number of partitions in one election request. A KRaft controller rejects a request that changes more
    /// than 10,000 leaders. Source: MAX_RECORDS_PER_USER_OP in Kafka's QuorumController.
    /// </summary>
    private const int MaxPartitionsPerElection = 2_000;

    private readonly ReassignmentTracker _reassignments = new();

    public async Task<KafkaPlacementView> DescribePlacementAsync(CancellationToken cancellationToken)
    {
        // List the reassignments before reading the metadata. A reassignment that ends in between then appears at its
        // target, and one that starts in between appears at its origin.
        var moving = await ListReassignmentsAsync(cancellationToken);
        _reassignments.Expect(moving.Select(move => new PartitionPlacement(move.Partition, move.TargetReplicas)));
        var (cluster, partitions) = await ReadPlacementAsync(moving, cancellationToken);
        return new KafkaPlacementView(cluster, partitions, moving, await DescribeLogDirsAsync(cancellationToken));
    }

    public Task<ImmutableArray<ReassignmentView>> ListReassignmentsAsync(CancellationToken cancellationToken) =>
        _controller.RequestAsync(ReassignmentsMessage.Create(_controllerTimeout), cancellationToken);

    public async Task<ImmutableArray<PartitionError>> ReassignAsync(
        IReadOnlyCollection<PartitionPlacement> placements,
        CancellationToken cancellationToken
    )
    {
        _reassignments.Expect(placements);
        var errors = await _controller.RequestAsync(
            ReassignMessage.Create(placements, _controllerTimeout),
            cancellationToken
        );
        _reassignments.Forget(errors.Select(error => error.Partition));
        return errors;
    }

    public async Task<ImmutableArray<PartitionError>> CancelReassignmentsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    )
    {
        var moving = await ListReassignmentsAsync(cancellationToken);
        var errors = await _controller.RequestAsync(
            ReassignMessage.Cancel(partitions, _controllerTimeout),
            cancellationToken
        );
        _reassignments.ExpectReverted(
            moving
                .IntersectBy(partitions, move => move.Partition)
                .ExceptBy(errors.Select(error => error.Partition), move => move.Partition)
        );
        return errors;
    }

    public async Task<ImmutableArray<PartitionError>> MoveToLogDirsAsync(
        int broker,
        IReadOnlyDictionary<PartitionId, string> paths,
        CancellationToken cancellationToken
    )
    {
        var address = (await ListBrokersAsync(cancellationToken)).FirstOrDefault(live => live.Id == broker)
            ?? throw new ServerApiException(isRejection: false, $"move replicas: broker {broker} is not running");
        return await _calls.RequestAsync(address, AlterLogDirsMessage.Create(paths), cancellationToken);
    }

    public async Task<ImmutableArray<PartitionError>> ElectPreferredLeadersAsync(
        IReadOnlyCollection<PartitionId>? partitions,
        CancellationToken cancellationToken
    )
    {
        partitions ??=
        [
            .. from topic in (await _metadata.ReadAsync(topics: null, cancellationToken)).Topics
            from partition in topic.Partitions
            select new PartitionId(topic.Name, partition.Id),
        ];
        var errors = new List<PartitionError>();
        foreach (var batch in partitions.Chunk(MaxPartitionsPerElection))
            errors.AddRange(
                await _controller.RequestAsync(ElectLeadersMessage.Create(batch, _controllerTimeout), cancellationToken)
            );
        return [.. errors];
    }

    public async Task<ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>> DescribeLogDirsAsync(
        CancellationToken cancellationToken
    ) =>
        await _calls.RequestEachAsync(
            await ListBrokersAsync(cancellationToken),
            LogDirsMessage.WithReplicas,
            cancellationToken
        );

    private async Task<(KafkaView Cluster, ImmutableArray<PartitionPlacement> Partitions)> ReadPlacementAsync(
        ImmutableArray<ReassignmentView> moving,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var clusterMetadata = await _metadata.ReadAsync(topics: null, cancellationToken);
            ImmutableArray<PartitionPlacement> partitions =
            [
                .. from topic in clusterMetadata.Topics
                from partition in topic.Partitions
                select new PartitionPlacement(new PartitionId(topic.Name, partition.Id), partition.Replicas),
            ];
            if (_reassignments.FindStalePartition(partitions, moving) is not { } stale)
                return (clusterMetadata.Cluster, partitions);
            if (attempt == MaxMetadataPolls)
            {
                _reassignments.Forget();
                throw new ServerApiException(
                    isRejection: false,
                    $"describe placement: the brokers have not received the new replica assignment of {stale} yet"
                );
            }

            await Task.Delay(MetadataPollInterval, cancellationToken);
        }
    }
}
