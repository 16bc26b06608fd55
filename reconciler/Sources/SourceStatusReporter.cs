using System.Text.Json;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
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
    private GitSourceStatus? _lastStatus = ResourceJson.Read<GitSource>(live.Json).Status;
    private DateTimeOffset? _readAt;
    private long _successfulPolls;
    private string? _lastWriteError;

    public async Task RunAsync(
        RevisionTracker tracker,
        PassLoop passes,
        bool isSuspended,
        CancellationToken cancellationToken
    )
    {
        for (
            var seenVersion = 0L;
            !cancellationToken.IsCancellationRequested;
            seenVersion = await tracker.Activity.WaitAsync(seenVersion, cancellationToken)
        )
        {
            if (tracker.SuccessfulPolls > _successfulPolls)
                (_successfulPolls, _readAt) = (
                    tracker.SuccessfulPolls,
                    DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds())
                );
            // Wait for the pass, which determines the resources that other sources own.
            if (tracker.Active is null || ReferenceEquals(passes.LastPlanned?.Revision, tracker.Active))
                await ReportAsync(
                    CreateReport(tracker, passes.LastPlanned) with
                    {
                        IsSuspended = isSuspended,
                        ReadAt = _readAt,
                    },
                    cancellationToken
                );
        }
    }

    /// <summary>Reports that the GitSource cannot be tracked until it is corrected.</summary>
    public Task ReportAsync(BlockReason reason, CancellationToken cancellationToken) =>
        ReportAsync(new SourceReport { Error = reason, IsErrorPermanent = true }, cancellationToken);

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
        var next = SourceStatus.Next(_lastStatus, live.Generation, report, time.GetUtcNow());
        if (
            next is null
            || ReferenceEquals(next, _lastStatus)
            || caches.Of(ResourceKinds.Sources).Snapshot.GetValueOrDefault(live.Key)?.Uid != live.Uid
        )
            return;
        try
        {
            await kubernetes.ApplyStatusAsync(
                live.ToApplyPatch("status", JsonSerializer.SerializeToNode(next, ResourceJson.Options)!.AsObject()),
                new ApplyOptions(MetadataKeys.StatusManager),
                cancellationToken
            );
            (_lastStatus, _lastWriteError) = (next, null);
        }
        catch (KubernetesApiException failure)
        {
            // The write is retried after the next poll or pass. Passes are as frequent as changes in Kubernetes, so
            // each reason is logged only once.
            if (_lastWriteError != failure.Message)
                logger.SourceStatusUpdateFailed(live.Key, failure.Message);
            _lastWriteError = failure.Message;
        }
    }
}
