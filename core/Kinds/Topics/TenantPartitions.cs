using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>
/// Compares a tenant's <c>maxPartitions</c> with what Kafka has. The rules count only resources, and a topic can stay
/// in Kafka after its resource was deleted. Pure.
/// </summary>
public static class TenantPartitions
{
    /// <summary>Returns whether the grant for the namespace of a topic limits its partitions.</summary>
    public static bool AreLimited(KafkaTopic topic, Resource cluster) =>
        TenantGrant.Find(topic, cluster)?.Tenant.MaxPartitions is not null;

    /// <summary>Returns why a topic must not be created or get more partitions, or null if it may.</summary>
    /// <param name="inKafka">All topics of the cluster, by name.</param>
    /// <param name="related">The live topics of all namespaces.</param>
    public static BlockReason? Check(
        KafkaTopic topic,
        Resource cluster,
        IReadOnlyDictionary<string, TopicView> inKafka,
        IRelatedResources related
    )
    {
        if (
            TenantGrant.Find(topic, cluster) is not { Tenant.MaxPartitions: { } limit } grant
            || topic.Spec.Partitions is not { } partitions
            || partitions <= inKafka.GetValueOrDefault(topic.TopicName)?.Partitions.Length
        )
            return null;

        var existing =
            from entry in inKafka
            where TenantGrant.Covers(grant.Tenant.TopicPrefixes, entry.Key) && !IsManagedByOwner(entry.Key)
            select (Name: entry.Key, Partitions: (long)entry.Value.Partitions.Length);
        var declared = TenantTopicRules
            .TopicsOf(grant, related)
            .Select(other => (Name: other.TopicName, Partitions: TenantTopicRules.PartitionsOf(other)));
        var others = existing
            .Concat(declared)
            .Where(other => other.Name != topic.TopicName)
            .GroupBy(other => other.Name, other => other.Partitions, StringComparer.Ordinal)
            .Sum(counts => counts.Max());
        if (others + partitions <= limit)
            return null;
        return new BlockReason(
            TenantAccess.NotGranted,
            $"spec.partitions: {partitions} exceeds the limit of {Print.Count(limit, "partition")}, because the other "
                + $"topics with this tenant's prefixes have {others}, including those without a KafkaTopic; "
                + "use fewer partitions, delete a topic in Kafka, or ask the cluster's owner to raise maxPartitions"
        );

        bool IsManagedByOwner(string name) =>
            related
                .TopicsCollidingWith(topic.ClusterKey, name)
                .Any(other => other.TopicName == name && !TenantAccess.IsTenantResource(other));
    }
}
