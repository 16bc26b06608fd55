using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Rules;

namespace GitOpsKafka.Core.Kinds.Karapace.Registries.Rules;

/// <summary>
/// SR-02, SR-03, SR-05, SR-11 and TN-10: validates the topic, the replica count and the exposure of a SchemaRegistry.
/// </summary>
internal static class RegistryRules
{
    private const int MinBrokersForRedundancy = 3;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.ForbidChange<SchemaRegistry>(
            "SR-02",
            "The schemas topic is immutable",
            "Existing records carry schema ids that are defined only in the old topic.",
            (old, registry) => old.Spec.Topic != registry.Spec.Topic,
            new CelConstraint(
                "spec.topic",
                "self.spec.topic == oldSelf.spec.topic",
                FieldErrorType.Forbidden,
                "is immutable, because the existing schema IDs would be lost"
            )
        ),
        Rule.State<SchemaRegistry>(
            "SR-02",
            Severity.Deny,
            "No two registries share a topic",
            "The two registries would assign the same ids to different schemas.",
            CheckTopicIsUnique
        ),
        Rule.State<SchemaRegistry>(
            "SR-03",
            Severity.Deny,
            "The schemas topic has one partition and cleanup.policy=compact",
            "With more partitions, the registry would read schemas out of order. "
                + "With the delete policy, schemas would expire.",
            CheckTopicConfig
        ),
        Rule.State<SchemaRegistry>(
                "SR-05",
                Severity.Warn,
                "A registry for three or more brokers has at least two replicas",
                "While the only pod restarts, clients that need to look up or register a schema fail.",
                CheckRedundancy
            )
            .ConcerningRestarts(),
        Rule.Forbid<SchemaRegistry>(
            "SR-11",
            "An exposed registry with authentication uses TLS",
            "Without TLS, passwords cross external networks in clear text.",
            registry => registry.Spec is { Authentication: not null, Expose: not null, Tls: null },
            new CelConstraint(
                "spec.authentication",
                "self.spec.?authentication.?type.orValue('none') == 'none' || "
                    + "!has(self.spec.expose) || has(self.spec.tls)",
                FieldErrorType.Forbidden,
                "basic authentication on an exposed registry requires TLS; set spec.tls or remove spec.expose"
            )
        ),
        TenantIsolationRules.ProtectState<SchemaRegistry>(
            "TN-10",
            "The tenant could read, replace or delete the schemas of all teams.",
            registry => registry.Spec.ClusterRef.Name,
            registry => [registry.Spec.Topic],
            registry => KarapaceIdentity.Of(registry)!.Name
        ),
    ];

    private static FieldPath TopicPath => FieldPath.Spec.Field("topic");

    private static IEnumerable<Finding> CheckTopicIsUnique(SchemaRegistry registry, RuleInput input) =>
        input
            .Related.ActiveSiblings(registry)
            .Where(other =>
                (other.Spec.ClusterRef.Name, other.Spec.Topic) == (registry.Spec.ClusterRef.Name, registry.Spec.Topic)
            )
            .Select(other =>
                Finding.Duplicate(
                    TopicPath,
                    Print.Value(registry.Spec.Topic),
                    $"used by SchemaRegistry {other.Metadata.Namespace}/{other.Metadata.Name}"
                )
            );

    private static IEnumerable<Finding> CheckTopicConfig(SchemaRegistry registry, RuleInput input)
    {
        var cluster = input.Related.FindSiblingCluster(registry, registry.Spec.ClusterRef.Name);
        var name = Print.Value(registry.Spec.Topic);
        foreach (
            var topic in input
                .Related.ActiveTopicsOf(registry.TryClusterKey(registry.Spec.ClusterRef.Name))
                .Where(topic => topic.TopicName == registry.Spec.Topic)
        )
        {
            if (TopicSize.Partitions(topic, input) is { Value: not 1 } partitions)
                yield return Finding.Invalid(TopicPath, name, $"must have 1 partition, not {partitions}");
            if (!CleanupPolicy.IncludesCompact(topic, cluster) || CleanupPolicy.IncludesDelete(topic, cluster))
                yield return Finding.Invalid(TopicPath, name, "must have cleanup.policy=compact");
        }
    }

    private static IEnumerable<Finding> CheckRedundancy(SchemaRegistry registry, RuleInput input)
    {
        if (
            registry.Spec.Replicas < 2
            && input.Related.FindSiblingCluster(registry, registry.Spec.ClusterRef.Name)?.BrokerCount()
                is >= MinBrokersForRedundancy
                    and { } brokers
        )
            yield return Finding.Remark(
                FieldPath.Spec.Field("replicas"),
                $"the registry has {Print.Count(registry.Spec.Replicas, "replica")} for {brokers} brokers; "
                    + "use at least 2, so that clients can look up schemas during a restart"
            );
    }
}
