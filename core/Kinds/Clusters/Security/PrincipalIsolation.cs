using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>
/// Derives the <see cref="IsolationPhase"/> of a cluster from its pods and pod templates. Brokers forward requests to
/// the controllers with the sender's principal, so no node may be more than one phase ahead of another. See decision
/// 0063. Pure.
/// </summary>
internal static class PrincipalIsolation
{
    public const string Remedy =
        "set spec.isolateInternalPrincipals to true, and add the listener when the cluster is Ready again";

    /// <summary>Returns the phase to render. A cluster without nodes is isolated from the start.</summary>
    public static IsolationPhase DesiredPhase(KafkaCluster cluster, ObservedState observed)
    {
        // Principals have no meaning without an authorizer.
        if (cluster.Spec.Authorization is null || LivePhases(cluster, observed) is not { Count: > 0 } live)
            return IsolationPhase.Isolated;
        if (live.Max() is not { } current)
            return WasCreatedIsolated(cluster, observed) ? IsolationPhase.Isolated : IsolationPhase.Shared;
        if (live.Exists(phase => phase != current))
            return current;
        if (current != IsolationPhase.Shared)
            return IsolationPhase.Isolated;
        return cluster.Spec.IsolateInternalPrincipals == true ? IsolationPhase.Isolating : IsolationPhase.Shared;
    }

    /// <summary>Returns the phase of a cluster in which a shared name is still a super user, and otherwise null.</summary>
    /// <param name="cluster">The cluster with its layout.</param>
    public static IsolationPhase? FindUnfinishedPhase(KafkaCluster cluster, ObservedState observed)
    {
        if (cluster.Layout.Isolation != IsolationPhase.Isolated)
            return cluster.Layout.Isolation;
        return
            cluster.Spec.Authorization is not null && LivePhases(cluster, observed).Contains(IsolationPhase.Isolating)
            ? IsolationPhase.Isolating
            : null;
    }

    public static IEnumerable<string> OAuthListenersOf(KafkaCluster cluster) =>
        from listener in cluster.Spec.Listeners
        where listener?.Authentication?.Type == ListenerAuthenticationType.OAuth
        select listener.Name;

    /// <summary>Returns the phase of a pod or a pod template; null if it is from a release before 0.3.0.</summary>
    public static IsolationPhase? Parse(string? annotation) =>
        Enum.TryParse<IsolationPhase>(annotation, out var phase) ? phase : null;

    private static List<IsolationPhase?> LivePhases(KafkaCluster cluster, ObservedState observed)
    {
        var templates = NodeObjectsOf(cluster, ResourceType.StatefulSets, observed)
            .Select(live => live.At("spec", "template", "metadata", "annotations")?.Text(NodeAnnotations.Isolation));
        var pods = NodeObjectsOf(cluster, ResourceType.Pods, observed)
            .Select(pod => pod.Annotation(NodeAnnotations.Isolation));
        return [.. templates.Concat(pods).Select(Parse)];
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

    /// <summary>The live file decides, because the change that is being planned may edit the field.</summary>
    private static bool WasCreatedIsolated(KafkaCluster cluster, ObservedState observed)
    {
        var configMap = observed.Objects.ContainsKey(ResourceType.ConfigMaps)
            ? SettingFiles.BrokerConfigMap(cluster, observed)
            : null;
        return configMap?.At("data")?.Text(ConfigMapRenderer.PropertiesFile) is { } properties
            ? properties.Contains($"/{Principals.IsolatedNode}/", StringComparison.Ordinal)
            : cluster.Spec.IsolateInternalPrincipals == true;
    }
}
