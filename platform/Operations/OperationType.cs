using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Planning.FollowUps;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>
/// Defines a one-time operation. A kind lists its types, and the worker then keeps a record of each such operation, with
/// its wait, its approval and its result. Pure. See decision 0079.
/// </summary>
/// <remarks>
/// If a manifest makes the request, implement <see cref="IDeclaredOperation"/> and override <see cref="IsRequested"/>. If
/// the live objects show the request and its progress, override <see cref="FindDue"/> and <see cref="Conclude"/>.
/// </remarks>
/// <param name="name">The value of <see cref="OperationKey.Type"/>. It is stored, so it must not change.</param>
public class OperationType(string name)
{
    public string Name => name;

    /// <summary>Whether a person can cancel the operation. Otherwise see <see cref="WayOut"/>.</summary>
    public bool IsCancelable { get; init; }

    /// <summary>
    /// Whether an interrupted operation sends its write again, because the server has no evidence of it. A running
    /// record that may come from a restore then needs an approval.
    /// </summary>
    public bool RepeatsWrite { get; init; }

    /// <summary>Whether the state of a finished record never expires, because later changes read it.</summary>
    public bool KeepsState { get; init; }

    /// <summary>Whether the operation continues without a resource, so that no change advances it.</summary>
    public bool OutlivesResource { get; init; }

    /// <summary>What a person must know instead of the advice to revert; null if a revert ends the operation.</summary>
    public virtual string? WayOut => null;

    /// <summary>The types of all kinds, and those that every kind can have. Two kinds can list the same type.</summary>
    public static IEnumerable<OperationType> Registered =>
        ResourceKinds
            .All.SelectMany(kind => kind.Operations)
            .Append(ApprovalOperation.Instance)
            .Append(DelayedDeletionOperation.Instance);

    /// <summary>Searches all kinds, because a migrated record without a resource names its server instead.</summary>
    /// <returns>Null for a type that this release does not have.</returns>
    public static OperationType? Of(KafkaOperation record) =>
        Registered.FirstOrDefault(type => type.Name == record.Spec.Type);

    /// <summary>Returns whether a change of the live resource would still advance such a request.</summary>
    public virtual bool IsRequested(KafkaOperation record, KubeObject live) => false;

    /// <summary>Returns the operations that are requested or must be completed, each with another target.</summary>
    public virtual IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed) => [];

    /// <summary>Returns the key of another record that <see cref="FindDue"/> reads; null if it reads none.</summary>
    public virtual ObjectKey? FindInputRecord(KubeObject live, ObservedState observed) => null;

    /// <summary>Returns what an approval on the resource must name for this operation; null if none applies.</summary>
    public virtual string? ResultToApprove(KafkaOperation record) => null;

    /// <summary>Returns the result of an operation that is no longer due, or null while it is unknown.</summary>
    public virtual OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed) => null;

    /// <summary>Returns the result of an operation whose resource no longer exists.</summary>
    public virtual OperationResult ConcludeWithoutResource(KafkaOperation record)
    {
        // Only a type that can be canceled always stores its start before its first write.
        var hasNoEffect = record.IsWaiting && IsCancelable;
        return new(
            hasNoEffect ? OperationPhase.Withdrawn : OperationPhase.Unconfirmed,
            $"{record.Resource} was deleted"
        );
    }

    /// <summary>Returns the reason and the message of an unfinished record. By default, they are those of the resource.</summary>
    public virtual (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live)
    {
        if (ReportedBlock.Of(live)?.Reason is { } block)
            return (block.Code, block.Explanation);
        return (live.FindTrueCondition("Stalled") ?? live.FindTrueCondition("Reconciling")) is { } condition
            ? (condition.Reason, condition.Message)
            : null;
    }

    /// <summary>Lists what a waiting operation writes once a plan has applied its server. Default none.</summary>
    internal virtual IEnumerable<FollowUp> ListFollowUps(KafkaOperation record) => [];

    /// <summary>Returns the commit that has requested an operation of a manifest, or null if it is unknown.</summary>
    internal virtual string? FindCommit(DueOperation operation, KubeObject live, ObservedState observed) =>
        observed.ViewsOf<AppliedManifest>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key))
            is { ChangedIn.Length: > 0 } unstored
            ? unstored.ChangedIn
            : AppliedManifest.LastChangeOf(live);

    /// <summary>Returns the path of an annotation for <see cref="DueOperation.RequestPath"/>; null if Git has it.</summary>
    private protected static string? FindManualAnnotation(KubeObject live, string name) =>
        $"metadata.annotations[{name}]" is var path && FieldOwners.IsKeyAppliedByUs(live, path) ? null : path;

    /// <summary>Returns the observed records of this type for a resource, oldest first.</summary>
    public IEnumerable<KafkaOperation> RecordsOf(KubeObject live, ObservedState observed) =>
        ResourceOperations.Of(live, observed).Where(record => record.Spec.Type == name);
}
