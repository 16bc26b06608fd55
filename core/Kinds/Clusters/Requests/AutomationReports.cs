using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Requests;

/// <summary>Updates the <see cref="AutomationStatus"/> of a cluster. Pure.</summary>
public static class AutomationReports
{
    public static bool IsEnabled(this KafkaCluster cluster, AutomationFeature feature) =>
        feature switch
        {
            AutomationFeature.SelfHealing => cluster.Spec.SelfHealing is not null,
            AutomationFeature.VolumeGrowth => GrowingVolume.PoliciesOf(cluster).Any(),
            _ => cluster.Spec.Rebalance.Automatic is not null,
        };

    public static AutomaticAction? LastRequested(this AutomationStatus status, AutomationFeature feature) =>
        status.Actions?.FirstOrDefault(action => action.Feature == feature && action.State == ActionState.Requested);

    /// <summary>Adds the action of an automatic record, unless a newer one is recorded.</summary>
    public static AutomationStatus WithRequest(this AutomationStatus status, KafkaOperation record)
    {
        var action = record.Action!;
        var last = status.LastRequested(action.Feature);
        if (last == action || last?.Since > action.Since)
            return status;
        var moves = record.Moves ?? BalanceRequest.Rebalance;
        return Replace(status, last, action) with
        {
            DrainedBrokers = [.. moves.Drain.Union(status.DrainedBrokers ?? []).Except(moves.Fill)],
        };
    }

    /// <summary>
    /// Records that a request was withdrawn, so that the brokers that it should have filled are due again.
    /// </summary>
    public static AutomationStatus WithoutRequest(this AutomationStatus status, KafkaOperation record) =>
        record.Moves is { Fill.IsEmpty: false } moves
            ? status with
            {
                DrainedBrokers = [.. moves.Fill.Union(status.DrainedBrokers ?? [])],
            }
            : status;

    /// <summary>
    /// Sets the action that is due next. The same action keeps its first reason, because the figures in a reason would
    /// otherwise rewrite the status with every measurement.
    /// </summary>
    public static AutomationStatus WithNext(
        this AutomationStatus status,
        AutomationFeature feature,
        AutomaticAction? next
    )
    {
        var current = status.Actions?.FirstOrDefault(action =>
            action.Feature == feature && action.State != ActionState.Requested
        );
        var isSame =
            (current?.State, current?.Action, current?.WaitingFor) == (next?.State, next?.Action, next?.WaitingFor);
        return isSame ? status : Replace(status, current, next);
    }

    /// <summary>Returns the part of a status that belongs to enabled features, or null if there is none.</summary>
    public static AutomationStatus? For(KafkaCluster cluster, AutomationStatus? status)
    {
        if (status?.Actions?.Where(action => cluster.IsEnabled(action.Feature)).ToList() is not { Count: > 0 } actions)
            return null;
        var drained = cluster.BrokerIds().Intersect(status.DrainedBrokers ?? []);
        return new AutomationStatus
        {
            Actions = actions,
            DrainedBrokers = drained.IsEmpty || cluster.Spec.SelfHealing is null ? null : drained,
        };
    }

    private static AutomationStatus Replace(AutomationStatus status, AutomaticAction? old, AutomaticAction? action) =>
        status with
        {
            Actions =
            [
                .. (status.Actions ?? [])
                    .Where(other => other != old)
                    .Append(action)
                    .OfType<AutomaticAction>()
                    .OrderBy(other => (other.Feature, other.State)),
            ],
        };
}
