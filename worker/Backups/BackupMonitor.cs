using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Status;

namespace GitOpsKafka.Worker.Backups;

/// <summary>
/// Polls one backup or restore, publishes what has happened since the last poll, and then writes the status.
/// Thread-safe for different resources.
/// </summary>
internal sealed class BackupMonitor(
    BackupPodObserver observer,
    IEventPublisher publisher,
    StatusWriter writer,
    RestoreFinalizer finalizer,
    UncachedObserver uncached,
    TimeProvider time
)
{
    /// <summary>The minimum time between writes that change only the lag or the number of restored records.</summary>
    public static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(15);

    /// <exception cref="KubernetesApiException">A request to the API server failed.</exception>
    public async Task PollAsync(
        KubeObject live,
        MonitorState state,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (BackupResources.Read(live) is not { } stored)
            return;

        var storedStatus = BackupResources.StatusOf(stored);
        if (!state.Follows(storedStatus))
        {
            // A status that follows from an outdated one would replace the end of a restore, which then runs again.
            var latest = await uncached.GetLiveAsync(stored.Key, cancellationToken);
            if (latest?.ResourceVersion != live.ResourceVersion)
                return;
            state.ContinueFrom(storedStatus);
        }

        var resource = WithStatus(stored, state.Published);
        var pods = await observer.ObserveAsync(live, resource, state, observed, cancellationToken);
        var update = resource is KafkaBackup backup
            ? BackupStatus.Next(live, backup, pods, state.Objects, observed, time.GetUtcNow())
            : RestoreStatus.Next(live, (KafkaRestore)resource, pods, state.Objects, observed, time.GetUtcNow());
        if (!update.Events.IsEmpty)
            await publisher.PublishAsync(update.Events, cancellationToken);
        state.Published = update.Status;

        if (
            live.IsTerminating
            && WithStatus(resource, update.Status) is KafkaRestore restore
            && await finalizer.TryReleaseAsync(live, restore, pods, observed, cancellationToken)
        )
            return;

        var wasJustWritten = state.WrittenAt is { } writtenAt && time.GetElapsedTime(writtenAt) < ProgressInterval;
        if (wasJustWritten && update.IsOnlyProgressSince(storedStatus))
            return;

        // The precondition keeps the result of a deleted restore out of a new resource with the same name.
        if (await writer.WriteIfUnchangedAsync<object>(live, update.Status, cancellationToken))
            state.RecordWrite(storedStatus, time.GetTimestamp());
    }

    private static Resource WithStatus(Resource resource, BackupPodsStatus? status) =>
        resource is KafkaBackup backup
            ? backup with
            {
                Status = (KafkaBackupStatus?)status,
            }
            : (KafkaRestore)resource with
            {
                Status = (KafkaRestoreStatus?)status,
            };
}
