namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>Wraps Kafka clusters so that the replicas on broker 2 are out of sync until a given time.</summary>
/// <param name="isCatchingUp">
/// Whether those replicas grow at a constant rate and reach their full size at that time.
/// </param>
internal sealed class LaggingKafka(
    IKafkaAdminProvider inner,
    TimeProvider clock,
    DateTimeOffset inSyncAt,
    bool isCatchingUp
) : IKafkaAdminProvider
{
    private const int LaggingBroker = 2;

    public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster), clock, inSyncAt, isCatchingUp);

    private sealed class Admin(IKafkaAdmin inner, TimeProvider clock, DateTimeOffset inSyncAt, bool isCatchingUp)
        : DelegatingKafkaAdmin
    {
        public override async Task<KafkaHealthView> DescribeHealthAsync(
            bool hasQuorum,
            CancellationToken cancellationToken
        )
        {
            var health = await inner.DescribeHealthAsync(hasQuorum, cancellationToken);
            return clock.GetUtcNow() >= inSyncAt
                ? health
                : health with
                {
                    Partitions = [.. health.Partitions.Select(WithoutLaggingReplica)],
                };
        }

        public override async Task<
            ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>
        > DescribeLogDirsAsync(CancellationToken cancellationToken)
        {
            var logDirs = await inner.DescribeLogDirsAsync(cancellationToken);
            return isCatchingUp
                ? logDirs.ToImmutableSortedDictionary(
                    broker => broker.Key,
                    broker =>
                        WithReplicaSize(
                            broker.Value,
                            (broker.Key == LaggingBroker ? clock.GetUtcNow() : inSyncAt).Ticks
                        )
                )
                : logDirs;
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);

        private static PartitionHealth WithoutLaggingReplica(PartitionHealth health) =>
            health with
            {
                Partition = health.Partition with
                {
                    InSyncReplicas = health.Partition.InSyncReplicas.Remove(LaggingBroker),
                },
            };

        private static Observed<ImmutableArray<LogDirContents>> WithReplicaSize(
            Observed<ImmutableArray<LogDirContents>> observed,
            long bytes
        ) =>
            observed is Observed<ImmutableArray<LogDirContents>>.Known known
                ? new Observed<ImmutableArray<LogDirContents>>.Known([
                    .. known.Value.Select(directory =>
                        directory with
                        {
                            Replicas = [.. directory.Replicas.Select(replica => replica with { Bytes = bytes })],
                        }
                    ),
                ])
                : observed;
    }
}
