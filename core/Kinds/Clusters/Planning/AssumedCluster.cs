using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Describes a cluster for a plan without Kubernetes: as if it had been created from its manifest, so that its upgrade
/// is finalized and its quorum is dynamic. Pure.
/// </summary>
internal static class AssumedCluster
{
    public static KafkaClusterStatus StatusOf(KafkaCluster cluster, string uid)
    {
        var identity = new ClusterIdentity(cluster, uid);
        return new KafkaClusterStatus
        {
            ClusterId = identity.ClusterId ?? uid,
            Version = cluster.Spec.Version,
            MetadataVersion = cluster.VersionOrNewest().MetadataVersion,
            Replicas = cluster.BrokerCount(),
            ReadyBrokers = cluster.BrokerCount(),
            ReadyZookeeper = cluster.Spec.Zookeeper?.Replicas,
            Voters = VoterChange.DesiredVoters(cluster)?.ToList(),
            Quotas = ManagedQuotas.AssumeConfirmed(cluster),
            Listeners =
            [
                .. identity.Listeners.Select(listener => new ListenerStatus
                {
                    Name = listener.Spec.Name,
                    BootstrapServers = $"{identity.BootstrapHost}:{listener.Spec.Port}",
                }),
            ],
            Nodes =
            [
                .. from role in identity.BrokerRoles
                from id in role.NodeIds
                select new NodeStatus
                {
                    Id = id,
                    Pod = identity.PodOf(id),
                    Role = role.HasVote(id - role.IdOffset) ? CombinedNodes.Label : "broker",
                    Rack = cluster.Spec.Rack is null ? null : $"rack-{id}",
                },
            ],
        };
    }

    /// <summary>Returns the broker pods with their advertised addresses, if the manifest determines those.</summary>
    public static IEnumerable<KubeObject> AdvertiseAddresses(KafkaCluster cluster, ObservedState assumed)
    {
        if (HasAssignedAddresses(cluster))
            yield break;
        foreach (var pod in PodView.OfBrokers(cluster, assumed))
        {
            if (AdvertisedAddresses.Of(cluster, pod, assumed) is not { Length: > 0 } addresses)
                continue;
            var json = assumed.Find(new ObjectKey(ResourceType.Pods, cluster.Metadata.Namespace, pod.Name))!.ToNode();
            json["metadata"]!["annotations"]![NodeRuntimeAnnotations.Advertised] = addresses;
            yield return KubeObject.Of(ResourceType.Pods, json);
        }
    }

    /// <inheritdoc cref="KindDefinition.FindLiveFacts"/>
    public static IEnumerable<string> FindLiveFacts(Change change, KafkaCluster previous, KafkaCluster cluster)
    {
        if (
            KafkaVersions.IsOlder(cluster.Spec.Version, previous.Spec.Version)
            || previous.Spec.Upgrade.Finalize != cluster.Spec.Upgrade.Finalize
            || change.Deltas.Any(delta => $"{delta.After}".Contains("finalize=", StringComparison.Ordinal))
        )
            yield return "whether the last upgrade is finalized, as this plan assumes";
        if (cluster.Spec.Upgrade.After.Count > 0 && Has<ClusterEffect.UpgradeVersion>())
            yield return "whether the clusters in spec.upgrade.after are upgraded and healthy";
        if ((previous.Spec.Zookeeper is null) != (cluster.Spec.Zookeeper is null))
            yield return "whether a migration from ZooKeeper is in progress";
        if (Has<ClusterEffect.ChangeVoters>())
            yield return "whether the quorum is dynamic";
        if (
            InternalTopics.AreEditedBy(change.Deltas)
            && InternalTopics
                .GoalsOf(previous)
                .Zip(InternalTopics.GoalsOf(cluster))
                .Any(pair => pair.First != pair.Second)
        )
            yield return "whether Kafka's internal topics need more replicas";
        if (Has<ClusterEffect.ExpandVolumes>() || Edits("].class"))
            yield return "the current size and storage class of the PVCs";
        if (Has<ClusterEffect.EndBrokers>() || Has<ClusterEffect.RetireVolumes>())
            yield return "whether the replicas fit on the remaining brokers and volumes";
        if (HasAssignedAddresses(previous) && Edits("spec.listeners"))
            yield return "whether an external address changes, which restarts its broker";
        foreach (var name in FindRemovedSettings(previous, cluster))
            yield return $"whether the removal of {name} restarts the brokers";

        bool Has<T>() => change.Effects.OfType<T>().Any();

        bool Edits(string field) => change.Deltas.Any(delta => delta.Path.Contains(field, StringComparison.Ordinal));
    }

    /// <summary>See <see cref="SettingPlanning.FindSettingsNeedingRestart"/>.</summary>
    private static IEnumerable<string> FindRemovedSettings(KafkaCluster previous, KafkaCluster cluster) =>
        from definition in DynamicSettings.Of(cluster.VersionOrNewest())
        where definition.Default is null
        where previous.Settings().IsSet(definition.Name) && !cluster.Settings().IsSet(definition.Name)
        select definition.Name;

    /// <summary>Returns whether Kubernetes may choose the host or the port of a listener.</summary>
    private static bool HasAssignedAddresses(KafkaCluster cluster) =>
        new ClusterIdentity(cluster, "").Listeners.Any(listener =>
            listener.Spec.Type is ListenerType.NodePort or ListenerType.LoadBalancer or ListenerType.Route
        );
}
