using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Requests;

/// <summary>
/// An operation that an annotation on the live KafkaCluster requests once. A user or the worker's automation sets the
/// annotation, the planner turns it into a change, and the worker removes it. Immutable. See decision 0074.
/// </summary>
public sealed class ClusterRequest : OperationType
{
    /// <summary>
    /// The value that precedes the removal of a request that was not completed. A completed one gets the empty value.
    /// </summary>
    public const string Canceled = "canceled";

    private const string RebalanceReason = MetadataKeys.Prefix + "rebalance-reason";
    private const string ReplaceRequest = MetadataKeys.Prefix + "replace";
    private const string ReplaceReason = MetadataKeys.Prefix + "replace-reason";
    private const string GrowRequest = MetadataKeys.Prefix + "grow";
    private const string GrowReason = MetadataKeys.Prefix + "grow-reason";
    private const string RemountRequest = MetadataKeys.Prefix + "remount";
    private const string RemountReason = MetadataKeys.Prefix + "remount-reason";

    private readonly Func<string, string?> _describe;

    /// <param name="describe">Describes the operation for a value, or returns null if the value requests none.</param>
    private ClusterRequest(string type, Func<string, string?> describe)
        : base(type) => _describe = describe;

    public static ClusterRequest Rebalance { get; } =
        new("rebalance", value => BalanceRequest.Parse(value) is { } moves ? ScalingText.DescribeStep(moves) : null)
        {
            Annotation = MetadataKeys.Rebalance,
            ReasonAnnotation = RebalanceReason,
        };

    /// <summary>The value is the ID of the node.</summary>
    public static ClusterRequest Replace { get; } =
        new("replacement", value => NumberList.ParseOne(value) is { } id ? $"replace node {id}" : null)
        {
            Annotation = ReplaceRequest,
            ReasonAnnotation = ReplaceReason,
        };

    /// <summary>The value is a <see cref="Growth.GrowthRequest"/>.</summary>
    public static ClusterRequest Grow { get; } =
        new("volume-growth", value => $"grow the PVCs {value}")
        {
            Annotation = GrowRequest,
            ReasonAnnotation = GrowReason,
        };

    /// <summary>The value is the name and the UID of a pod. Only self-healing makes this request.</summary>
    public static ClusterRequest Remount { get; } =
        new("remount", _ => null) { Annotation = RemountRequest, ReasonAnnotation = RemountReason };

    public static ImmutableArray<ClusterRequest> All { get; } = [Rebalance, Replace, Grow, Remount];

    public required string Annotation { get; init; }

    /// <summary>The annotation with the <see cref="AutomaticRequest"/>.</summary>
    public required string ReasonAnnotation { get; init; }

    public string Path => PathOf(Annotation);

    public override bool IsCancelable => true;

    /// <summary>Returns whether the value of an annotation is a request, and not one that is being removed.</summary>
    public static bool IsRequest([NotNullWhen(true)] string? value) => value is not (null or "" or Canceled);

    /// <returns>Null if nothing is requested.</returns>
    public string? ValueIn(KubeObject? live) =>
        live?.Annotation(Annotation) is var value && IsRequest(value) ? value : null;

    /// <summary>Like <see cref="ValueIn"/>, but a replacement that has begun outlasts its annotation.</summary>
    public string? PendingIn(KubeObject live) => FindBegun(live) is { } begun ? $"{begun.NodeId}" : ValueIn(live);

    /// <returns>Null if nothing is requested, or if a user has set the current value.</returns>
    public AutomaticRequest? FindAutomatic(KubeObject? live) =>
        AnnotationJson.TryRead<AutomaticRequest>(live?.Annotation(ReasonAnnotation))
            is { Value: not null, Action: not null } request
        && request.Value == ValueIn(live)
            ? request
            : null;

    /// <summary>Returns whether the cluster still has the request of a record, and not a later one.</summary>
    public bool IsPending(KubeObject live, RequestState state) =>
        ValueIn(live) == state.Value
        && FindAutomatic(live)?.Action == state.Action
        && (state.Occurrence is null || state.Occurrence == OccurrenceIn(live) || FindBegun(live) is not null);

