using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Rules;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>A group of identical pods that a resource specifies, with their path in the resource. Immutable.</summary>
internal sealed record PodGroup(FieldPath Path, ComputeResources? Resources, PodTemplate? Template)
{
    /// <summary>The kinds that have pods.</summary>
    public static ImmutableArray<string> Kinds { get; } =
    [KafkaCluster.KindName, KafkaConnect.KindName, SchemaRegistry.KindName, RestProxy.KindName];

    public static PodGroup[] Of(Resource resource) =>
        resource switch
        {
            KafkaCluster cluster => Array.ConvertAll(NodeGroup.Of(cluster), nodes => new PodGroup(
                nodes.Path,
                nodes.Role.Resources,
                nodes.Role.Template
            )),
            KafkaConnect connect => [Of(connect.Spec)],
            SchemaRegistry registry => [Of(registry.Spec)],
            RestProxy proxy => [Of(proxy.Spec)],
            _ => [],
        };

    private static PodGroup Of(StatelessPods pods) => new(FieldPath.Spec, pods.Resources, pods.Template);
}
