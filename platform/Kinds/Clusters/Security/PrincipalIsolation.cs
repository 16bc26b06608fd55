using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using static GitOpsKafka.Platform.Kinds.Clusters.Security.IsolationPhase;

namespace GitOpsKafka.Platform.Kinds.Clusters.Security;

/// <summary>
/// Derives the <see cref="IsolationPhase"/> of a cluster. Its ConfigMaps have the current phase, and the configuration
/// hashes of its pods show whether all nodes run that phase. Brokers forward requests to the controllers with the
/// sender's principal, so no node may be more than one phase ahead of another. See decision 0063. Pure.
/// </summary>
internal static class PrincipalIsolation
{
    public const string Remedy =
        "set spec.isolateInternalPrincipals to true, and add the listener when the cluster is Ready again";

    /// <summary>Returns the phase to render. A cluster without nodes is isolated from the start.</summary>
    public static IsolationPhase DesiredPhase(KafkaCluster cluster, ObservedState observed)
    {
        // Principals have no meaning without an authorizer.
        if (cluster.Spec.Authorization is null || Reported(cluster, observed) == Isolated)
            return Isolated;
        // The status keeps an edited or deleted ConfigMap from undoing a phase.
        var current = new[] { Configured(cluster, observed), Reported(cluster, observed) }.Max() ?? Isolated;
        if (current == Isolated || !HasNodes(cluster, observed))
            return Isolated;
        if (current == Shared && cluster.Spec.IsolateInternalPrincipals != true)
            return Shared;
        return HasOtherNodes(cluster, current, observed) ? current : current + 1;
    }

    /// <summary>
    /// Returns the phase for the status, which never decreases. It is <see cref="Isolated"/> only once all nodes run that
    /// phase, and null if no phase is known.
    /// </summary>
    /// <param name="live">The live cluster.</param>
    public static IsolationPhase? FindReached(KafkaCluster live, ObservedState observed)
    {
        var reported = Reported(live, observed);
        if (reported == Isolated)
            return Isolated;
        if (Configured(live, observed) is { } configured and not Isolated)
            return reported > configured ? reported : configured;
        return HasNodes(live, observed) && !HasOtherNodes(ClusterLayout.AddPoolsTo(live, observed), Isolated, observed)
            ? Isolated
            : reported;
    }

    /// <summary>Returns whether a shared name may be a super user on any node.</summary>
    /// <param name="cluster">The desired cluster with its layout.</param>
    public static bool IsUnfinished(KafkaCluster cluster, KafkaCluster previous, ObservedState observed) =>
        cluster.Layout.Isolation != Isolated
        || (
            cluster.Spec.Authorization is not null
            && previous.Spec.Authorization is not null
            && HasNodes(previous, observed)
            && FindReached(previous, observed) != Isolated
        );

    /// <summary>
    /// Returns whether a node may not have restarted since the upgrade to 0.3.0, which changed every configuration hash.
    /// </summary>
    /// <param name="cluster">The cluster with its layout.</param>
    public static bool MayHaveNodesOfEarlierRelease(KafkaCluster cluster, ObservedState observed) =>
        Reported(cluster, observed) != Isolated
        && HasNodes(cluster, observed)
        && HasOtherNodes(cluster, cluster.Layout.Isolation, observed);

    public static IEnumerable<string> OAuthListenersOf(KafkaCluster cluster) =>
        from listener in cluster.Spec.Listeners
        where listener?.Authentication?.Type == ListenerAuthenticationType.OAuth
        select listener.Name;

    private static IsolationPhase? Reported(KafkaCluster cluster, ObservedState observed) =>
        cluster.FindLiveStatusIn(observed)?.InternalPrincipals;

    /// <summary>Returns the highest phase of the live files; null if none has an authorizer.</summary>
    private static IsolationPhase? Configured(KafkaCluster cluster, ObservedState observed) =>
        NodeObjectsOf(cluster, ResourceType.ConfigMaps, observed)
            .Max(live => Principals.PhaseOf(live.At("data")?.Text(ConfigMapRenderer.PropertiesFile) ?? ""));

    private static bool HasNodes(KafkaCluster cluster, ObservedState observed) => LiveHashes(cluster, observed).Any();

    /// <summary>Returns whether a pod or a pod template differs from the configuration of the cluster in a phase.</summary>
    private static bool HasOtherNodes(KafkaCluster cluster, IsolationPhase phase, ObservedState observed)
    {
        var identity = new ClusterIdentity(cluster with { Layout = cluster.Layout with { Isolation = phase } }, "")
        {
            InterBrokerProtocol = cluster.FindLiveStatusIn(observed)?.MetadataVersion,
        };
        var rendered = identity.Roles.Select(StatefulSetRenderer.ConfigHash);
        return LiveHashes(cluster, observed).Except(rendered, StringComparer.Ordinal).Any();
    }

    private static IEnumerable<string> LiveHashes(KafkaCluster cluster, ObservedState observed)
    {
        var templates = NodeObjectsOf(cluster, ResourceType.StatefulSets, observed)
            .Select(live => live.At("spec", "template", "metadata", "annotations")?.Text(NodeAnnotations.ConfigHash));
        var pods = NodeObjectsOf(cluster, ResourceType.Pods, observed)
            .Select(pod => pod.Annotation(NodeAnnotations.ConfigHash));
        return templates.Concat(pods).OfType<string>();
    }

    private static IEnumerable<KubeObject> NodeObjectsOf(
        KafkaCluster cluster,
        ResourceType type,
        ObservedState observed
    ) =>
        from live in observed.Objects.ContainsKey(type) ? observed.InNamespace(type, cluster.Metadata.Namespace) : []
        where live.Label(MetadataKeys.Cluster) == cluster.Metadata.Name
        where live.Label(MetadataKeys.Role) is "broker" or "controller" or Quorums.CombinedNodes.Label
        select live;
}
