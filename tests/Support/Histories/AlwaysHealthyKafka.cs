namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Makes Kafka clusters report that they are healthy, regardless of their real state.</summary>
internal sealed class AlwaysHealthyKafka(IKafkaAdminProvider inner) : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster));

    private sealed class Admin(IKafkaAdmin inner) : DelegatingKafkaAdmin
    {
        public override async Task<KafkaHealthView> DescribeHealthAsync(
            bool hasQuorum,
            CancellationToken cancellationToken
        )
        {
            var health = await inner.DescribeHealthAsync(hasQuorum, cancellationToken);
            return health with
            {
                Partitions = [.. health.Partitions.Select(AsHealthy)],
                Quorum = health.Quorum is Observed<QuorumView>.Known known
                    ? new Observed<QuorumView>.Known(AsHealthy(known.Value))
                    : health.Quorum,
            };
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);

        private static PartitionHealth AsHealthy(PartitionHealth health) =>
            health with
            {
                Partition = health.Partition with { InSyncReplicas = health.Partition.Replicas },
            };

        private static QuorumView AsHealthy(QuorumView quorum) =>
            quorum with
            {
                Voters = [.. quorum.Voters.Select(voter => voter with { Lag = 0, SinceCaughtUp = TimeSpan.Zero })],
            };
    }
}
