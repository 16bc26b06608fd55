using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Worker.Topics;

namespace GitOpsKafka.Worker.Backups;

/// <summary>
/// Delays a deletion until each backup that it affects has taken one more checkpoint, so that a restore loses nothing
/// that was written before the deletion was requested. If that fails, a topic waits until the backup recovers or
/// excludes it. The deletion of a backup loses no record, so it proceeds and reports the failure. Thread-safe.
/// </summary>
internal sealed class FinalCheckpoints(
    WatchCaches caches,
    IKubernetesApi kubernetes,
    BackupPodClient pods,
    KubernetesEventRecorder events,
    IOptions<WorkerOptions> options,
    TimeProvider time
) : ITopicDeletionGuard
{
    /// <summary>Takes the next step before the deletion of a KafkaTopic.</summary>
    /// <returns>The reason to wait; null if the deletion may proceed.</returns>
    public async Task<StepResult?> AwaitForTopicAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (KeptObjects.IsKept(run.Change))
            return null;
        run.Preparation ??= Start(await FindBackupsAsync(run.Live, cancellationToken));
        return await AwaitAsync(run, run.Preparation, cancellationToken);
    }

    /// <summary>
    /// Takes the next step before the deletion of a KafkaBackup. The same commit may delete its topics or its cluster,
    /// and their changes cannot request a checkpoint from a backup that is already gone.
    /// </summary>
    /// <inheritdoc cref="AwaitForTopicAsync"/>
    public Task<StepResult?> AwaitForBackupAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        run.Preparation ??= Start(run.Change.Effects.OfType<TakeFinalCheckpoint>().Select(effect => effect.Backup));
        return AwaitAsync(run, run.Preparation, cancellationToken);
    }

    private DeletePreparation Start(IEnumerable<ResourceKey> backups) => new(time.GetUtcNow(), [.. backups]);

    private async Task<IEnumerable<ResourceKey>> FindBackupsAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var topic = ResourceJson.Read<KafkaTopic>(live.Json);
        var type = ResourceKinds.Backups;
        var objects = caches.Observe();
        if (caches.Find(type) is not { IsStale: false })
        {
            var list = await kubernetes.ListAsync(type, topic.ClusterKey.Namespace, null, cancellationToken);
            objects = objects.SetItem(type, UncachedObserver.ToObservedState(list.Items, [type]).OfType(type));
        }

        var backups = BackupCoverage.BackupsOf(topic.ClusterKey, topic.TopicName, new ObservedState(objects));
        return backups.Select(backup => backup.Key);
    }

    private async Task<StepResult?> AwaitAsync(
        DeleteRun run,
        DeletePreparation preparation,
        CancellationToken cancellationToken
    )
    {
        StepResult? failure = null;
        foreach (var backup in preparation.Pending.ToList())
        {
            var (result, wait) = await TryFinishAsync(run, preparation, backup, cancellationToken);
            failure ??= wait;
            if (result is null)
                continue;
            run.CompletedSteps.Add(result);
            preparation.Pending.Remove(backup);
        }

        if (failure is not null)
            return failure;
        if (preparation.Pending.Count == 0)
            return null;
        var message = $"waiting for a final checkpoint of {string.Join(" and ", preparation.Pending)}";
        // This wait has its own timeout, so it reports progress to keep the runner's timeout from expiring.
        return new StepResult.Requeue("WaitingForCheckpoint", message)
        {
            Progress = time.GetTimestamp().ToString(CultureInfo.InvariantCulture),
        };
    }

    /// <returns>
    /// The result as a step of the outcome, or the wait after a failure. Both are null while the checkpoint is awaited.
    /// </returns>
    private async Task<(string? Result, StepResult? Wait)> TryFinishAsync(
        DeleteRun run,
        DeletePreparation preparation,
        ResourceKey key,
        CancellationToken cancellationToken
    )
    {
        var live = await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken);
        if (live is null || live.IsTerminating || ResourceJson.TryRead<KafkaBackup>(live.Json) is not { } backup)
            return (
                $"no final checkpoint of {key}, because it was deleted; the outcome of its deletion has its last one",
                null
            );
        if (backup.Spec.Suspend)
            return await ProceedAsync("it is suspended");

        // A later attempt of the same change needs a later checkpoint, so the request includes the start of this one.
        var request = $"{run.Request.ChangeId}-{preparation.StartedAt.ToUnixTimeMilliseconds()}";
        var topic =
            run.Request.Resource.Kind == KafkaTopic.KindName ? ResourceJson.Read<KafkaTopic>(run.Live.Json) : null;
        var sync = new SyncRequest
        {
            CheckpointRequest = request,
            CheckpointTopics = topic is null ? null : [topic.TopicName],
        };
        string problem;
        try
        {
            var report = await pods.SyncAsync(live, sync, cancellationToken);
            if (report.Backup is { Recent: [.., var last] } state && state.CompletedRequests.Contains(request))
                return (
                    $"{new TakeFinalCheckpoint(key).Describe()}: {BackupCoverage.Describe(last.Sequence, last.Time)}",
                    null
                );
            problem = report.Fault?.Message ?? "the checkpoint was still in progress";
        }
        catch (ServerApiException unreachable)
        {
            problem = unreachable.Message;
        }

        // A later attempt keeps reporting the failure, on which the way out depends.
        var timeout = options.Value.FinalCheckpointTimeout;
        if (time.GetUtcNow() - preparation.StartedAt < timeout && !BackupCoverage.HasFailedCheckpoint(run.Live))
            return (null, null);
        if (topic is null)
            return await ProceedAsync($"it timed out after {(long)timeout.TotalSeconds} s ({problem})");
        if (BackupCoverage.Excludes(backup, topic.TopicName))
            return await ProceedAsync("it excludes the topic");
        if (await kubernetes.GetAsync(ResourceKinds.ObjectOf(topic.ClusterKey), cancellationToken) is null)
            return await ProceedAsync($"{topic.ClusterKey} no longer exists");
        var message =
            $"topic {topic.TopicName} is not deleted until {key} has taken a final checkpoint ({problem}); repair the "
            + "backup, or add the topic to its spec.topics.exclude to delete the records without that checkpoint";
        return (null, new StepResult.Requeue(BackupCoverage.FinalCheckpointFailed, message));

        async Task<(string?, StepResult?)> ProceedAsync(string cause) =>
            (await ReportFailureAsync(run, live, backup, cause, cancellationToken), null);
    }

    /// <summary>Records a warning on the backup, because the resource that is being deleted will soon be gone.</summary>
    /// <returns>The failure as a step of the outcome.</returns>
    private async Task<string> ReportFailureAsync(
        DeleteRun run,
        KubeObject live,
        KafkaBackup backup,
        string cause,
        CancellationToken cancellationToken
    )
    {
        var loss = backup.Status?.LastRecoverablePoint is { } point
            ? $"records after {BackupCoverage.Describe(point.Checkpoint, point.Time)} may be lost"
            : "the backup has no checkpoint";
        var failure = $"no final checkpoint of {backup.Key}, because {cause}; {loss}";
        await events.RecordAsync(
            live,
            BackupCoverage.FinalCheckpointFailed,
            $"{run.Request.Resource} is deleted with {failure}",
            isWarning: true,
            cancellationToken
        );
        return failure;
    }
}
