using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>Relates the offset reset of a KafkaGroup to its <see cref="KafkaOperation"/>. Pure.</summary>
public sealed class GroupResets() : OperationType<OffsetReset>(Type)
{
    public const string Type = "group-reset";

    public static GroupResets Instance { get; } =
        new()
        {
            IsCancelable = true,
            IsRemembered = true,
            MustArrive = true,
        };

    /// <summary>It parses only a group that has a reset, because the reconciler passes every manifest.</summary>
    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed) =>
        !resource.IsTerminating
        && resource.At("spec", "offsetReset") is not null
        && LiveRelatedResources.Read(ForeignFields.RemoveFrom(resource))
            is KafkaGroup { Spec.OffsetReset: not null } group
            ? [RequestOf(group, FindClusterId(group.ClusterKey, observed))]
            : [];

    /// <summary>Only the offsets in Kafka show the result of a running reset.</summary>
    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        record.IsRunning ? null : base.Conclude(record, live, observed);

    /// <inheritdoc cref="Conclude"/>
    public override OperationResult? ConcludeWithoutResource(KafkaOperation record) =>
        record.IsRunning ? null : base.ConcludeWithoutResource(record);

    internal override bool DiffersBesideHash(OperationRequest request, KafkaOperation record) =>
        request.Parameters is OffsetReset reset && reset.Until != ParametersOf(record).Until;

    /// <param name="group">A group that has a reset.</param>
    /// <param name="clusterId">Null if it is unknown.</param>
    public static OperationRequest RequestOf(KafkaGroup group, string? clusterId)
    {
        var reset = group.Spec.OffsetReset!;
        return new OperationRequest(Instance, group.Key, group.ClusterKey, group.GroupId, reset.Id)
        {
            Description = new GroupEffect.ResetGroupOffsets(group.GroupId, reset).Describe(),
            Server = clusterId,
            Parameters = reset,
            Hash = HashOfTarget(reset),
        };
    }

    /// <returns>Null if the resource of the cluster was not observed, or has not reported an ID.</returns>
    public static string? FindClusterId(ResourceKey cluster, ObservedState observed) =>
        (observed.ReadIfObserved(cluster) as IServerResource)?.Identity.ClusterId;

    internal static bool IsPending(KafkaGroup group, KubeObject? live, ObservedState observed)
    {
        if (group.Spec.OffsetReset is not { } reset)
            return false;
        var request = RequestOf(group, FindClusterId(group.ClusterKey, observed));
        if (request.Server is not null && observed.Objects.ContainsKey(ResourceType.KafkaOperations))
            return request.IsPending(observed);

        // A plan that cannot look up the record, such as an offline one, predicts it from the status.
        return GroupStatus.Read(live)?.OffsetReset is not { State: not ResetState.Started } reported
            || reported.Id != reset.Id;
    }

    /// <summary>Blocks a change that gives an applied reset another target, because it would move no offset.</summary>
    internal static Change? BlockReuse(
        Change? change,
        ResourceDifference difference,
        KafkaGroup group,
        ObservedState observed
    )
    {
        if (change is not { Blocked: null } || group.Spec.OffsetReset is not { } reset)
            return change;

        var request = RequestOf(group, FindClusterId(group.ClusterKey, observed));
        var isReused = request.FindRecord(observed) is { } record
            ? record.HasResultOfOtherThan(request.Hash)
            : !change.IsUnmanaged && HasOtherTarget(difference.Previous, reset);
        return isReused ? change with { Blocked = OperationRequest.DescribeReuse(reset.Id) } : change;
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

    public static OperationPhase PhaseOf(ResetState state) =>
        state switch
        {
            ResetState.Started => OperationPhase.Running,
            ResetState.Applied => OperationPhase.Succeeded,
            ResetState.Expired => OperationPhase.Expired,
            ResetState.Canceled => OperationPhase.Canceled,
            _ => OperationPhase.Unconfirmed,
        };

    /// <summary>An offline plan has no records.</summary>
    private static bool HasOtherTarget(KubeObject? live, OffsetReset reset) =>
        live is not null
        && LiveRelatedResources.Read(live)
            is KafkaGroup { Spec.OffsetReset: { } earlier, Status.OffsetReset: { } result }
        && result.State is not (ResetState.Expired or ResetState.Unconfirmed or ResetState.Canceled)
        && result.Id == reset.Id
        && earlier.Id == reset.Id
        && HashOfTarget(earlier) != HashOfTarget(reset);

    /// <summary>Another last day or another order of the topics is still the same reset.</summary>
    internal static string HashOfTarget(OffsetReset reset) =>
        OperationRequest.HashOf(
            reset with
            {
                Until = "",
                Topics = [.. reset.Topics.OrderBy(topic => topic.Name, StringComparer.Ordinal)],
            }
        );
}
