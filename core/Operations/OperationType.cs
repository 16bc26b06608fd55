using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Core.Operations;

/// <summary>
/// Defines a one-time operation: <see cref="FindRequests"/> reads its inputs, and its step runs from the record that each
/// request gets. A kind lists its types. Pure. See decision 0079.
/// </summary>
/// <param name="name">The value of <see cref="OperationKey.Type"/>. It is stored, so it must not change.</param>
public class OperationType(string name)
{
    public string Name => name;

    /// <summary>Whether a person can cancel the operation. Otherwise see <see cref="WayOut"/>.</summary>
    public bool IsCancelable { get; init; }

    /// <summary>Whether a user chooses the ID, so that it can return at any time and its record never expires.</summary>
    public bool IsRemembered { get; init; }

    /// <summary>
    /// Whether a repetition loses data. Such a request needs an approval unless the reconciler has seen it arrive in
    /// Git, because a restore may have lost its record.
    /// </summary>
    public bool MustArrive { get; init; }

    /// <summary>The type of <see cref="OperationRequest.Parameters"/>; null if the target and the ID say everything.</summary>
    public virtual Type? ParametersType => null;

    /// <summary>The field of <c>spec.parameters</c> that has the parameters, such as <c>groupReset</c>.</summary>
    public string ParametersField =>
        string.Concat(name.Split('-').Select((word, i) => i == 0 ? word : char.ToUpperInvariant(word[0]) + word[1..]));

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

    /// <summary>Returns what a resource requests now, including the requests that already have a result.</summary>
    /// <param name="resource">The live resource. A type that <see cref="MustArrive"/> also gets manifests.</param>
    public virtual IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed) => [];

    /// <summary>Returns what an approval on the resource must name for this operation; null if none applies.</summary>
    public virtual string? ResultToApprove(KafkaOperation record) => null;

    /// <summary>Returns the result of an operation that its resource no longer requests.</summary>
    /// <returns>Null while the result is unknown, or if only the step of the operation can end it.</returns>
    public virtual OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        OperationResult.Stopped(record, $"{record.Resource} no longer requested it");

    /// <summary>Returns the result of an operation whose resource no longer exists, or null if its step finds it.</summary>
    public virtual OperationResult? ConcludeWithoutResource(KafkaOperation record) =>
        OperationResult.Stopped(record, $"{record.Resource} was deleted") with
        {
            MustSettle = false,
        };

    /// <summary>Returns the reason and the message of an unfinished record. By default, they are those of the resource.</summary>
    public virtual (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live)
    {
        if (ReportedBlock.Of(live)?.Reason is { } block)
            return (block.Code, block.Explanation);
        return (live.FindTrueCondition("Stalled") ?? live.FindTrueCondition("Reconciling")) is { } condition
            ? (condition.Reason, condition.Message)
            : null;
    }

    /// <summary>Returns whether a request has edited a parameter of a record that the hash omits.</summary>
    internal virtual bool DiffersBesideHash(OperationRequest request, KafkaOperation record) => false;

    /// <summary>Lists what a waiting operation writes once a plan has applied its server. Default none.</summary>
    internal virtual IEnumerable<FollowUp> ListFollowUps(KafkaOperation record) => [];

    /// <summary>Returns the commit that has requested an operation of a manifest, or null if it is unknown.</summary>
    internal virtual string? FindCommit(KubeObject live, ObservedState observed) =>
        observed.ViewsOf<AppliedManifest>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key))
            is { ChangedIn.Length: > 0 } unstored
            ? unstored.ChangedIn
            : AppliedManifest.LastChangeOf(live);

    /// <summary>Returns the path of an annotation for <see cref="OperationRequest.Path"/>; null if Git has it.</summary>
    private protected static string? FindManualAnnotation(KubeObject live, string name) =>
        $"metadata.annotations[{name}]" is var path && FieldOwners.IsKeyAppliedByUs(live, path) ? null : path;

    /// <summary>Returns the observed records of this type for a resource, oldest first.</summary>
    public IEnumerable<KafkaOperation> RecordsOf(KubeObject live, ObservedState observed) =>
        OperationIndex.RecordsOf(live, observed).Where(record => record.Spec.Type == name);

    /// <summary>Returns the observed records of this type that a step must still advance, oldest first.</summary>
    public IEnumerable<KafkaOperation> UnfinishedOf(KubeObject live, ObservedState observed) =>
        OperationIndex.UnfinishedOf(live, observed).Where(record => record.Spec.Type == name);

    /// <summary>Returns the request of a state that a recreated resource does not continue.</summary>
    internal OperationRequest RequestOfState(KubeObject live, string target, string description) =>
        new(this, ResourceKinds.ResourceOf(live.Key), OperationIndex.ServerOf(live), target, Id: "")
        {
            Description = description,
            Server = live.Uid,
            ResourceUid = live.Uid,
        };
}

/// <summary>An operation whose step reads parameters from the spec of its record. The CRD has their schema.</summary>
public class OperationType<TParameters>(string name) : OperationType(name)
    where TParameters : class
{
    public override Type ParametersType => typeof(TParameters);

    /// <exception cref="InvalidOperationException">The record has no such parameters.</exception>
    public TParameters ParametersOf(KafkaOperation record) =>
        record.Spec.Parameters?.At(ParametersField)?.Deserialize<TParameters>(ResourceJson.Options)
        ?? throw new InvalidOperationException($"{record.Key} has no spec.parameters.{ParametersField}");
}
