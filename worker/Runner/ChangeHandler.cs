namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Applies one requested change and reports its outcome. It observes the live state first, so it can be interrupted and
/// run again at any point. Thread-safe; the caller keeps the changes of one resource in order.
/// </summary>
internal sealed class ChangeHandler(
    IKubernetesApi kubernetes,
    CachedReader cache,
    LeaderFence fence,
    KindControllers controllers,
    ChangeRunner runner,
    EventBudget eventBudget,
    OutcomeReporter reporter,
    ILogger<ChangeHandler> logger
)
{
    /// <param name="attempt">The number of deliveries of this change to this process, starting at 1.</param>
    /// <param name="supersededToken">
    /// Canceled when a newer change of the same resource is queued, so that long work ends early.
    /// </param>
    /// <param name="stoppingToken">
    /// Canceled when the process stops. No outcome is then reported, and the change is delivered again.
    /// </param>
    public async Task HandleAsync(
        PlatformEvent.ChangeRequested request,
        int attempt,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        using var scope = logger.BeginScope(
            "{ResourceKey} {Commit} {ChangeId}",
            request.Resource,
            request.Cause.Commit.Sha,
            request.ChangeId
        );
        using var span = ChangeSpan.Start(request, attempt);
        var key = ResourceKinds.ObjectOf(request.Resource);
        var manifest = KubeObject.Of(key.Type, request.Manifest);
        var isDelete = request.Operation == ChangeOperation.Delete;
        if (await IsFencedAsync(request, manifest, stoppingToken))
        {
            ChangeSpan.SetOutcome(new Outcome.Superseded(0));
            await reporter.ReportFencedAsync(request, stoppingToken);
            return;
        }

        var resource = await FindResourceAsync(request, key, stoppingToken);
        var hasEvents = HasNormalEvents(manifest);
        var superseded = resource.FindNewerCommit(request);
        // During a replay of older events, a resource that was deleted since must not be recreated, even briefly.
        if (superseded is null && supersededToken.IsCancellationRequested)
            superseded = new Outcome.Superseded(0);
        if (superseded is not null)
        {
            ChangeSpan.SetOutcome(superseded);
            await reporter.ReportOutcomeAsync(request, superseded, hasEvents ? resource.Live : null, stoppingToken);
            return;
        }

        await reporter.ReportStartedAsync(request, attempt, hasEvents ? resource.Live : null, stoppingToken);
        var outcome = isDelete
            ? await runner.DeleteAsync(request, supersededToken, stoppingToken)
            : await runner.ApplyAsync(
                request,
                DesiredOf(request, manifest, resource.Live),
                resource,
                supersededToken,
                stoppingToken
            );
        ChangeSpan.SetOutcome(outcome);
        // The change has run, so report its outcome even if the process is stopping. Otherwise the audit log would lack
        // it until redelivery.
        var eventSubject =
            hasEvents || outcome is Outcome.Failed ? await FindEventSubjectAsync(request, resource) : null;
        await reporter.ReportOutcomeAsync(request, outcome, eventSubject, CancellationToken.None);
    }

    /// <summary>Returns whether the request comes from a former leader and would start something new.</summary>
    private async Task<bool> IsFencedAsync(
        PlatformEvent.ChangeRequested request,
        KubeObject manifest,
        CancellationToken cancellationToken
    )
    {
        if (!await fence.HasTermEndedAsync(request, cancellationToken))
            return false;
        var live = await kubernetes.GetAsync(ResourceKinds.ObjectOf(request.Resource), cancellationToken);
        if (request.Operation == ChangeOperation.Delete)
            return !StartedChanges.IsDeletionContinued(live);
        return !StartedChanges.IsContinued(request, DesiredOf(request, manifest, live), live);
    }

    /// <summary>
    /// Returns the resource before the change. The result is an assumption even if it was read, because time passes
    /// before the first write. The cache is used only if the controller verifies it, and never to discard a change.
    /// </summary>
    private async Task<TrackedResource> FindResourceAsync(
        PlatformEvent.ChangeRequested request,
        ObjectKey key,
        CancellationToken cancellationToken
    )
    {
        var resource = new TrackedResource(key);
        if (StartsFromCache(request) && cache.TryGet(key, out var cached))
        {
            resource.Assume(cached);
            if (resource.FindNewerCommit(request) is null)
                return resource;
        }

        resource.Assume(await kubernetes.GetAsync(key, cancellationToken));
        return resource;
    }

    /// <summary>Returns the object for the Kubernetes event about the outcome; null if it does not exist.</summary>
    private async Task<KubeObject?> FindEventSubjectAsync(
        PlatformEvent.ChangeRequested request,
        TrackedResource resource
    ) =>
        StartsFromCache(request) && !resource.IsAssumed
            ? resource.Live
            : await kubernetes.GetAsync(resource.Key, CancellationToken.None);

    private bool StartsFromCache(PlatformEvent.ChangeRequested request) =>
        request.Operation != ChangeOperation.Delete && controllers.Get(request.Resource.Kind).StartsFromCache;

    /// <summary>Returns whether the change gets Normal events. Only resources with a parent change in bulk.</summary>
    private bool HasNormalEvents(KubeObject manifest) =>
        ResourceKinds.ParentOf(manifest) is not { } parent || eventBudget.TryTake(parent, manifest.Key.Type.Kind);

    private static DesiredResource DesiredOf(
        PlatformEvent.ChangeRequested request,
        KubeObject manifest,
        KubeObject? live
    )
    {
        var desired = DesiredResource.FromManifest(manifest) with
        {
            IsUnmanaged = request.Cause.IsHandApplied,
            IsReleased = request.Cause.IsLetGo,
        };
        return Autoscaling.AdoptLiveReplicas(desired, live);
    }
}
