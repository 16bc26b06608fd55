using System.Globalization;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Platform.BackupProtocol;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Controllers.Backups;

/// <summary>
/// Delays a deletion until each backup that it affects has taken one more checkpoint, so that a restore loses nothing
/// that was written before the deletion was requested. A backup that fails to do so delays the deletion for a limited
/// time, and the outcome of the change reports the failure. Thread-safe.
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
        foreach (var backup in preparation.Pending.ToList())
        {
            if (await TryFinishAsync(run, preparation, backup, cancellationToken) is not { } result)
                continue;
            run.CompletedSteps.Add(result);
            preparation.Pending.Remove(backup);
        }

        if (preparation.Pending.Count == 0)
            return null;
        var message = $"waiting for a final checkpoint of {string.Join(" and ", preparation.Pending)}";
        // This wait has its own timeout, so it reports progress to keep the runner's timeout from expiring.
        return new StepResult.Requeue("WaitingForCheckpoint", message)
        {
            Progress = time.GetTimestamp().ToString(CultureInfo.InvariantCulture),
        };
    }

    /// <returns>The result as a step of the outcome; null while the checkpoint is still awaited.</returns>
    private async Task<string?> TryFinishAsync(
        DeleteRun run,
        DeletePreparation preparation,
        ResourceKey key,
        CancellationToken cancellationToken
    )
    {
        var live = await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken);
        if (live is null || live.IsTerminating || ResourceJson.TryRead<KafkaBackup>(live.Json) is not { } backup)
            return $"no final checkpoint of {key}, because it was deleted; the outcome of its deletion has its last one";
        if (backup.Spec.Suspend)
            return await ReportFailureAsync(run, live, backup, "it is suspended", cancellationToken);

        // A later attempt of the same change needs a later checkpoint, so the request includes the start of this one.
        var request = $"{run.Request.ChangeId}-{preparation.StartedAt.ToUnixTimeMilliseconds()}";
        var sync = new SyncRequest { CheckpointRequest = request, CheckpointTopics = TopicsOf(run) };
        string problem;
        try
        {
            var report = await pods.SyncAsync(live, sync, cancellationToken);
            if (report.Backup is { Recent: [.., var last] } state && state.CompletedRequests.Contains(request))
                return $"{new TakeFinalCheckpoint(key).Describe()}: {BackupCoverage.Describe(last.Sequence, last.Time)}";
            problem = report.Fault?.Message ?? "the checkpoint was still in progress";
        }
        catch (ServerApiException unreachable)
        {
            problem = unreachable.Message;
        }

        var timeout = options.Value.FinalCheckpointTimeout;
        if (time.GetUtcNow() - preparation.StartedAt < timeout)
            return null;
        var cause = $"it timed out after {(long)timeout.TotalSeconds} s ({problem})";
        return await ReportFailureAsync(run, live, backup, cause, cancellationToken);
    }

    /// <returns>Null if the deletion affects all topics of the backup.</returns>
    private static string[]? TopicsOf(DeleteRun run) =>
        run.Request.Resource.Kind == KafkaTopic.KindName
            ? [ResourceJson.Read<KafkaTopic>(run.Live.Json).TopicName]
            : null;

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
            "FinalCheckpointFailed",
            $"{run.Request.Resource} is deleted with {failure}",
            isWarning: true,
            cancellationToken
        );
        return failure;
    }
}