    /// <summary>Returns the target of the record for a value. An extended request for growth stays one operation.</summary>
    public string TargetOf(string value) => this == Grow ? "volumes" : value;

    /// <summary>Returns a value that distinguishes a repeated request from the first one.</summary>
    public string OccurrenceIn(KubeObject live) =>
        FindAutomatic(live) is null ? FieldOwners.LastWriteTime(live, Path) : live.Annotation(ReasonAnnotation)!;

    /// <summary>
    /// Returns the annotations that remain of an ended request. One that a user has emptied is omitted, because
    /// the user's tool may apply it again.
    /// </summary>
    /// <param name="ended">The state of that request; null if it has no record.</param>
    public ImmutableArray<string> FindLeftovers(KubeObject live, RequestState? ended)
    {
        var hasOther = ValueIn(live) is not null && (ended is null || !IsPending(live, ended));
        if (hasOther && (ended is null || FindAutomatic(live) is not null))
            return [];
        List<string> names = hasOther ? [ReasonAnnotation] : [Annotation, ReasonAnnotation];
        if (this == Replace)
            names.Add(NodeReplacement.Annotation);
        return [.. names.Where(IsRemovable)];

        bool IsRemovable(string name) =>
            live.Annotation(name) is { } value
            && (IsRequest(value) || FieldOwners.Of(live, [new FieldDelta(PathOf(name), null, null)]).IsEmpty);
    }

    /// <summary>Returns the state with which an operation must end now, or null if it continues.</summary>
    public RequestState? FindEnd(KafkaOperation record, KubeObject live)
    {
        var state = RequestState.Of(record);
        if (state.Result is not null)
            return state;
        if (FindRequest(live) is not { State: RequestState current } due || due.Target != record.Spec.Target)
            return state with { Result = StopOf(record) };
        return record.IsCancelRequested && !due.HasStarted ? current with { Result = StopOf(record) } : null;
    }

    /// <summary>Returns the result of an operation that a person has canceled, or whose request is gone.</summary>
    public OperationResult StopOf(KafkaOperation record)
    {
        var effects = record.IsRunning && this != Replace ? " after its start; what it has changed stays" : "";
        return record.IsCancelRequested
            ? new(OperationPhase.Canceled, $"{record.AuthorOf(KafkaOperation.CancelAnnotation)} canceled it{effects}")
            : OperationResult.Withdrawn($"the request in the annotation {Annotation} was removed{effects}");
    }

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        var requested = FindRequest(live);
        if (
            FindUnfinished(live, observed) is { } record
            && (RequestState.Of(record).Result is not null || (record.IsRunning && requested?.HasStarted == true))
        )
            return [new DueOperation(record.Spec.Target, record.Spec.Description)];
        return requested is null ? [] : [requested];
    }

    /// <summary>The annotations must be removed first, so <see cref="FindEnd"/> gives the result.</summary>
    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed) => null;

    private static string PathOf(string annotation) => $"metadata.annotations[{annotation}]";

    /// <summary>Only its step ends such a replacement, whatever happens to the request.</summary>
    private NodeReplacement? FindBegun(KubeObject live) => this == Replace ? NodeReplacement.RecordedIn(live) : null;

    private DueOperation? FindRequest(KubeObject live)
    {
        if (PendingIn(live) is not { } value)
            return null;
        var action = value == ValueIn(live) ? FindAutomatic(live)?.Action : null;
        if ((action?.Action ?? _describe(value)) is not { } description)
            return null;
        return new DueOperation(TargetOf(value), description)
        {
            HasStarted = FindBegun(live) is not null,
            State = new RequestState(value, action),
            RequestPath = Path,
            AutomaticReason = action?.Reason,
        };
    }

    internal Cause CauseOf(ResourceDifference difference) =>
        FindAutomatic(difference.Live) is { } automatic
            ? new Cause.FromKubectl(difference.Commit, [MetadataKeys.WorkerManager])
            {
                Reason = automatic.Action.Reason,
            }
            : difference.KubectlCause(Path);
}
