using System.ComponentModel;
using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// Restarts the pod that a user has annotated, as a part of a rolling restart. The ID is the value of the annotation.
/// The worker marks pods with the same annotation, but those restarts only converge and have no record.
/// </summary>
public sealed class PodRestartOperation : OperationType<PodRestartParameters>
{
    private const string AnnotationPath = $"metadata.annotations[{NodeAnnotations.RestartReason}]";

    /// <summary>Each view of a pod looks up its record.</summary>
    private static readonly ConditionalWeakTable<
        ImmutableDictionary<ObjectKey, KubeObject>,
        ILookup<string, KafkaOperation>
    > ByPodUid = [];

    private PodRestartOperation()
        : base("pod-restart") => IsCancelable = true;

    public static PodRestartOperation Instance { get; } = new();

    /// <summary>
    /// Returns the reason with which the worker has marked a pod, or null if a user has set the value. The API server
    /// records no owner for a patch of a pod whose <c>managedFields</c> were cleared, so any value is then a mark.
    /// </summary>
    public static string? FindWorkerReason(KubeObject pod) =>
        pod.Annotation(NodeAnnotations.RestartReason) is { } reason
        && (FieldOwners.IsKeyAutomated(pod, AnnotationPath) || !ManagedFields.Of(pod).Any())
            ? reason
            : null;

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed)
    {
        if (!HasNodes(observed) || !ReadableClusters.Contains(resource))
            return [];
        return from node in ClusterNodes.Of(ReadableClusters.Read(resource), observed).Nodes
            let pod = FindPod(resource, node.Pod.Name, observed)!
            let id = FindId(pod)
            where id is not null && !pod.IsTerminating
            select RequestOfState(resource, pod.Key.Name, $"restart {pod.Key.Name} because of {id}") with
            {
                Id = id,
                // A recreated cluster that adopts the pod does not observe the records of its predecessor.
                Server = $"{resource.Uid}/{pod.Uid}",
                Parameters = new PodRestartParameters { PodUid = pod.Uid },
                Path = AnnotationPath,
                Holder = pod,
            };
    }

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (!HasNodes(observed))
            return null;
        if (record is { IsWaiting: true, IsCancelRequested: true })
            return OperationResult.Stopped(record, "it was canceled");
        if (FindPod(live, record.Spec.Target, observed) is not { } pod || pod.Uid != ParametersOf(record).PodUid)
            return OperationResult.Succeeded;

        // A mark of the worker replaces the value, and restarts the pod too. A pod is no node while its StatefulSet is
        // recreated, and then still has the request.
        var isPending =
            record.IsRunning
            || pod.IsTerminating
            || FindWorkerReason(pod) is not null
            || FindId(pod) == record.Spec.Request;
        return isPending ? null : OperationResult.Withdrawn("the annotation of the pod was removed or edited");
    }

    /// <summary>The message omits the step, so that each step of a rolling restart does not write the records of all pods.</summary>
    public override (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live)
    {
        if (!record.IsWaiting)
            return null;
        if (Suspension.FindOwn(live) is { } suspension)
            return (Suspension.BlockCode, $"waiting for {suspension.WaitingFor}; {suspension.Message}");
        if (ReportedBlock.Of(live)?.Reason is { Code: Suspension.BlockCode } block)
            return (block.Code, block.Explanation);
        return ("Progressing", $"waiting for its turn; the status of {record.Resource} reports the rolling restart");
    }

    /// <summary>Returns the observed record for which a pod must restart, or null.</summary>
    internal KafkaOperation? FindPending(string podUid, ObservedState observed) =>
        observed.Objects.TryGetValue(ResourceType.KafkaOperations, out var records)
            ? ByPodUid.GetValue(records, IndexPending)[podUid].FirstOrDefault()
            : null;

    private static bool HasNodes(ObservedState observed) =>
        observed.Objects.ContainsKey(ResourceType.Pods) && observed.Objects.ContainsKey(ResourceType.StatefulSets);

    private static KubeObject? FindPod(KubeObject cluster, string name, ObservedState observed) =>
        observed.Find(new ObjectKey(ResourceType.Pods, cluster.Key.Namespace, name));

    /// <summary>An empty ID would be a state, which a cancellation does not end.</summary>
    private static string? FindId(KubeObject pod) =>
        pod.Annotation(NodeAnnotations.RestartReason) switch
        {
            _ when FindWorkerReason(pod) is not null => null,
            "" => "a request without a reason",
            var value => value,
        };

    private ILookup<string, KafkaOperation> IndexPending(ImmutableDictionary<ObjectKey, KubeObject> records) =>
        records
            .Values.Where(live => live.At("spec")?.Text("type") == Name)
            .Select(KafkaOperation.Read)
            .OfType<KafkaOperation>()
            .Where(record => record is { IsRunning: true } or { IsWaiting: true, IsCancelRequested: false })
            .Where(record => record.Spec.Parameters is not null)
            .OrderByDescending(record => record.IsRunning)
            .ThenBy(record => record.Key)
            .ToLookup(record => ParametersOf(record).PodUid, StringComparer.Ordinal);
}

/// <summary>The parameters of a <see cref="PodRestartOperation"/>. Immutable.</summary>
public sealed record PodRestartParameters
{
    [Description("The UID of the pod. The operation has succeeded when that pod no longer exists.")]
    public string PodUid { get; init; } = "";
}
