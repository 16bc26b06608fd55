namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

/// <summary>
/// Wraps Kafka clusters to reject the first attempts to cancel a reassignment, as Kafka does while only the new
/// replicas are in sync. Not thread-safe.
/// </summary>
internal sealed class CancellationRejectingKafka(IKafkaAdminProvider inner, TimeProvider clock) : IKafkaAdminProvider
{
    private const int MaxRejections = 3;

    /// <summary>The times at which a cancellation was rejected.</summary>
    public List<DateTimeOffset> RejectionTimes { get; } = [];

    public IKafkaAdmin For(ResourceKey cluster) => new RejectingAdmin(inner.For(cluster), ShouldReject);

    private bool ShouldReject()
    {
        if (RejectionTimes.Count == MaxRejections)
            return false;
        RejectionTimes.Add(clock.GetUtcNow());
        return true;
    }

    private sealed class RejectingAdmin(IKafkaAdmin inner, Func<bool> shouldReject) : DelegatingKafkaAdmin
    {
        public override Task<ImmutableArray<PartitionError>> CancelReassignmentsAsync(
            IReadOnlyCollection<PartitionId> partitions,
            CancellationToken cancellationToken
        ) =>
            shouldReject()
                ? Task.FromResult<ImmutableArray<PartitionError>>([
                    .. partitions.Select(partition => new PartitionError(
                        partition,
                        39,
                        "it would require an unclean leader election"
                    )),
                ])
                : base.CancelReassignmentsAsync(partitions, cancellationToken);

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);
    }
}
