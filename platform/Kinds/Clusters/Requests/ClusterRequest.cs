using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Scaling;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>
/// A one-time operation on the nodes of a cluster. Its record is the request, which the planner turns into a change.
/// The worker's automation creates that record itself, and a user creates it with an annotation. Immutable. See decision
/// 0079.
/// </summary>
public sealed class ClusterRequest : OperationType
{
    /// <summary>
    /// The value that replaces a request in its annotation before the record gets its result. A crash in between
    /// therefore neither repeats the operation nor looks like a withdrawal.
    /// </summary>
    public const string Handled = "handled";

    private const string ReplaceAnnotation = MetadataKeys.Prefix + "replace";

    private readonly Func<string, string?> _describe;

    /// <param name="describe">Describes the operation for the value of an annotation, or returns null if it is invalid.</param>
    private ClusterRequest(string type, Func<string, string?>? describe = null)
        : base(type)
    {
        _describe = describe ?? (_ => null);
        IsCancelable = true;
    }

    /// <summary>The target is a <see cref="BalanceRequest"/>.</summary>
    public static ClusterRequest Rebalance { get; } =
        new("rebalance", value => BalanceRequest.Parse(value) is { } moves ? ScalingText.DescribeStep(moves) : null)
        {
            Annotation = MetadataKeys.Rebalance,
        };

    /// <summary>The target is the ID of the node, and the state is a <see cref="NodeReplacement"/>.</summary>
    public static ClusterRequest Replace { get; } =
        new("replacement", value => NumberList.ParseOne(value) is { } id ? $"replace node {id}" : null)
        {
            Annotation = ReplaceAnnotation,
        };

    /// <summary>The target is a <see cref="Growth.GrowthRequest"/>. Several of them can run at once.</summary>
    public static ClusterRequest Grow { get; } = new("volume-growth");

    /// <summary>The target is a <see cref="RemountRequest"/>.</summary>
    public static ClusterRequest Remount { get; } = new("remount");

    public static ImmutableArray<ClusterRequest> All { get; } = [Rebalance, Replace, Grow, Remount];

    /// <summary>The annotation with which a user makes the request. Empty if only the worker makes it.</summary>
    public string Annotation { get; private init; } = "";

    /// <summary>The path of the only delta of a change that the request has caused.</summary>
    public string Path => $"operation.{Name}";

    internal string AnnotationPath => $"metadata.annotations[{Annotation}]";

    /// <summary>Returns whether the value of an annotation is a request, and not one that is being removed.</summary>
    public static bool IsRequest([NotNullWhen(true)] string? value) => value is not (null or "" or Handled);

    /// <summary>Returns the valid request in the annotation, or null.</summary>
    public string? ValueIn(KubeObject live) =>
        live.Annotation(Annotation) is var value && IsRequest(value) && _describe(value) is not null ? value : null;

    /// <summary>Returns the requests that remain to be performed, oldest first.</summary>
    public List<PendingRequest> PendingIn(KubeObject? live, ObservedState observed)
    {
        if (live is null)
            return [];

        var records = UnfinishedIn(live, observed).ToList();
        var pending = records
            .Where(record => Conclude(record, live, observed) is null && !IsCanceled(record))
            .Select(record => new PendingRequest(this, record.Spec.Target, record.Spec.RequestedAt, record))
            .ToList();
        return
            pending.Count == 0 && ValueIn(live) is { } value && !records.Exists(record => record.Spec.Target == value)
            ? [new PendingRequest(this, value, FindRequestTime(live), Record: null)]
            : pending;
    }

    /// <summary>Returns the record of a request that the worker makes itself.</summary>
    /// <param name="observed">Has the current records, from which the name of the new one follows.</param>
    public KafkaOperation Open(string value, AutomaticAction action, KubeObject live, ObservedState observed) =>
        ResourceOperations.Open(
            this,
            new DueOperation(value, action.Action)
            {
                RequestedAt = action.Since,
                Feature = action.Feature,
                AutomaticReason = action.Reason,
            },
            live,
            observed
        );

    /// <summary>An annotation that has the target of an unfinished record is the same request.</summary>
    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed) =>
        ValueIn(live) is { } value && !UnfinishedIn(live, observed).Any()
            ?
            [
                new DueOperation(value, _describe(value)!)
                {
                    RequestedAt = FindRequestTime(live),
                    RequestPath = AnnotationPath,
                },
            ]
            : [];

    /// <summary>A canceled request must lose its annotation first, which would otherwise create another record.</summary>
    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var value = ValueIn(live);
        if (HasBegun(record) || value == record.Spec.Target)
            return null;
        if (record.IsCancelRequested)
            return StopOf(record);
        if (record.Spec.Feature is not null)
            return value is null ? null : OperationResult.Withdrawn($"the annotation {Annotation} has replaced it");
        if (live.Annotation(Annotation) != Handled)
            return StopOf(record);
        // A replacement takes its annotation when it begins, and a rebalance when it is complete.
        return this == Replace ? null : OperationResult.Succeeded;
    }

    /// <summary>Returns whether the annotation belongs to a canceled operation, or to one that has its result.</summary>
    public bool HasLeftover(KubeObject live, ObservedState observed) =>
        live.Annotation(Annotation) == Handled
            ? !UnfinishedIn(live, observed).Any()
            : UnfinishedIn(live, observed).Any(record => IsCanceled(record) && record.Spec.Target == ValueIn(live));

    /// <summary>Returns the result of an operation that a person has canceled, or whose annotation is gone.</summary>
    public OperationResult StopOf(KafkaOperation record)
    {
        var effects = record.IsRunning && this != Replace ? " after its start; what it has changed stays" : "";
        return record.IsCancelRequested
            ? new(OperationPhase.Canceled, $"{record.AuthorOf(KafkaOperation.CancelAnnotation)} canceled it{effects}")
            : OperationResult.Withdrawn($"the request in the annotation {Annotation} was removed{effects}");
    }

    /// <summary>Only its step ends a replacement that may have deleted something.</summary>
    private bool HasBegun(KafkaOperation record) => this == Replace && NodeReplacement.RecordedIn(record) is not null;

    private bool IsCanceled(KafkaOperation record) => record.IsCancelRequested && !HasBegun(record);

    private IEnumerable<KafkaOperation> UnfinishedIn(KubeObject live, ObservedState observed) =>
        RecordsOf(live, observed).Where(record => !record.IsFinished);

    private DateTimeOffset? FindRequestTime(KubeObject live) => FieldOwners.LastWriteTime(live, AnnotationPath);
}
