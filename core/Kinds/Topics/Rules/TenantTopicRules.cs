using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>TN-06, and the checks of TN-02 and TN-03 for topics: a tenant's prefixes and its partition limit.</summary>
internal static class TenantTopicRules
{
    private static readonly ResourceIndex<KafkaTopic> ByNamespace = new(topic => topic.Metadata.Namespace);

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "TN-06",
                Severity.Deny,
                "The topics of a tenant fit its maxPartitions",
                "The tenant could add no partitions. Outside a commit, a limit below the usage only causes a warning.",
                CheckTotals
            )
            .For(kind => kind is IMultiTenantKind),
    ];

    public static IEnumerable<Finding> CheckName(KafkaTopic topic, TenantGrant grant)
    {
        if (!TenantGrant.Covers(grant.Tenant.TopicPrefixes, topic.TopicName))
            yield return Finding.Invalid(
                TopicNameRules.NamePath(topic),
                Print.Value(topic.TopicName),
                TenantGrant.Requirement(grant.Tenant.TopicPrefixes, "topicPrefixes")
            );
    }

    /// <summary>
    /// Checks a topic that is created or gets more partitions. Other topics can still be changed while the tenant is
    /// above its limit. The message omits the usage, so that an unchanged topic keeps the same violation.
    /// </summary>
    public static IEnumerable<Finding> CheckPartitions(KafkaTopic topic, TenantGrant grant, IRelatedResources related)
    {
        if (grant.Tenant.MaxPartitions is not { } limit)
            yield break;
        var key = ResourceKey.TryOf(KafkaTopic.KindName, topic.Metadata.Namespace, topic.Metadata.Name);
        var existing = key is null ? null : (related.Find(key) as KafkaTopic)?.Status?.Partitions;
        var path = FieldPath.Spec.Field("partitions");
        if (topic.Spec.Partitions is not { } partitions)
        {
            if (existing is null)
                yield return Finding.Required(path, "must be set, because the cluster limits this tenant's partitions");
            yield break;
        }

        if (partitions <= existing)
            yield break;
        // A resource that is renamed or moved declares the same topic as its predecessor.
        var others = TopicsOf(grant, related)
            .Where(other => other.TopicName != topic.TopicName)
            .Where(other =>
                other.Metadata.Name != topic.Metadata.Name || other.Metadata.Namespace != topic.Metadata.Namespace
            );
        if (others.Sum(PartitionsOf) + partitions > limit)
            yield return Finding.Invalid(
                path,
                partitions,
                $"exceeds the limit of {Print.Count(limit, "partition")} for all topics of this tenant; "
                    + "use fewer partitions, delete a topic, or ask the cluster's owner to raise maxPartitions"
            );
    }

    private static IEnumerable<Finding> CheckTotals(Resource cluster, RuleInput input)
    {
        foreach (var (path, tenant) in TenantRules.TenantsOf(cluster))
        {
            if (tenant.MaxPartitions is not { } limit)
                continue;
            var total = TopicsOf(new TenantGrant(cluster, tenant), input.Related).Sum(PartitionsOf);
            if (total <= limit)
                continue;
            var finding = Finding.Invalid(
                path.Field("maxPartitions"),
                limit,
                "is less than the partitions of the tenant's topics; raise it, or use fewer partitions"
            );
            yield return input.IsFromGit ? finding : finding.AsWarning();
        }
    }

    /// <summary>This runs for each topic of a tenant that grows, so it compares references instead of keys.</summary>
    public static IEnumerable<KafkaTopic> TopicsOf(TenantGrant grant, IRelatedResources related)
    {
        var (cluster, kind) = (grant.Cluster.Metadata, grant.Cluster.GetType().Name);
        var defaultKind = TopicKind.Instance.Parent!.Kind;
        return (grant.Tenant.Namespaces ?? [])
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .SelectMany(@namespace => related.FindByIndex(ByNamespace, cluster.Namespace, @namespace))
            .Where(topic =>
                topic.Spec.ClusterRef.Name == cluster.Name
                && (topic.Spec.ClusterRef.Kind ?? defaultKind) == kind
                && !topic.IsYielding()
            );
    }

    public static long PartitionsOf(KafkaTopic topic) =>
        Math.Max(topic.Spec.Partitions ?? 0, topic.Status?.Partitions ?? 0);
}
