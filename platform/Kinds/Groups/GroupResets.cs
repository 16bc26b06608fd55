using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Groups;

/// <summary>Relates the offset reset of a KafkaGroup to its <see cref="KafkaOperation"/>. Pure.</summary>
public sealed class GroupResets() : OperationType(Type), IDeclaredOperation
{
    public const string Type = "group-reset";

    public static GroupResets Instance { get; } = new() { IsCancelable = true };

    public DeclaredRequest? RequestIn(Resource resource) =>
        resource is KafkaGroup { Spec.OffsetReset: { } reset } group
            ? new(group.ClusterKey, group.GroupId, reset.Id)
            : null;

    public override bool IsRequested(KafkaOperation record, KubeObject live) =>
        live.At("spec", "offsetReset")?.Text("id") == record.Spec.Request;

    /// <param name="group">A group that has a reset.</param>
    public static OperationRequest RequestOf(KafkaGroup group, string clusterId)
    {
        var reset = group.Spec.OffsetReset!;
        var description = new GroupEffect.ResetGroupOffsets(group.GroupId, reset).Describe();
        return new OperationRequest(new(Type, clusterId, group.GroupId, reset.Id), group.ClusterKey, description)
        {
            Hash = HashOfTarget(reset),
            IsRemembered = true,
        };
    }

    /// <summary>Returns the result that the status has for a reset without a record, or null.</summary>
    public static KafkaOperationStatus? FindReported(KafkaGroup group, KubeObject? live) =>
        GroupStatus.Read(live)?.OffsetReset is { } reported && reported.Id == group.Spec.OffsetReset!.Id
            ? new KafkaOperationStatus { Phase = PhaseOf(reported.State), Since = reported.Time }
            : null;

    /// <returns>Null if the resource of the cluster was not observed, or has not reported an ID.</returns>
    public static string? FindClusterId(ResourceKey cluster, ObservedState observed) =>
        (observed.ReadIfObserved(cluster) as IServerResource)?.Identity.ClusterId;

    internal static bool IsPending(KafkaGroup group, KubeObject? live, ObservedState observed)
    {
        if (group.Spec.OffsetReset is null)
            return false;

        if (FindRequest(group, observed) is { } request && request.FindRecord(observed) is { } record)
            return !request.IsConcludedBy(record);

        return FindReported(group, live)?.Phase is null or OperationPhase.Running;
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

        var isReused =
            FindRequest(group, observed) is { } request && request.FindRecord(observed) is { } record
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

    private static OperationRequest? FindRequest(KafkaGroup group, ObservedState observed) =>
        FindClusterId(group.ClusterKey, observed) is { } clusterId ? RequestOf(group, clusterId) : null;

    /// <summary>An offline plan has no records.</summary>
    private static bool HasOtherTarget(KubeObject? live, OffsetReset reset) =>
        live is not null
        && LiveRelatedResources.Read(live)
            is KafkaGroup { Spec.OffsetReset: { } earlier, Status.OffsetReset: { } result }
        && result.State is not (ResetState.Expired or ResetState.Unconfirmed or ResetState.Canceled)
        && result.Id == reset.Id
        && earlier.Id == reset.Id
        && HashOfTarget(earlier) != HashOfTarget(reset);

    private static string HashOfTarget(OffsetReset reset) =>
        OperationRequest.HashOf(
            reset with
            {
                Until = "",
                Topics = [.. reset.Topics.OrderBy(topic => topic.Name, StringComparer.Ordinal)],
            }
        );
}
