using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Lets an autoscaler or <c>kubectl scale</c> set the number of brokers or pods on the live resource, if the manifest
/// omits that number. Pure.
/// </summary>
public static class Autoscaling
{
    private static readonly FieldDelta BrokerReplicasField = new("spec.brokers.replicas", null, null);

    private static readonly FieldDelta PodReplicasField = new("spec.replicas", null, null);

    /// <param name="live">The live resource; null if it does not exist.</param>
    /// <returns>The desired resource, with the number of brokers or pods that another field manager has set.</returns>
    public static DesiredResource AdoptLiveReplicas(DesiredResource desired, KubeObject? live) =>
        desired is { IsUnmanaged: true } || live is null
            ? desired
            : desired.Value switch
            {
                KafkaCluster cluster
                    when IsExternallyScalable(desired.Manifest, cluster)
                        && ExternalReplicas(live, live.At("spec", "brokers", "replicas"), BrokerReplicasField)
                            is { } brokers => desired with
                {
                    Value = cluster with
                    {
                        Spec = cluster.Spec with { Brokers = cluster.Spec.Brokers with { Replicas = brokers } },
                    },
                    IsScaledExternally = true,
                },
                SchemaRegistry registry when ExternalPodCount(desired, live) is { } pods => desired with
                {
                    Value = registry with { Spec = registry.Spec with { Replicas = pods } },
                    IsScaledExternally = true,
                },
                KafkaConnect connect when ExternalPodCount(desired, live) is { } pods => desired with
                {
                    Value = connect with { Spec = connect.Spec with { Replicas = pods } },
                    IsScaledExternally = true,
                },
                RestProxy proxy when ExternalPodCount(desired, live) is { } pods => desired with
                {
                    Value = proxy with { Spec = proxy.Spec with { Replicas = pods } },
                    IsScaledExternally = true,
                },
                _ => desired,
            };

    /// <summary>Returns the path of the resource's replica count.</summary>
    internal static string ReplicasPathOf(Resource resource) =>
        (resource is KafkaCluster ? BrokerReplicasField : PodReplicasField).Path;

    private static int? ExternalPodCount(DesiredResource desired, KubeObject live) =>
        desired.Manifest.At("spec", "replicas") is null
            ? ExternalReplicas(live, live.At("spec", "replicas"), PodReplicasField)
            : null;

    /// <summary>
    /// Returns the replica count if another field manager owns it, and otherwise null. A count that only GitOpsKafka
    /// owns comes from an older manifest, and the API server removes it at the next apply.
    /// </summary>
    private static int? ExternalReplicas(KubeObject live, JsonElement? liveValue, FieldDelta field) =>
        liveValue is { ValueKind: JsonValueKind.Number } number
        && number.TryGetInt32(out var replicas)
        && !FieldOwners.Of(live, [field]).IsEmpty
            ? replicas
            : null;

    /// <summary>
    /// Returns whether the manifest omits the broker count and the brokers can be scaled. Brokers that are also voters
    /// cannot be added or removed.
    /// </summary>
    private static bool IsExternallyScalable(KubeObject manifest, KafkaCluster cluster) =>
        (cluster.Spec.Controllers is not null || cluster.Spec.Zookeeper is not null)
        && manifest.At("spec", "brokers", "replicas") is null;
}
