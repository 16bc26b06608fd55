using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>Finds the nodes whose pod template is outdated, or will be after the planned change.</summary>
internal static class NodeRestarts
{
    /// <summary>
    /// Returns the restarts, or null if no node must restart. Controllers and ZooKeeper servers come before brokers,
    /// unless those must learn of new controllers. Within a role, unready nodes come first.
    /// </summary>
    /// <param name="uid">The uid of the live cluster.</param>
    public static ClusterEffect.RestartNodes? Plan(
        KafkaCluster cluster,
        string uid,
        ImmutableArray<ChildDifference> children,
        ObservedState observed
    )
    {
        var settingsNeedingRestart = SettingPlanning.FindSettingsNeedingRestart(cluster, uid, observed);
        var planned = WithPlannedNodePorts(children, observed);
        var pods = ImmutableArray.CreateBuilder<PodView>();
        var allReasons = new SortedSet<string>(StringComparer.Ordinal);
        var reasonsByPod = ImmutableDictionary.CreateBuilder<string, ImmutableArray<string>>();
        var lackingControllers = ImmutableHashSet.CreateBuilder<string>(StringComparer.Ordinal);
        var early = new HashSet<string>(StringComparer.Ordinal);
        foreach (var role in new ClusterIdentity(cluster, "").Roles)
        {
            var key = role.StatefulSetKey;
            if (observed.Find(key) is not { } live)
                continue;
            var fields = ChangedTemplateFields(children, key);
            var hasAdditions = children.Any(child => child.Desired.Key == key && child.Additions.Any(IsInPodTemplate));
            var resizes = NodeResizes
                .Find(role, children, observed)
                .ToLookup(resize => resize.HasFailed, resize => resize.Pod.Key.Name);
            // A ready node that is being removed needs no new configuration. An unready one may need it in order to be
            // drained.
            ImmutableArray<string> ReasonsOf(PodView pod) =>
                role.IsUndeclared
                    ? pod.RestartFor is { } reason
                        ? [reason]
                        : []
                    :
                    [
                        .. pod.FindRestartReasons(cluster, live, planned),
                        .. FindTopologyReasons(pod, role, observed),
                        .. resizes[true].Where(pod.Name.Equals).Select(_ => "a CPU that it cannot get in place"),
                        .. role.IsBroker
                            ? settingsNeedingRestart[role.IdOffset + pod.Ordinal].Select(name => $"spec.config[{name}]")
                            : [],
                    ];
            bool NeedsNewTemplate(PodView pod) =>
                !resizes[false].Contains(pod.Name) && (fields.Length > 0 || IsOutdated(pod, live, hasAdditions));
            var outdated = PodView
                .Of(live, observed)
                .Where(pod =>
                    (role.DesiredOrdinals.Contains(pod.Ordinal) || pod is { IsReady: false, IsTerminating: false })
                    && (!ReasonsOf(pod).IsEmpty || NeedsNewTemplate(pod))
                )
                .ToList();
            pods.AddRange(outdated.OrderBy(pod => pod.IsReady).ThenBy(pod => pod.Ordinal));
            reasonsByPod.AddRange(outdated.Select(pod => KeyValuePair.Create(pod.Name, ReasonsOf(pod))));
            if (outdated.Exists(NeedsNewTemplate))
                allReasons.UnionWith(fields);
            if (outdated.Count > 0 && !role.IsUndeclared && QuorumBootstrap.NeedsRestart(role, observed))
                lackingControllers.UnionWith(outdated.Select(pod => pod.Name));
            // After the ConfigMap is updated, only the restart request on the pod remains.
            if (outdated.Count > 0 && QuorumBootstrap.MayLackControllers(role, observed))
                early.UnionWith(outdated.Where(pod => pod.RestartFor is not null).Select(pod => pod.Name));
        }

        allReasons.UnionWith(reasonsByPod.Values.SelectMany(reasons => reasons));
        // A broker that knows only one controller would lose the quorum while that controller restarts.
        var isGrowing = QuorumGrowth.AwaitsFirstController(cluster, observed);
        var firstController = new ClusterIdentity(cluster, "").Voters.PodName(0);
        var order = pods.OrderBy(pod => isGrowing && pod.Name == firstController && pod.IsReady)
            .ThenByDescending(pod => lackingControllers.Contains(pod.Name) || early.Contains(pod.Name))
            .Select(pod => pod.Name);
        return pods.Count == 0
            ? null
            : new ClusterEffect.RestartNodes([.. order], [.. allReasons])
            {
                ReasonsByPod = reasonsByPod.ToImmutable(),
                LackingControllers = lackingControllers.ToImmutable(),
            };
    }

