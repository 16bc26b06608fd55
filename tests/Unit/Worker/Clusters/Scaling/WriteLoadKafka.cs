namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

/// <summary>
/// Wraps Kafka clusters to simulate clients that write 2 MiB/s to selected partitions of each topic. Not thread-safe.
/// </summary>
internal sealed class WriteLoadKafka(IKafkaAdminProvider inner, TimeProvider clock) : IKafkaAdminProvider
{
    private readonly Dictionary<int, long> _writingSince = [];

    /// <summary>Starts the write load on these partitions, in addition to any that already have it.</summary>
    public void StartWriting(params int[] partitions)
    {
        foreach (var partition in partitions)
            _writingSince.Add(partition, clock.GetTimestamp());
    }

    public IKafkaAdmin For(ResourceKey cluster) => new LoadedAdmin(inner.For(cluster), BytesWritten);

    private long BytesWritten(PartitionId partition) =>
        _writingSince.TryGetValue(partition.Number, out var since)
            ? (long)(clock.GetElapsedTime(since).TotalSeconds * (2 << 20))
            : 0;

    private sealed class LoadedAdmin(IKafkaAdmin inner, Func<PartitionId, long> bytesWritten) : DelegatingKafkaAdmin
    {
        public override async Task<KafkaPlacementView> DescribePlacementAsync(CancellationToken cancellationToken)
        {
            var view = await inner.DescribePlacementAsync(cancellationToken);
            return view with
            {
                LogDirs = view.LogDirs.ToImmutableSortedDictionary(
                    broker => broker.Key,
                    broker => AddWrittenBytes(broker.Value)
                ),
            };
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);

        private Observed<ImmutableArray<LogDirContents>> AddWrittenBytes(
            Observed<ImmutableArray<LogDirContents>> observed
        ) =>
            observed is Observed<ImmutableArray<LogDirContents>>.Known known
                ? new Observed<ImmutableArray<LogDirContents>>.Known([
                    .. known.Value.Select(directory =>
                        directory with
                        {
                            Replicas =
                            [
                                .. directory.Replicas.Select(replica =>
                                    replica with
                                    {
                                        Bytes = replica.Bytes + bytesWritten(replica.Partition),
                                    }
                                ),
                            ],
                        }
                    ),
                ])
                : observed;
    }
}
