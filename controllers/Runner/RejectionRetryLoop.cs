using System.Collections.Immutable;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Servers;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Marks the resources that an external server rejected as RetryPending when their
/// <see cref="RejectionBackoff"/> ends. The reconciler then requests their changes again.
/// </summary>
/// <param name="serverType">The kind of the external servers.</param>
/// <param name="types">The kinds that are applied on those servers.</param>
internal abstract class RejectionRetryLoop(
    StatusWriter status,
    ResourceType serverType,
    params ImmutableArray<ResourceType> types
) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("update the status of", types) { Interval = TimeSpan.FromSeconds(5), IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.IsConditionTrue("Stalled") && ResourceKinds.ParentOf(live)?.Kind == serverType.Kind;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var live = item.Live;
        if (
            item.Observed.Find(ResourceKinds.ObjectOf(ResourceKinds.ParentOf(live)!)) is { } server
            && RejectionBackoff.DueRetry(live, server, status.Now) is { } health
        )
            await status.WriteIfUnchangedAsync(live, StatusOf(live, health, status.Now), cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>Returns the status of a live resource with another health.</summary>
    protected abstract object StatusOf(KubeObject live, Health health, DateTimeOffset now);
}
