using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Retention;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Copies offset ranges from Kafka into packs. It keeps only buffers between requests, and serves one request at a
/// time, which bounds its memory. Thread-safe.
/// </summary>
internal sealed class ShardCopier(ClusterClient client, bool compress, CaptureMetrics metrics, TimeProvider time)
    : IDisposable
{
    /// <summary>Each lane has its own pack buffers. To use more CPUs, a backup gets more shards.</summary>
    private const int MaxLanes = 2;

    /// <summary>A smaller request uses one lane, because each lane writes its own objects.</summary>
    private const long MinOffsetsForLanes = 10_000;

    private readonly SemaphoreSlim _turn = new(1);
    private readonly CopyLane[] _lanes =
    [
        .. Enumerable.Range(0, MaxLanes).Select(_ => new CopyLane(client, metrics, time)),
    ];

    /// <summary>Copies until all tasks have ended or the request's duration has passed.</summary>
    /// <exception cref="BackupException">The store failed, or it is not the coordinator's store.</exception>
    public async Task<CopyResult> CopyAsync(
        BackupRepository repository,
        CopyRequest request,
        CancellationToken cancellationToken
    )
    {
        if (repository.Format.Id != request.BackupId)
        {
            throw new BackupException(
                BackupReasons.StorageNotOwned,
                $"{repository.Location} is not the backup that the coordinator writes. "
                    + "Give all shards the same bucket or volume."
            );
        }

        await _turn.WaitAsync(cancellationToken);
        try
        {
            return await CopyInLanesAsync(repository, request, cancellationToken);
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose()
    {
        foreach (var lane in _lanes)
            lane.Dispose();
        _turn.Dispose();
    }

    private async Task<CopyResult> CopyInLanesAsync(
        BackupRepository repository,
        CopyRequest request,
        CancellationToken cancellationToken
    )
    {
        var limiter = request.MaxBytesPerSecond is { } rate ? new ByteRateLimiter(rate, time) : null;
        var isLarge = request.Tasks.Sum(task => task.End - task.From) >= MinOffsetsForLanes;
        var parts = CopyTask.Distribute(request.Tasks, isLarge ? MaxLanes : 1);
        var writers = new PackWriter?[parts.Count];
        var results = new CopyResult[parts.Count];
        try
        {
            await Concurrently.RunAsync(parts.Count, CopyPartAsync, cancellationToken);
            return CopyResult.Merge(results);
        }
        catch
        {
            await AbandonedPacks.DeleteAsync(repository, writers.SelectMany(writer => writer?.Started ?? []));
            throw;
        }

        async ValueTask CopyPartAsync(int index, CancellationToken token)
        {
            await using var packs = new PackWriter(repository, request.Sequence, compress);
            writers[index] = packs;
            results[index] = await _lanes[index].CopyAsync(parts[index], packs, request.Duration, limiter, token);
        }
    }
}
