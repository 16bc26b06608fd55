using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Worker.Backups;

/// <summary>
/// Reconciles a KafkaBackup or a KafkaRestore. It applies the resource, the token and the generated objects, and does
/// not wait for the pods: <see cref="BackupLoop"/> reports their work in the status.
/// </summary>
/// <typeparam name="T">KafkaBackup or KafkaRestore.</typeparam>
internal sealed class BackupController<T>(
    ResourceApplier resources,
    CachedReader cache,
    ObjectWriter writer,
    IKubernetesApi kubernetes,
    WorkerImageReader images,
    BackupTokens tokens,
    BackupPodClient pods,
    FinalCheckpoints checkpoints,
    UncachedObserver observer,
    WorkTracker workTracker
) : DependentController(resources, cache)
    where T : Resource
{
    public override string Kind => typeof(T).Name;

    /// <summary>False, because the plan depends on the live status, which changes often.</summary>
    public override bool StartsFromCache => false;

    public override bool DerivesStatusFromPods => true;

    public override ResourceKey ParentOf(DesiredResource desired) => BackupRenderer.ReferencedBy(desired.Value)[0];

    /// <summary>Deletes the resource. A restore remains until <see cref="RestoreFinalizer"/> releases it.</summary>
    public override async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (await checkpoints.AwaitForBackupAsync(run, cancellationToken) is { } wait)
            return wait;
        await writer.DeleteResourceAsync(run, cancellationToken);
        var live = await observer.GetLiveAsync(run.Request.Resource, cancellationToken);
        if (live is not null && live.Uid == run.Live.Uid && TeardownFinalizer.IsSetOn(live))
            return new StepResult.Requeue("Deleting", $"{run.Request.Resource} remains until its pod has stopped");
        return run.Complete();
    }

    /// <summary>Records the message in the <see cref="WorkTracker"/>, from which the loop writes the status.</summary>
    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken)
    {
        workTracker.Report(run.Request.Resource, health);
        return Task.CompletedTask;
    }

    /// <summary>Returns null, because <see cref="BackupLoop"/> writes the whole status.</summary>
    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) => null;

    /// <summary>
    /// Returns the resource, its related resources and its generated objects. A new resource gets the image that
    /// <see cref="BackupLoop"/> is about to record in its status.
    /// </summary>
    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var key = run.Desired.Key;
        var related = await observer.ObserveAsync(
            BackupRenderer.ReferencedBy(run.Desired.Value),
            BackupRenderer.Types,
            key.Namespace,
            BackupRenderer.SelectorOf(key),
            cancellationToken
        );
        var registries = await kubernetes.ListAsync(ResourceKinds.Registries, key.Namespace, null, cancellationToken);
        List<KubeObject> objects = [.. registries.Items];
        if (run.Resource.Live is { } live)
            objects.Add(BackupResources.WithWorkerImage(live, await images.ReadAsync(cancellationToken)));
        var own = UncachedObserver.ToObservedState(objects, [run.Desired.Manifest.Key.Type, ResourceKinds.Registries]);
        return own with { Objects = own.Objects.SetItems(related.Objects) };
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (run.Resource.Live is not { IsTerminating: false } live)
            return run.Complete(observed);

        var needsPods = BackupResources.Read(live) is not KafkaRestore { NeedsPod: false };
        var missing = BackupRenderer
            .ReferencedBy(run.Desired.Value)
            .FirstOrDefault(key => observed.Find(ResourceKinds.ObjectOf(key)) is null);
        if (needsPods && missing is not null)
        {
            return new StepResult.Requeue(
                $"{missing.Kind}NotFound",
                $"{missing} does not exist yet; the pods are created after it"
            );
        }

        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return new Outcome.Failed(blocked);
        if (change?.Effects is [ShortenRetention shortening])
        {
            // The reconciler requests this effect only with its approval.
            if (run.Request.Effects.Any(requested => requested.Describes(shortening)))
            {
                var approval = new SyncRequest { ApprovedRetention = DurationText.TryParse(shortening.Retention) };
                await pods.SyncAsync(live, approval, cancellationToken);
                run.RecordOnce(shortening);
            }

            return run.Complete(observed);
        }

        await writer.Preflight.CheckAsync(run, change?.Effects ?? [], cancellationToken);

        if (needsPods && change is not null)
            await tokens.EnsureAsync(live, cancellationToken);
        foreach (var effect in change?.Effects ?? [])
        {
            await writer.WriteAsync(effect, cancellationToken);
            run.RecordOnce(effect);
        }

        return run.Complete(observed);
    }
}
