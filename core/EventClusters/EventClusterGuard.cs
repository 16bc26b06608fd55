using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.EventClusters;

/// <summary>
/// Blocks the manifests that would disconnect the processes from the event topic, expose the topic, or let events be
/// deleted. These checks are not rules, because the same resources are ordinary if the event topic is external. Pure.
/// </summary>
internal static class EventClusterGuard
{
    /// <param name="defaults">The default manifest of the same resource.</param>
    /// <param name="topicName">The name of the event topic in Kafka.</param>
    public static BlockReason? Check(DesiredResource desired, DesiredResource defaults, string topicName)
    {
        List<string> unmet = desired.Value switch
        {
            KafkaCluster cluster => [.. CheckCluster(cluster.Spec)],
            KafkaTopic topic => [.. CheckTopic(topic, desired.Manifest, topicName)],
            KafkaUser user => [.. CheckUser(user), .. CheckAcls(user, (KafkaUser)defaults.Value)],
            _ => [],
        };
        if (!DeletionProtection.IsEnabled(desired.Manifest))
            unmet.Add("spec.deletionProtection to true");
        if (unmet.Count == 0)
            return null;
        return new BlockReason(
            "EventClusterRequirement",
            $"the event topic of GitOpsKafka depends on this resource; set {string.Join(", and ", unmet)}"
        );
    }

    private static IEnumerable<string> CheckCluster(KafkaClusterSpec spec)
    {
        if (!spec.Listeners.Any(IsEventListener))
            yield return $"spec.listeners to include the internal listener {EventCluster.ListenerName} on port "
                + $"{EventCluster.ListenerPort} with TLS and mtls authentication";
        if (spec.Authorization is null)
            yield return "spec.authorization.type to simple";
        if (spec.Brokers.Storage is not { ReclaimPolicy: ReclaimPolicy.Retain })
            yield return "spec.brokers.storage to volumes with the reclaimPolicy Retain";
        if (spec.BrokerPools?.Any(pool => pool.Storage is not { ReclaimPolicy: ReclaimPolicy.Retain }) == true)
            yield return "the storage of each broker pool to volumes with the reclaimPolicy Retain";
    }

    private static bool IsEventListener(Listener listener) =>
        listener
            is {
                Name: EventCluster.ListenerName,
                Port: EventCluster.ListenerPort,
                Type: ListenerType.Internal,
                Tls: true,
                Authentication.Type: ListenerAuthenticationType.Mtls,
            };

    private static IEnumerable<string> CheckTopic(KafkaTopic topic, KubeObject manifest, string topicName)
    {
        foreach (var requirement in CheckClusterRef(topic.Spec.ClusterRef, topic))
            yield return requirement;
        if (topic.TopicName != topicName)
            yield return $"spec.topicName to {topicName}";
        foreach (
            var (key, value) in new[]
            {
                ("cleanup.policy", "delete"),
                ("retention.ms", "-1"),
                ("retention.bytes", "-1"),
            }
        )
        {
            if (manifest.At("spec", "config", key)?.ToString() != value)
                yield return $"spec.config[{key}] to {value}";
        }
    }

    private static IEnumerable<string> CheckUser(KafkaUser user)
    {
        foreach (var requirement in CheckClusterRef(user.Spec.ClusterRef, user))
            yield return requirement;
        if (user.Spec.Authentication?.Type != ListenerAuthenticationType.Mtls)
            yield return "spec.authentication.type to mtls";
        // A revocation could lock out a process that has not loaded the new certificate, and nothing could then be fixed.
        if (user.Spec.Authentication?.Rotation is not null)
            yield return "spec.authentication to have no rotation";
        if (user.Spec.Secret.Name is { } secret && secret != user.Metadata.Name)
            yield return $"spec.secret.name to {user.Metadata.Name}";
    }

    private static IEnumerable<string> CheckClusterRef(ClusterRef reference, Resource owner)
    {
        if (reference.Kind is not (null or KafkaCluster.KindName))
            yield return $"spec.clusterRef.kind to {KafkaCluster.KindName}";
        if (reference.Name != EventCluster.Name)
            yield return $"spec.clusterRef.name to {EventCluster.Name}";
        if (reference.Namespace is { } other && other != owner.Metadata.Namespace)
            yield return $"spec.clusterRef.namespace to {owner.Metadata.Namespace}";
    }

    /// <summary>Checks the ACLs of the processes. They do not depend on the ACLs of the reader.</summary>
    private static IEnumerable<string> CheckAcls(KafkaUser user, KafkaUser defaults)
    {
        if (user.Metadata.Name != EventCluster.Name)
            yield break;
        var missing = AclBinding.Of(defaults).Except(AclBinding.Of(user)).ToList();
        if (missing.Count > 0)
            yield return $"spec.acls to include the default ACLs ({string.Join(", ", missing)})";
        if (user.Spec.Acls.Any(acl => acl.Permission == AclPermission.Deny))
            yield return "spec.acls to contain no deny ACL";
    }
}