    /// <summary>
    /// Returns the values that distinguish a requested restart from the previous one; empty if there is no request.
    /// All pods count, so that the values stay the same while kubectl annotates one pod after another.
    /// </summary>
    public static IEnumerable<string> IdentifyRequest(KafkaCluster cluster, ObservedState observed)
    {
        var pods = ClusterNodes.Of(cluster, observed).Nodes.Select(node => node.Pod).ToList();
        var reasons = pods.Select(pod => pod.RestartFor).OfType<string>().ToList();
        return reasons.Count == 0
            ? []
            : reasons.Union(pods.Select(pod => pod.Uid), StringComparer.Ordinal).Order(StringComparer.Ordinal);
    }

    /// <summary>Names kubectl as the cause of a change that only performs the restarts that users requested.</summary>
    public static Change AttributeToRequests(Change change, KafkaCluster cluster, ObservedState observed)
    {
        if (change is not { Operation: ChangeOperation.Update, Effects: [ClusterEffect.RestartNodes restarts] })
            return change;
        var pods = ClusterNodes.Of(cluster, observed).Nodes.Select(node => node.Pod);
        var records = pods.Where(pod => restarts.Pods.Contains(pod.Name)).Select(pod => pod.RestartRecord).ToList();
        if (records.Exists(record => record is null))
            return change;
        var managers = records.SelectMany(record => (record!.Spec.RequestedBy ?? "").Split(", "));
        var sorted = managers.Except([""], StringComparer.Ordinal).Order(StringComparer.Ordinal);
        return change with { Cause = new Cause.FromKubectl(change.Cause.Commit, [.. sorted]) };
    }

    private static IEnumerable<string> FindTopologyReasons(PodView pod, NodeRoleView role, ObservedState observed)
    {
        if (AwaitsRemovedVolume(pod, role, observed))
            yield return "a removed volume that was never bound";
        if (pod.RestartFor is null && QuorumBootstrap.NeedsRestart(role, observed))
            yield return QuorumBootstrap.RestartReason;
    }

    /// <summary>A node that is replaced gets new PVCs for its removed volumes too. Its next pod omits them.</summary>
    private static bool AwaitsRemovedVolume(PodView pod, NodeRoleView role, ObservedState observed) =>
        pod is { NodeName: null, FailureReason: not null }
        && role.RemovedVolumes.RetiringIds.Intersect(pod.Volumes)
            .Any(id => VolumeClaims.WasNeverBound(observed.Find(role.PvcKey(id, pod.Ordinal))));

    /// <summary>
    /// Returns the state in which the Services have the node ports that the change sets. A broker advertises the port
    /// of its Service, so it must restart for a new one.
    /// </summary>
    private static ObservedState WithPlannedNodePorts(
        ImmutableArray<ChildDifference> children,
        ObservedState observed
    ) =>
        children
            .Where(child => child.Desired.Key.Type == ResourceType.Services && child.Deltas.Any(SetsNodePort))
            .Aggregate(observed, (planned, child) => planned.With(child.Desired));

    private static bool SetsNodePort(FieldDelta delta) =>
        delta.After is not null && delta.Path.EndsWith(".nodePort", StringComparison.Ordinal);

    /// <summary>
    /// Returns whether the pod has an outdated revision. The result is false until the StatefulSet controller has
    /// observed the template, because until then the status names the revision of the previous template.
    /// </summary>
    /// <param name="hasAdditions">
    /// Whether other field managers added to the newest template. That template will be replaced, so the pods that
    /// already use it are the outdated ones.
    /// </param>
    private static bool IsOutdated(PodView pod, KubeObject statefulSet, bool hasAdditions) =>
        statefulSet.IsStatusCurrent && pod.IsCurrent(statefulSet) == hasAdditions;

    internal static ImmutableArray<string> ChangedTemplateFields(
        ImmutableArray<ChildDifference> children,
        ObjectKey statefulSet
    ) =>
        [
            .. children
                .Where(child => child.Desired.Key == statefulSet)
                .SelectMany(child => child.Deltas)
                .Where(IsInPodTemplate)
                .Select(DescribeReason)
                .Distinct(StringComparer.Ordinal),
        ];

    internal static bool IsInPodTemplate(FieldDelta delta) =>
        delta.Path.StartsWith("spec.template.", StringComparison.Ordinal);

    private static string DescribeReason(FieldDelta delta) =>
        delta.Path.Contains(NodeAnnotations.Version, StringComparison.Ordinal)
            ? $"version {delta.Before?.GetString()} → {delta.After?.GetString()}"
        : delta.Path.Contains(NodeAnnotations.ConfigHash, StringComparison.Ordinal) ? "spec.config"
        : delta.Path.Contains(NodeAnnotations.Isolation, StringComparison.Ordinal) ? "the internal principals"
        : delta.Path["spec.template.".Length..];
}
