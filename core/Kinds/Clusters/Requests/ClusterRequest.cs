using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Requests;

/// <summary>
/// The one-time operations on the nodes of a cluster. The planner turns their records into changes. The worker's
/// automation creates a record itself, and a user creates one with an annotation. See decision 0079.
/// </summary>
public static class ClusterRequest
{
    private const string ReplaceAnnotation = MetadataKeys.Prefix + "replace";

    public static ClusterRequest<BalanceRequest> Rebalance { get; } =
        new("rebalance")
        {
            Annotation = MetadataKeys.Rebalance,
            ParseTarget = BalanceRequest.Parse,
            Describe = ScalingText.DescribeStep,
        };

    /// <summary>The state is a <see cref="NodeReplacement"/>.</summary>
    public static ClusterRequest<ReplacementRequest> Replace { get; } =
        new("replacement")
        {
            Annotation = ReplaceAnnotation,
            ParseTarget = text => NumberList.ParseOne(text) is { } id ? new ReplacementRequest { NodeId = id } : null,
            Describe = request => $"replace node {request.NodeId}",
        };

    /// <summary>Several of them can run at once.</summary>
    public static ClusterRequest<GrowthRequest> Grow { get; } = new("volume-growth");

    public static ClusterRequest<RemountRequest> Remount { get; } = new("remount");

    public static ImmutableArray<OperationType> All { get; } = [Rebalance, Replace, Grow, Remount];
}

/// <summary>The type of one <see cref="ClusterRequest"/>. Its target is its parameters as text. Immutable.</summary>
public sealed class ClusterRequest<TParameters> : OperationType<TParameters>
    where TParameters : class
{
    internal ClusterRequest(string type)
        : base(type)
    {
        IsCancelable = true;
        IsRemembered = true;
    }

    /// <summary>The annotation with which a user makes the request. Empty if only the worker makes it.</summary>
    public string Annotation { get; internal init; } = "";

    /// <summary>Reads the value of the annotation without its suffix, or returns null if it is invalid.</summary>
    internal Func<string, TParameters?> ParseTarget { get; init; } = _ => null;

    /// <summary>Describes the request of the annotation in an imperative phrase.</summary>
    internal Func<TParameters, string> Describe { get; init; } = _ => "";

    /// <summary>Reads a value of the annotation, such as <c>all</c> or <c>drain=3:ticket-17</c>.</summary>
    /// <returns>Null if the value is invalid.</returns>
    public TParameters? Parse(string value) => ParseTarget(value.Split(':')[0]);

    /// <summary>
    /// Returns the request in the annotation, whose whole value is the ID; null if it has no valid one.
    /// </summary>
    public OperationRequest? FindAnnotated(KubeObject live)
    {
        if (live.Annotation(Annotation) is not { } value || Parse(value) is not { } parameters)
            return null;
        var cluster = ResourceKinds.ResourceOf(live.Key);
        return new OperationRequest(this, cluster, cluster, $"{parameters}", value)
        {
            Description = Describe(parameters),
            // The cluster ID can be lost with the status, and the UID does not survive a restore.
            Server = $"{cluster}",
            ResourceUid = live.Uid,
            Parameters = parameters,
            Path = $"metadata.annotations[{Annotation}]",
        };
    }

    /// <summary>
    /// A cancellation ends the request, so that <see cref="Conclude"/> also stops a running operation.
    /// </summary>
    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed) =>
        FindAnnotated(resource) is { } request
        && request.FindRecord(observed) is not { IsFinished: false, IsCancelRequested: true }
            ? [request]
            : [];

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        // Only its step ends a replacement that may have deleted something.
        if (NodeReplacement.RecordedIn(record) is not null)
            return null;

        var effects = record.IsRunning ? " after its start; what it has changed stays" : "";
        if (record.IsCancelRequested)
            return new(
                OperationPhase.Canceled,
                $"{record.AuthorOf(KafkaOperation.CancelAnnotation)} canceled it{effects}"
            );
        if (record.Spec.Feature is null)
            return OperationResult.Withdrawn(
                $"the request in the annotation {Annotation} was removed or replaced{effects}"
            );

        // An automatic action has no input, so its step ends it. It only yields to a user's request, which it could
        // undo.
        return FindAnnotated(live)?.FindRecord(observed) is { IsFinished: false }
            ? OperationResult.Withdrawn($"the annotation {Annotation} has replaced it{effects}")
            : null;
    }
}
