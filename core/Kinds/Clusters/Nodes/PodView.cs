using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>The pod of a node, with the properties that planning and rolling restarts use. Immutable.</summary>
/// <param name="Revision">The StatefulSet revision that the pod was created from.</param>
/// <param name="Version">
/// The <c>spec.version</c> that the pod was created with. The image may contain another release.
/// </param>
public sealed record PodView(
    string Name,
    string Uid,
    int Ordinal,
    bool IsReady,
    bool IsTerminating,
    string Revision,
    string? Version,
    string? ConfigHash
)
{
    /// <summary>The node ID that the start script computes.</summary>
    public int NodeId => IdOffset + Ordinal;

    private int IdOffset { get; init; }

    /// <summary>The IDs of the persistent data volumes that the pod has.</summary>
    public ImmutableSortedSet<int> Volumes { get; private init; } = [];

    /// <summary>Whether Kafka has ended in this pod before.</summary>
    public bool HasCrashed { get; private init; }

    /// <summary>Null if the node has started since its last crash, or if its volumes did not explain that crash.</summary>
    public VolumeReport? VolumeReport { get; private init; }

    /// <inheritdoc cref="PrincipalIsolation.Parse"/>
    internal IsolationPhase? Isolation { get; private init; }

    /// <summary>The time to shut down in a restart by the worker; null if a user has set the pod's own time.</summary>
    public long? RestartGraceSeconds { get; private init; }

    /// <summary>The image of the Kafka container.</summary>
    public string? Image { get; init; }

    /// <summary>The Kubernetes node that the pod runs on; null until the pod is scheduled.</summary>
    public string? NodeName { get; private init; }

    /// <summary>The cluster-internal address of the Kubernetes node.</summary>
    public string? HostAddress { get; private init; }

    /// <inheritdoc cref="NodeRuntimeAnnotations.Rack"/>
    public string? Rack { get; init; }

    /// <inheritdoc cref="NodeRuntimeAnnotations.Advertised"/>
    public string? Advertised { get; private init; }

    /// <summary>
    /// Whether the node has read <see cref="Advertised"/>. A pod gets it before its first external listener.
    /// </summary>
    internal bool UsesAdvertised { get; private init; }

    /// <summary>Whether the node reads <see cref="Rack"/>. A pod from before the cluster had racks does not.</summary>
    internal bool UsesRack { get; private init; }

    /// <summary>The reason of the worker's mark on the pod, or of <see cref="RestartRecord"/>; null for neither.</summary>
    public string? RestartFor { get; init; }

    /// <summary>The record of a user's request for a restart. Null if the worker's mark restarts the pod anyway.</summary>
    public KafkaOperation? RestartRecord { get; private init; }

    /// <summary>
    /// The one-line reason why the node is down; null if it is running or starting. See <see cref="KafkaPodState"/>.
    /// </summary>
    public string? FailureReason { get; init; }

    /// <inheritdoc cref="KafkaPodState.IsStarting"/>
    public bool IsStarting { get; private init; }

    /// <inheritdoc cref="PodProblems.IsMachineNotReady"/>
    public bool IsMachineNotReady { get; init; }

    /// <inheritdoc cref="PodProblems.IsVolumeStranded"/>
    public bool IsVolumeStranded { get; private init; }

    /// <summary>
    /// Whether the node is down because of its machine, which may never return. No restart or change of the spec can
    /// repair that, so other work must not wait for the node unless it needs its data or its vote.
    /// </summary>
    public bool IsMachineLost => IsMachineNotReady || IsVolumeStranded || LacksMachine;

    /// <summary>Whether self-healing has drained the broker, and no machine has room for its pod.</summary>
    internal bool LacksMachine { get; init; }

    /// <summary>Whether the node is down for a cause that does not end by itself.</summary>
    public bool IsFailing => IsMachineNotReady || FailureReason is not null;

    /// <inheritdoc cref="KafkaPodState.HasNeverRun"/>
    public bool HasNeverRun { get; init; }

    /// <summary>
    /// Whether Kafka is down or has never started. Replacing such a pod does not reduce availability, and may fix it.
    /// </summary>
    public bool IsDownOrNeverStarted => FailureReason is not null || HasNeverRun;

    /// <summary>The time at which the pod became ready or stopped being ready; null if it is not reported.</summary>
    public DateTimeOffset? ReadyTransitionTime { get; init; }

    /// <summary>
    /// Returns the pods of a StatefulSet, sorted by ordinal. They include the detached pods, and the terminating ones
    /// that a recreated StatefulSet cannot adopt.
    /// </summary>
    public static IEnumerable<PodView> Of(KubeObject statefulSet, ObservedState observed) =>
        observed
            .InNamespace(ResourceType.Pods, statefulSet.Key.Namespace)
            .Where(pod => IsNamedAfter(statefulSet.Key.Name, pod))
            .Where(pod =>
                pod.IsOwnedBy(statefulSet.Uid)
                || DetachedPods.IsDetached(pod, statefulSet)
                || (pod.IsTerminating && DetachedPods.ControllerOf(pod) is null)
            )
            .Select(pod => OfPod(pod, observed))
            .OrderBy(pod => pod.Ordinal);

    /// <summary>Returns the pods of all pools of brokers, including the pools that are being removed.</summary>
    internal static IEnumerable<PodView> OfBrokers(KafkaCluster cluster, ObservedState observed) =>
        ClusterNodes.Of(cluster, observed).Nodes.Where(node => node.IsBroker).Select(node => node.Pod);

    /// <summary>Returns the pods that are named after the role, regardless of their owner.</summary>
    internal static IEnumerable<PodView> FindByRole(NodeRoleView role, ObservedState observed) =>
        from pod in observed.InNamespace(ResourceType.Pods, role.Identity.Namespace)
        where pod.Label(MetadataKeys.Cluster) == role.Identity.Name && IsNamedAfter(role.Name, pod)
        select OfPod(pod, observed);

    /// <summary>
    /// Returns whether the pod was created from the newest template that the StatefulSet controller has observed.
    /// </summary>
    public bool IsCurrent(KubeObject statefulSet) =>
        Revision == statefulSet.Status.UpdateRevision || StatefulSetPods.IsSubstituteRevision(Revision, statefulSet);

    /// <summary>
    /// Returns the parts of the cluster's spec that the node does not run with yet, and any other reasons to restart
    /// it.
    /// </summary>
    /// <param name="statefulSet">The StatefulSet with the newest template.</param>
    internal IEnumerable<string> FindRestartReasons(
        KafkaCluster cluster,
        KubeObject statefulSet,
        ObservedState observed
    )
    {
        if (Version is not null && Version != cluster.Spec.Version)
            yield return $"version {Version} → {cluster.Spec.Version}";
        var claimed = StatefulSetPods
            .TemplatesOf(statefulSet)
            .Select(StatefulSetPods.VolumeIdOf)
            .OfType<int>()
            .ToList();
        var retiring = RemovedVolumes.RecordedIn(statefulSet).RetiringIds.ToList();
        if (!Volumes.IsEmpty && !Volumes.Except(retiring).SetEquals(claimed.Except(retiring)))
            yield return "a change of its volumes";
        else if (
            ConfigHash is not null
            && statefulSet.At("spec", "template", "metadata", "annotations", NodeAnnotations.ConfigHash) is { } hash
            && !hash.ValueEquals(ConfigHash)
        )
            yield return "spec.config";
        if (
            Advertised is not null
            && AdvertisedAddresses.Of(cluster, this, observed) is { } addresses
            && addresses != Advertised
        )
            yield return $"external address {Advertised} → {addresses}";
        if (RestartFor is not null)
            yield return RestartFor;
    }

    /// <summary>
    /// Returns whether the pod is named like a pod of the StatefulSet. Labels are not enough, because any pod can have
    /// the labels of a node.
    /// </summary>
    private static bool IsNamedAfter(string statefulSet, KubeObject pod) =>
        pod.Key.Name.StartsWith($"{statefulSet}-", StringComparison.Ordinal)
        && int.TryParse(
            pod.Key.Name.AsSpan(statefulSet.Length + 1),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out _
        );

    private static JsonElement KafkaContainerOf(KubeObject pod) =>
        pod.At("spec", "containers")
            .Items()
            .FirstOrDefault(container => container.Text("name") == ReservedPodNames.Container);

    private static int IdOffsetOf(KubeObject pod) => NumberList.ParseOne(VariableOf(pod, "NODE_ID_OFFSET")) ?? 0;

    internal static string? VariableOf(KubeObject pod, string name) =>
        KafkaContainerOf(pod).At("env").Items().FirstOrDefault(variable => variable.Text("name") == name).Text("value");

    private static PodView OfPod(KubeObject pod, ObservedState observed)
    {
        var view = (PodView)(pod.Parsed ??= Read(pod));
        if (view.RestartFor is null && PodRestartOperation.Instance.FindPending(pod.Uid, observed) is { } record)
            view = view with { RestartFor = record.Spec.Request, RestartRecord = record };
        if (view.NodeName is not null)
            return view;
        var cluster = new ObjectKey(ResourceKinds.Clusters, pod.Key.Namespace, pod.Label(MetadataKeys.Cluster) ?? "");
        return view with { IsVolumeStranded = PodProblems.IsVolumeStranded(pod, observed.FindIfObserved(cluster)) };
    }

    private static PodView Read(KubeObject pod) =>
        new(
            pod.Key.Name,
            pod.Uid,
            int.Parse(
                pod.Key.Name.AsSpan(pod.Key.Name.LastIndexOf('-') + 1),
                NumberStyles.None,
                CultureInfo.InvariantCulture
            ),
            pod.IsConditionTrue("Ready"),
            pod.IsTerminating,
            pod.Label(StatefulSetMembers.RevisionLabel) ?? "",
            pod.Annotation(NodeAnnotations.Version),
            pod.Annotation(NodeAnnotations.ConfigHash)
        )
        {
            Image = KafkaContainerOf(pod).Text("image"),
            RestartGraceSeconds =
                pod.At("spec", "terminationGracePeriodSeconds")?.GetInt64() == PodRenderer.TerminationGraceSeconds
                    ? PodRenderer.RestartGraceSeconds
                    : null,
            IdOffset = IdOffsetOf(pod),
            Isolation = PrincipalIsolation.Parse(pod.Annotation(NodeAnnotations.Isolation)),
            HasCrashed = KafkaPodState.LastTerminationOf(pod) is not null,
            VolumeReport =
                pod.IsConditionTrue("Ready") || KafkaPodState.HasStarted(pod)
                    ? null
                    : VolumeReport.Of(KafkaPodState.LastTerminationOf(pod)),
            Volumes =
            [
                .. pod.At("spec", "volumes")
                    .Items()
                    .Select(volume => NodeRoleView.VolumeIdOf(volume.Text("name")))
                    .OfType<int>(),
            ],
            NodeName = pod.At("spec", "nodeName")?.GetString(),
            HostAddress = pod.Status.HostIp,
            Rack = pod.Annotation(NodeRuntimeAnnotations.Rack),
            Advertised = pod.Annotation(NodeRuntimeAnnotations.Advertised),
            UsesRack =
                VariableOf(pod, "FACTS")?.Contains(NodeRuntimeAnnotations.RackFile, StringComparison.Ordinal) == true,
            UsesAdvertised =
                VariableOf(pod, "FACTS")?.Contains(NodeRuntimeAnnotations.AdvertisedFile, StringComparison.Ordinal)
                == true,
            RestartFor = PodRestartOperation.FindWorkerReason(pod),
            FailureReason = KafkaPodState.FailureReasonOf(pod),
            IsStarting = KafkaPodState.IsStarting(pod),
            IsMachineNotReady = PodProblems.IsMachineNotReady(pod),
            HasNeverRun = KafkaPodState.HasNeverRun(pod),
            ReadyTransitionTime = pod.ConditionSince("Ready"),
        };
}
