using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>GEN-07, GEN-08 and KT-24: which resources may be deleted.</summary>
internal static class DeletionRules
{
    /// <summary>
    /// The annotation that, when set to <c>"true"</c>, allows a resource to be deleted while other resources reference
    /// it.
    /// </summary>
    public const string CascadeAnnotation = MetadataKeys.Prefix + "cascade";

    private const string DisableProtectionFirst = "set it to false before deleting";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Delete<Resource>(
                "GEN-07",
                Severity.Deny,
                "A resource with deletionProtection cannot be deleted",
                "Deleting a resource also deletes what it manages, such as a cluster's records or a user's ACLs.",
                CheckProtection
            )
            .For(
                KafkaCluster.KindName,
                KafkaUser.KindName,
                KafkaConnect.KindName,
                KafkaConnector.KindName,
                SchemaRegistry.KindName,
                Schema.KindName,
                RestProxy.KindName
            )
            .InPolicy(ProtectionConstraint(DisableProtectionFirst)),
        Rule.Delete<Resource>(
                "GEN-08",
                Severity.Deny,
                "A resource that other resources reference cannot be deleted",
                "The dependent resources would wait indefinitely, and deleting a cluster would also delete its topics.",
                CheckNotReferenced
            )
            .For(KafkaCluster.KindName, KafkaUser.KindName, KafkaConnect.KindName, SchemaRegistry.KindName),
        Rule.Delete<KafkaTopic>(
                "KT-24",
                Severity.Deny,
                "A topic with deletionProtection cannot be deleted",
                "Kafka cannot restore the records of a deleted topic.",
                CheckProtection
            )
            .InPolicy(
                ProtectionConstraint("topic \"%s\" is protected; set deletionProtection: false first") with
                {
                    Value = "has(self.spec.topicName) ? self.spec.topicName : self.metadata.name",
                }
            ),
    ];

    private static FieldPath ProtectionPath => FieldPath.Spec.Field("deletionProtection");

    private static CelConstraint ProtectionConstraint(string detail) =>
        new(
            "spec.deletionProtection",
            "!has(self.spec.deletionProtection) || !self.spec.deletionProtection",
            FieldErrorType.Forbidden,
            detail
        );

    private static IEnumerable<Finding> CheckProtection(Resource resource, RuleInput input)
    {
        var isProtected = resource switch
        {
            KafkaCluster cluster => cluster.Spec.DeletionProtection,
            KafkaUser user => user.Spec.DeletionProtection,
            KafkaConnect connect => connect.Spec.DeletionProtection,
            KafkaConnector connector => connector.Spec.DeletionProtection,
            SchemaRegistry registry => registry.Spec.DeletionProtection,
            Schema schema => schema.Spec.DeletionProtection,
            RestProxy proxy => proxy.Spec.DeletionProtection,
            _ => false,
        };
        if (isProtected)
            yield return Finding.Forbidden(ProtectionPath, DisableProtectionFirst);
    }

    private static IEnumerable<Finding> CheckProtection(KafkaTopic topic, RuleInput input)
    {
        if (topic.Spec.DeletionProtection)
            yield return Finding.Forbidden(
                ProtectionPath,
                $"topic {Print.Value(topic.TopicName)} is protected; set deletionProtection: false first"
            );
    }

    private static IEnumerable<Finding> CheckNotReferenced(Resource resource, RuleInput input)
    {
        if (resource.Metadata.Annotations.GetValueOrDefault(CascadeAnnotation) == "true")
            yield break;
        var dependents = ResourceReference
            .FindDependents(resource, input.Related)
            .CountBy(dependent => dependent.GetType().Name)
            .ToArray();
        if (dependents.Length == 0)
            yield break;
        var counts = string.Join(" and ", dependents.Select(kind => Print.Count(kind.Value, kind.Key)));
        yield return Finding.Forbidden(
            FieldPath.Name,
            $"{counts} still {(dependents is [{ Value: 1 }] ? "references" : "reference")} this "
                + $"{(resource is KafkaCluster ? "cluster" : resource.GetType().Name)}; "
                + $"delete them first or set annotation {CascadeAnnotation}: \"true\""
        );
    }
}
