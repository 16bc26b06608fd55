using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// The check immediately before every write that cannot be undone. The worker's clients call it, so a kind cannot skip
/// it. It learns from the <see cref="WriteScope"/> on whose behalf the write is sent, and it decides from a new read of
/// that resource. Thread-safe. See decision 0067.
/// </summary>
internal sealed class DeletionGate(
    DeletionCheck deletions,
    UncachedObserver observer,
    IdentityGuard identities,
    WriteGate writes,
    DelayRecorder delays,
    IEventPublisher publisher
)
{
    /// <summary>Returns if an object may be destroyed now.</summary>
    /// <exception cref="DeletionDeniedException">The write must not be sent.</exception>
    public async Task RequireAsync(Destruction target, CancellationToken cancellationToken)
    {
        var scope = WriteScope.Current;
        // The canary's topic belongs to no resource, and it holds only the worker's own probes.
        if (scope is null && target.Type == DestructibleType.Topic && target.Name == CanaryTopic.Name)
            return;
        if (scope?.Operation is { } record)
        {
            RequirePostponedRemoval(record, target);
            return;
        }

        var owner = scope switch
        {
            { Run: DeleteRun run } => await RequireDeletionAsync(run, $"{target}", cancellationToken),
            { Run: { } run } when target.Type.CanBeRemovedByUpdate => await RequireRemovalAsync(
                run,
                target,
                cancellationToken
            ),
            { Run: null, Resource: { } resource } => await RequireFinalizationAsync(
                resource,
                target,
                cancellationToken
            ),
            _ => throw new DeletionDeniedException($"{target}", "no deletion of its resource is in progress"),
        };
        if (await FindForeignUseAsync(owner, target, cancellationToken) is { } reason)
            throw new DeletionDeniedException($"{target}", reason);
        if (scope.Run is DeleteRun deletion && target.Server is not null)
            await AnnounceAsync(deletion, target, cancellationToken);
    }

    /// <summary>Returns if a resource may be deleted now. Its finalizer then destroys what it manages.</summary>
    /// <inheritdoc cref="RequireAsync" path="/exception"/>
    public async Task RequireForResourceAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        if (WriteScope.Current?.Run is not DeleteRun run || run.Resource.Key != key)
            throw new DeletionDeniedException($"{key}", "no change requests its deletion");
        // A release destroys nothing, but the deletion of its cluster follows it.
        if (ClusterReleases.IsRelease(run.Change) && !await delays.IsDueAsync(run.Live, cancellationToken))
            throw NotDue($"{key}");
        if (KeptObjects.IsKept(run.Change))
            return;
        if (!ResourceKinds.Get(key.Type.Kind).Deletion.NeedsTeardown)
            await delays.CompleteAsync(run.Live, cancellationToken);
        else if (!run.Live.IsTerminating)
            await RequireDeletionAsync(run, $"{key}", cancellationToken);
    }

    /// <summary>
    /// Returns if the configuration of a topic may change now. Only a change that can lose data is checked.
    /// </summary>
    /// <inheritdoc cref="RequireAsync" path="/exception"/>
    public async Task RequireForConfigAsync(string topic, CancellationToken cancellationToken)
    {
        if (WriteScope.Current?.Run is not ChangeRun run)
            return;
        if (run.MayLoseData)
            await RequireCurrentAsync(run, $"the data of topic {topic}", cancellationToken);
        if (run.MayLoseData || run.HasFoundLoss)
            await RequireConfirmationAsync(cancellationToken);
    }

    /// <inheritdoc cref="WriteGate.RequireAsync"/>
    public Task RequireForAsync(EffectClass effect, CancellationToken cancellationToken) =>
        writes.RequireAsync(effect, cancellationToken);

    /// <summary>Returns if the current change may send an update that no revert can undo.</summary>
    /// <inheritdoc cref="WriteGate.RequireAsync" path="/exception"/>
    public Task RequireConfirmationAsync(CancellationToken cancellationToken)
    {
        // The next change of a cluster can be blocked until this one is complete.
        if (WriteScope.Current?.Run is { } run && Dependencies.IsAppliedInParent(run.Request.Resource.Kind))
            return writes.RequireAsync(EffectClass.Irreversible, cancellationToken);
        writes.RequireRecentRequest();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Requires a recent request for settings that may lose data. The risk in the request does not suffice: while Kafka
    /// is unreachable, the reconciler does not see what an earlier commit has left to do.
    /// </summary>
    /// <inheritdoc cref="WriteGate.RequireAsync" path="/exception"/>
    public void RequireForSettings(IEnumerable<string> settings)
    {
        var mayLoseData = WriteScope.Current?.Run is ChangeRun { MayLoseData: true };
        if (settings.Any(setting => IsAboutCleanup(setting) || (mayLoseData && !IsThrottle(setting))))
            writes.RequireRecentRequest();
    }

    /// <summary>The finalizer of the user has made the other checks before it stored the record.</summary>
    private static void RequirePostponedRemoval(KafkaOperation record, Destruction target)
    {
        var isRetainedSecret =
            OperationType.Of(record) is OperationType<PostponedRemoval> type
            && type.ParametersOf(record).Secret is { } secret
            && target == new Destruction(DestructibleType.Credential, secret);
        if (
            !isRetainedSecret
            && target != new Destruction(DestructibleType.Credential, record.Spec.Target, record.Parent)
        )
            throw new DeletionDeniedException($"{target}", $"{record.Key} does not request it");
    }

    /// <summary>The change ends, and the <see cref="DelayLoop"/> reports the cause in the status.</summary>
    private static DeletionDeniedException NotDue(string target) =>
        new(target, "no record allows its delayed deletion", new Outcome.Superseded(0));

    private static bool IsAboutCleanup(string setting) =>
        setting.Split('.').Any(word => word is "retention" or "cleanup" or "compaction");

    /// <summary>A paused move must still be able to remove its throttle.</summary>
    private static bool IsThrottle(string setting) =>
        setting
            is MoveThrottle.LeaderRate
                or MoveThrottle.FollowerRate
                or MoveThrottle.LogDirRate
                or MoveThrottle.LeaderReplicas
                or MoveThrottle.FollowerReplicas;

    /// <summary>
    /// Records a deletion before it is sent. A server may apply it without responding, and the change may then end
    /// with an outcome that lists no effect.
    /// </summary>
    private async Task AnnounceAsync(DeleteRun run, Destruction target, CancellationToken cancellationToken)
    {
        var step = $"send the deletion of {target}";
        if (run.LastProgress == step)
            return;
        var progress = new PlatformEvent.ChangeProgressed(run.Request.ChangeId, run.Request.Resource, step, 0, 1);
        await publisher.PublishAsync([progress], cancellationToken);
        run.LastProgress = step;
    }

    /// <summary>Repeats the check of the step, which may have waited for a server or a checkpoint since.</summary>
    private async Task<KubeObject> RequireDeletionAsync(
        DeleteRun run,
        string target,
        CancellationToken cancellationToken
    )
    {
        if (KeptObjects.IsKept(run.Change))
            throw new DeletionDeniedException(target, "the deletion of its resource must keep it");
        if (writes.NeedsConfirmation(run))
            run.Doubt ??= await writes.ConfirmDeletionAsync(run, cancellationToken);
        if (run.Doubt is null)
            await StartDelayedAsync(run, target, cancellationToken);
        if (await deletions.CheckAsync(run, cancellationToken) is not null || KeptObjects.IsKept(run.Change))
            throw new DeletionDeniedException(target, "the request is no longer valid", new StepResult.Replan());
        return run.Live;
    }

    private async Task StartDelayedAsync(DeleteRun run, string target, CancellationToken cancellationToken)
    {
        try
        {
            if (!await delays.TryStartAsync(run.Live, cancellationToken))
                throw NotDue(target);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            throw new DeletionDeniedException(target, "its record has changed", new StepResult.Replan());
        }
    }

    private async Task<KubeObject> RequireRemovalAsync(Run run, Destruction target, CancellationToken cancellationToken)
    {
        var live = await RequireCurrentAsync(run, $"{target}", cancellationToken);
        // A pause must neither prolong an access nor leave a node half replaced.
        if (target.Type == DestructibleType.Volume && !run.ReplacedVolumes.Contains(target.Name))
            await writes.RequireAsync(EffectClass.Reversible, cancellationToken);
        return live;
    }

    /// <summary>Checks that an update is still the newest desired state of its resource.</summary>
    private async Task<KubeObject> RequireCurrentAsync(Run run, string target, CancellationToken cancellationToken)
    {
        var current = new TrackedResource(run.Resource.Key);
        current.Confirm(await observer.GetLiveAsync(run.Request.Resource, cancellationToken));
        var newer = current.FindNewerCommit(run.Request);
        var isReplaced =
            run is ChangeRun { Desired: var desired }
            && UnmanagedResources.IsSuperseded(desired, current.ToObservedState());
        if (current.Live is { } live && newer is null && !isReplaced && !run.IsSuperseded)
            return live;
        var outcome = newer ?? new Outcome.Superseded(0);
        throw new DeletionDeniedException(target, "its resource has a newer desired state", outcome);
    }

    /// <summary>Checks the finalizer of a resource, which acts outside a change.</summary>
    private async Task<KubeObject> RequireFinalizationAsync(
        ResourceKey resource,
        Destruction target,
        CancellationToken cancellationToken
    )
    {
        var live = await observer.GetLiveAsync(resource, cancellationToken);
        if (live is not { IsTerminating: true } || !TeardownFinalizer.IsSetOn(live))
            throw new DeletionDeniedException($"{target}", $"{resource} is not being deleted");
        if (DeletionProtection.IsEnabled(live))
            throw new DeletionDeniedException($"{target}", $"{resource} has deletion protection");
        if (ConfirmedDeletions.IsAwaited(live))
            throw new DeletionDeniedException($"{target}", $"Git may still contain {resource}");
        if (await identities.IsHandedOverAsync(live, cancellationToken))
            throw new DeletionDeniedException($"{target}", "another resource declares the same name");
        return live;
    }

    /// <returns>Why the object is not the resource's to destroy, as a phrase that follows "because", or null.</returns>
    private async Task<string?> FindForeignUseAsync(
        KubeObject owner,
        Destruction target,
        CancellationToken cancellationToken
    )
    {
        var kind = ResourceKinds.Get(owner.Key.Type.Kind);
        var isSecret = target.Type == DestructibleType.Credential && target.Server is null;
        if (kind.Deletion.Destroys != target.Type && !(isSecret && kind.Deletion.DeletesGeneratedSecrets))
            return $"a {kind.Name} manages no {target.Type.Noun}";
        if (target.Server is null)
            return null;
        if (kind.ParentOf(owner) != target.Server)
            return $"{owner.Key} does not refer to {target.Server}";
        return await identities.HasOtherOwnerAsync(owner, target.Name, cancellationToken)
            ? "another resource declares it"
            : null;
    }
}
