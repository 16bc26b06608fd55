using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Groups;

/// <summary>Relates the offset reset of a KafkaGroup to its <see cref="KafkaOperation"/>. Pure.</summary>
public static class GroupResets
{
    public const string Type = "group-reset";

    /// <param name="group">A group that has a reset.</param>
    public static OperationRequest RequestOf(KafkaGroup group, string clusterId)
    {
        var reset = group.Spec.OffsetReset!;
        var description = new GroupEffect.ResetGroupOffsets(group.GroupId, reset).Describe();
        return new OperationRequest(new(Type, clusterId, group.GroupId, reset.Id), group.ClusterKey, description)
        {
            Hash = OperationRequest.HashOf(reset),
            IsRemembered = true,
        };
    }

    /// <summary>Returns the result that the status or a ledger has for a reset without a record, or null.</summary>
    public static KafkaOperationStatus? FindEarlier(
        KafkaGroup group,
        KubeObject? live,
        IEnumerable<KubeObject> ledgers
    ) =>
        GroupStatus.Read(live)?.OffsetReset is { } reported && reported.Id == group.Spec.OffsetReset!.Id
            ? new KafkaOperationStatus { Phase = PhaseOf(reported.State), Since = reported.Time }
            : ResetLedger.Find(group, ledgers);

    internal static bool IsPending(KafkaGroup group, KubeObject? live, ObservedState observed)
    {
        if (group.Spec.OffsetReset is null)
            return false;

        if (
            observed.FindIfObserved(ResourceKinds.ObjectOf(group.ClusterKey)) is { } cluster
            && LiveRelatedResources.Read(cluster) is IServerResource { Identity.ClusterId: { } clusterId }
            && RequestOf(group, clusterId) is var request
            && request.FindRecord(observed) is { } record
        )
            return !request.IsConcludedBy(record);

        var ledgers = observed.Objects.ContainsKey(ResourceType.ConfigMaps)
            ? observed.InNamespace(ResourceType.ConfigMaps, group.ClusterKey.Namespace)
            : [];
        return FindEarlier(group, live, ledgers)?.Phase is null or OperationPhase.Waiting or OperationPhase.Running;
    }

    /// <param name="reported">The result in the status, which keeps the offsets of an expired record.</param>
    /// <returns>Null for a rejected reset, whose ID can still be used.</returns>
    internal static OffsetResetStatus? ResultOf(KafkaOperation finished, OffsetResetStatus? reported) =>
        finished.Status.Phase == OperationPhase.Rejected
            ? null
            : new OffsetResetStatus
            {
                Id = finished.Spec.Request,
                State = Enum.GetValues<ResetState>().Single(state => PhaseOf(state) == finished.Status.Phase),
                Time = finished.Status.Since,
                Previous = finished.Status.ReadState<ResetRecord>()?.ListPrevious()
                    ?? (reported?.Id == finished.Spec.Request ? reported.Previous : null),
            };

    internal static OperationPhase PhaseOf(ResetState state) =>
        state switch
        {
            ResetState.Started => OperationPhase.Running,
            ResetState.Applied => OperationPhase.Succeeded,
            ResetState.Expired => OperationPhase.Expired,
            ResetState.Canceled => OperationPhase.Canceled,
            _ => OperationPhase.Unconfirmed,
        };
}
