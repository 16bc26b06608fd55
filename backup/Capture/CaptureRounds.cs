using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Capture.Offsets;
using GitOpsKafka.Backup.Retention;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Runs one round of a backup: it takes a cut, has the shards copy up to it, and stores the checkpoint last. A round
/// that fails deletes its packs, unless its checkpoint may have been stored. Not thread-safe.
/// </summary>
internal sealed class CaptureRounds(
    BackupSettings settings,
    CutReader cuts,
    ShardDispatcher shards,
    CaptureMonitor monitor,
    TimeProvider time
)
{
    private const int MaxCompletedRequests = 100;

    private readonly RequestTargets _targets = new();

    /// <summary>How long a round copies. A larger backlog is stored through incomplete checkpoints.</summary>
    public TimeSpan Duration { get; init; } = TimeSpan.FromSeconds(Math.Clamp(settings.Interval.TotalSeconds, 5, 60));

    /// <param name="commit">The Git commit that is applied. Null if it is unknown.</param>
    /// <param name="requests">The checkpoint requests that arrived before this round.</param>
    /// <exception cref="BackupException">Kafka or the store failed. Open a new writer afterward.</exception>
    public async Task<RoundResult> RunAsync(
        BackupRepository repository,
        BackupWriter writer,
        string? commit,
        IReadOnlyList<CheckpointRequest> requests,
        CancellationToken cancellationToken
    )
    {
        var knownGroups = writer.Last?.Groups.Select(group => group.Name) ?? [];
        var defects = monitor.Defects.Current;
        var cut = await cuts.ReadAsync(knownGroups, cancellationToken);
        var plan = new RoundPlan(
            writer.Last,
            await cuts.Rollbacks.CheckAsync(cut, writer.Last, cancellationToken),
            settings.Retention,
            defects.FindRepairs(time.GetUtcNow())
        );
        monitor.RoundPlanned(plan);

        var copy = new CopyRequest(
            repository.Format.Id,
            writer.NextSequence,
            Duration,
            plan.Tasks,
            settings.MaxBytesPerSecond
        );
        var (result, shardFailures) = await shards.CopyAsync(repository, copy, cancellationToken);
        var draft = plan.Finish(result, time.GetUtcNow());
        draft = new GroupHoldback(writer.Last, plan).Apply(draft);
        var unavailable = plan.Partitions.Where(partition => partition.Failure is not null).ToList();
        if (unavailable.Count > 0 && unavailable.Count == plan.Partitions.Count() && draft.IsComplete)
        {
            // A recovery point without any current partition would hide the outage.
            await AbandonedPacks.DeleteAsync(repository, draft.Packs);
            var warning = CaptureWarnings.Unavailable(unavailable[0]);
            throw new BackupException(warning.Reason, warning.Message);
        }

        var fulfilled = _targets.FindFulfilled(requests, plan, draft, defects);
        var completed = (writer.Last?.CompletedRequests ?? []).Union(fulfilled, StringComparer.Ordinal);
        draft = draft with { Commit = commit, CompletedRequests = [.. completed.TakeLast(MaxCompletedRequests)] };
        var checkpoint = await CommitAsync(repository, writer, defects.AddGaps(draft), cancellationToken);
        monitor.CheckpointStored(plan, checkpoint, shardFailures);
        await monitor.Defects.CloseAsync(repository, defects, checkpoint, cancellationToken);
        return new RoundResult(
            checkpoint,
            HasBacklog: plan.Partitions.Any(partition => partition.HasBacklog),
            HasNewFailure: unavailable.Exists(partition => !partition.WasUnavailable)
        );
    }

    private static async Task<Checkpoint> CommitAsync(
        BackupRepository repository,
        BackupWriter writer,
        Checkpoint draft,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await writer.CommitAsync(draft, cancellationToken);
        }
        catch (BackupException failure)
            when (failure.Reason is BackupReasons.StorageFull or BackupReasons.StorageAccessDenied)
        {
            // The store rejected the checkpoint. After any other failure, the write may still arrive.
            if (!await AbandonedPacks.HasCheckpointAsync(repository, writer.NextSequence, cancellationToken))
                await AbandonedPacks.DeleteAsync(repository, draft.Packs);
            throw;
        }
    }
}
