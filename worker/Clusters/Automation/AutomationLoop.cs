using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Operations;

namespace GitOpsKafka.Worker.Clusters.Automation;

/// <summary>
/// Reports the <see cref="Advice"/> of one automatic feature, and requests the action when it is due. The loop changes
/// nothing else, so each action is planned, applied and audited like a user's request. See decision 0074.
/// </summary>
internal abstract class AutomationLoop(AutomationFeature feature, AutomationContext context) : ClusterLoop
{
    private static readonly TimeSpan CancellationPause = TimeSpan.FromHours(1);

    protected AutomationContext Context => context;

    public sealed override bool Selects(KubeObject live, ObservedState observed) =>
        base.Selects(live, observed)
        && (ReadableClusters.Read(live).IsEnabled(feature) || OwnRequests(live, observed).Any());

    public sealed override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        context.Results.Update(item.Live, item.Observed);
        foreach (var record in OwnRequests(item.Live, item.Observed))
        {
            context.Statuses.Update(item.Live, status => status.WithRequest(record));
            if (MustWithdraw(item, record))
                await context.Operations.Track(record).WithdrawAsync(cancellationToken);
        }

        var cached = item.Observed;
        var advice = await FindNextAsync(item, cached, cancellationToken);
        if (advice is { State: ActionState.Requested })
        {
            // The caches may not show the result of the last action yet.
            item.Observed = await context.Reader.ObserveWithOperationsAsync(
                item.Live.Key,
                item.Live,
                cancellationToken
            );
            if (item.Observed.Find(item.Live.Key)?.ResourceVersion != item.Live.ResourceVersion)
                return LoopResult.Retry;
            advice = await FindNextAsync(item, cached, cancellationToken);
        }

        if (advice is not { State: ActionState.Requested })
        {
            var action = advice?.ToAction(feature, context.Time.GetUtcNow());
            context.Statuses.Update(item.Live, status => status.WithNext(feature, action));
            return LoopResult.Done;
        }

        var requested = await context.Operations.RequestAsync(
            advice,
            feature,
            item.Live,
            item.Observed,
            cancellationToken
        );
        if (requested is null)
            return LoopResult.Retry;
        context.Statuses.Update(item.Live, status => status.WithNext(feature, null).WithRequest(requested));
        return LoopResult.Done;
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        context.Statuses.Remove(item.Live.Uid);
        return Task.CompletedTask;
    }

    /// <summary>Observes a cluster that has the feature. It can be called twice in immediate succession.</summary>
    /// <returns>Null if nothing needs to be done.</returns>
    protected abstract Task<Advice?> AdviseAsync(WorkItem item, CancellationToken cancellationToken);

    /// <summary>Returns whether a request of this loop is no longer wanted. The feature may be disabled.</summary>
    protected abstract bool MustWithdraw(WorkItem item, KafkaOperation record);

    /// <summary>Whether a request need not wait for the earlier ones, and is the same kind of work as they are.</summary>
    protected virtual bool RunsConcurrently => false;

    private async Task<Advice?> FindNextAsync(WorkItem item, ObservedState cached, CancellationToken cancellationToken)
    {
        var live = item.Live;
        if (
            !ReadableClusters.Read(live).IsEnabled(feature)
            || await AdviseAsync(item, cancellationToken) is not { } advice
        )
            return null;
        if (Suspension.Find(live, cached) is { } pause)
            return advice with { Obstacle = pause.WaitingFor };
        if (!cached.Objects.ContainsKey(ResourceType.KafkaOperations))
            return advice with { Obstacle = "the CRD and the roles for KafkaOperation" };
        var pending = advice.Request.PendingIn(live, item.Observed);
        if (pending.Exists(record => record.Spec.Target == advice.Target))
            return null;
        var obstacle =
            pending is [var earlier, ..] && !RunsConcurrently
                ? $"the {advice.Request.Name} {earlier.Spec.Target} to be completed"
                : FindCancellation(advice, live, item.Observed);
        return advice with { Obstacle = advice.Obstacle ?? obstacle };
    }

    /// <summary>Without this wait, the loop would repeat a canceled request within seconds.</summary>
    private string? FindCancellation(Advice advice, KubeObject live, ObservedState observed) =>
        advice
            .Request.RecordsOf(live, observed)
            .Any(record =>
                record.IsCancelRequested
                && (RunsConcurrently || record.Spec.Target == advice.Target)
                && record.Status.Phase != OperationPhase.Succeeded
                && context.Time.GetUtcNow() - record.Status.UpdatedAt < CancellationPause
            )
            ? "an hour to pass since the last request was canceled"
            : null;

    private IEnumerable<KafkaOperation> OwnRequests(KubeObject live, ObservedState observed) =>
        ClusterRequest
            .All.SelectMany(type => type.PendingIn(live, observed))
            .Where(record => record.Spec.Feature == feature);
}
