using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Teardowns;

/// <summary>
/// Waits until a deleted cluster no longer exists, and reports the progress in the audit log. It does not matter which
/// worker performs the teardown.
/// </summary>
internal sealed class TeardownWaiter(
    UncachedObserver observer,
    OutcomeReporter reporter,
    ProgressDeadlineFactory deadlines
)
{
    /// <summary>
    /// The maximum time without progress. A node may use its whole grace period, and a volume may take longer.
    /// </summary>
    private static readonly TimeSpan ProgressTimeout = TimeSpan.FromMinutes(15);

    /// <returns>Null if the cluster was deleted; otherwise the failure.</returns>
    public async Task<Outcome.Failed?> WaitUntilDeletedAsync(
        PlatformEvent.ChangeRequested request,
        string uid,
        CancellationToken cancellationToken
    )
    {
        var key = ResourceKinds.ObjectOf(request.Resource);
        var deadline = deadlines.Start(ProgressTimeout);
        var lastReported = "";
        while (true)
        {
            deadline.BeginObservation();
            var observed = await observer.ObserveClusterAsync(key, cancellationToken);
            if (observed.Find(key) is not { } live || live.Uid != uid)
                return null;
            // The teardown cannot start until a user fixes the resource, as its status explains. Waiting for that would
            // block the offset.
            if (!ReadableClusters.Contains(live))
                return new Outcome.Failed(
                    "Unreadable",
                    "the live resource does not match the KafkaCluster schema, so its generated objects are "
                        + "unknown; fix its spec with kubectl to start the teardown",
                    IsRetried: false
                );
            var teardown = Teardown.Of(live, observed);
            if (teardown.Stage == TeardownStage.Held)
                return new Outcome.Failed("DeletionProtected", teardown.Description, IsRetried: false);
            if (lastReported != teardown.Description)
                await reporter.ReportProgressAsync(
                    request,
                    null,
                    [ToProgressEvent(request, teardown)],
                    teardown.Description,
                    cancellationToken
                );
            lastReported = teardown.Description;
            if (!await deadline.WaitAsync(lastReported, cancellationToken))
                return new Outcome.Failed(
                    "DeadlineExceeded",
                    $"no progress for {deadline.Timeout}: {DescribeBlocker(live, teardown)}",
                    IsRetried: true
                );
        }
    }

    private static PlatformEvent.ChangeProgressed ToProgressEvent(
        PlatformEvent.ChangeRequested request,
        Teardown teardown
    ) => new(request.ChangeId, request.Resource, $"tear down {teardown.Stage}", teardown.Deleted, teardown.Total);

    /// <summary>
    /// Describes what delays the deletion. After the teardown is complete, only other controllers' finalizers can do
    /// so.
    /// </summary>
    private static string DescribeBlocker(KubeObject live, Teardown teardown) =>
        teardown.Stage == TeardownStage.Done
            ? "held by finalizers "
                + $"{string.Join(", ", live.FinalizersWithout("").Select(name => name!.GetValue<string>()))}"
            : teardown.Description;
}
