using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Updates the status of one GitSource while it is tracked. It writes only if the status has changed. Not thread-safe.
/// </summary>
internal sealed class SourceStatusReporter(
    KubeObject live,
    IKubernetesApi kubernetes,
    WatchCaches caches,
    TimeProvider time,
    ILogger<SourceStatusReporter> logger
)
{
    private readonly UpdateConfirmer _updates = new(answersWithEvents: false);
    private GitSourceStatus? _lastStatus = ResourceJson.Read<GitSource>(live.Json).Status;
    private bool _hasWritten;
    private DateTimeOffset? _readAt;
    private long _successfulPolls;
    private string? _lastWriteError;

    /// <summary>The object that holds the status and the requests: the GitSource or a ConfigMap.</summary>
    public ObjectKey StoredIn { get; set; } = live.Key;

    private string? Request => FindStored()?.Annotation(MetadataKeys.ReconcileRequestedAt);

    public async Task RunAsync(
        RevisionTracker tracker,
        PassLoop passes,
        ReconcileRequests requests,
        CancellationToken cancellationToken
    )
    {
        for (
            var seenVersion = 0L;
            !cancellationToken.IsCancellationRequested;
            seenVersion = await tracker.Activity.WaitAsync(seenVersion, cancellationToken)
        )
            await UpdateAsync(tracker, passes, requests, cancellationToken);
    }

    /// <summary>Reports the state after a poll or a pass.</summary>
    public async Task UpdateAsync(
        RevisionTracker tracker,
        PassLoop passes,
        ReconcileRequests requests,
        CancellationToken cancellationToken
    )
    {
        var handled = requests.Advance(Request, _lastStatus?.LastHandledRequest);
        if (tracker.SuccessfulPolls > _successfulPolls)
        {
            _successfulPolls = tracker.SuccessfulPolls;
            _readAt = DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());
        }

        var failure =
            passes.LastFailure is { } failed && ReferenceEquals(failed.Revision, tracker.Active) ? failed.Reason : null;
        // Wait for the pass, which determines the resources that other sources own.
        if (
            failure is null
            && tracker.Active is not null
            && !ReferenceEquals(passes.LastPlanned?.Revision, tracker.Active)
        )
            return;
        var confirmed = _updates.Advance(tracker, passes.LastPlanned, new ObservedState(caches.Observe()));
        var report = CreateReport(tracker, passes.LastPlanned) with
        {
            IsSuspended = Suspension.IsInSpec(live) || (FindStored() is { } stored && Suspension.IsAnnotated(stored)),
            Missing = passes.LastFailure is null && tracker.Active is not null ? tracker.Declared?.Missing : null,
            ReadAt = _readAt,
            PassFailure = failure,
            ConfirmedUpdates = confirmed.Count == 0 ? null : string.Join(' ', confirmed.Select(answer => answer.Token)),
            HandledRequest = handled,
        };
        await ReportAsync(report, cancellationToken);
    }

    /// <summary>
    /// Reports that the GitSource cannot be tracked until it is corrected, which also answers a request.
    /// </summary>
    public Task ReportAsync(BlockReason reason, CancellationToken cancellationToken)
    {
        var handled = Request is { } request ? new HandledRequest { RequestedAt = request } : null;
        var report = new SourceReport
        {
            Error = reason,
            IsErrorPermanent = true,
            HandledRequest = handled,
        };
        return ReportAsync(report, cancellationToken);
    }

    private static SourceReport CreateReport(RevisionTracker tracker, PlannedRevision? planned) =>
        new()
        {
            Error = tracker.LastError is { } error ? new BlockReason(error.Reason, error.Message) : null,
            Latest = tracker.Current,
            Active = tracker.Active,
            IsApplied = planned is { Plan.IsEmpty: true } && ReferenceEquals(planned.Revision, tracker.Active),
            HeldByOtherSources = planned is null
                ? []
                : [.. planned.Plan.Changes.Where(change => change.Blocked?.Code == SourceOwnership.Code)],
        };

    private async Task ReportAsync(SourceReport report, CancellationToken cancellationToken)
    {
        if (FindStored() is not { } stored)
            return;
        if (!_hasWritten)
            _lastStatus = StatusIn(stored);
        var next = SourceStatus.Next(_lastStatus, live.Generation, report, time.GetUtcNow());
        if (next is null || ReferenceEquals(next, _lastStatus))
            return;
        try
        {
            await WriteAsync(stored, next, cancellationToken);
            (_lastStatus, _lastWriteError, _hasWritten) = (next, null, true);
        }
        catch (KubernetesApiException failure)
        {
            // The write is retried after the next poll or pass. Passes are as frequent as changes in Kubernetes, so
            // each reason is logged only once.
            if (_lastWriteError != failure.Message && (_hasWritten || !failure.IsConflict))
                logger.SourceStatusUpdateFailed(live.Key, failure.Message);
            _lastWriteError = failure.Message;
        }
    }

    /// <summary>Omits what workers write, so that it does not count as a change.</summary>
    private GitSourceStatus? StatusIn(KubeObject stored)
    {
        var source = StoredIn == live.Key ? stored : OwnRepository.ToSource(stored, live.Key.Name);
        var status = source.At("status")?.Deserialize<GitSourceStatus>(ResourceJson.Options);
        return status is null ? null : status with { LastApplied = null, AppliedDefaults = null };
    }

    private Task<KubeObject> WriteAsync(KubeObject stored, GitSourceStatus status, CancellationToken cancellationToken)
    {
        var options = new ApplyOptions(MetadataKeys.StatusManager);
        if (StoredIn != live.Key)
        {
            InstallationObjects.RequireState(stored);
            var data = OwnRepository.ToApplyPatch(stored, live.Key.Name, status);
            return kubernetes.ApplyAsync(Guard(data), options, cancellationToken);
        }

        var json = JsonSerializer.SerializeToNode(status, ResourceJson.Options)!.AsObject();
        var patch = live.ToApplyPatch("status", json);
        return kubernetes.ApplyStatusAsync(Guard(patch), options with { Live = stored }, cancellationToken);

        // Each status is derived from the last one, and the cache of a new process can be older than that.
        KubeObject Guard(KubeObject desired) => _hasWritten ? desired : Preconditions.Require(desired, stored);
    }

    /// <returns>Null if the object was deleted or recreated.</returns>
    private KubeObject? FindStored() =>
        caches.Of(StoredIn.Type).Snapshot.GetValueOrDefault(StoredIn) is { } stored && stored.Uid == live.Uid
            ? stored
            : null;
}
