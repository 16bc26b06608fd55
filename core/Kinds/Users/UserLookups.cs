using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Looks up the cluster of a user among the related resources.</summary>
internal static class UserLookups
{
    /// <summary>Returns the cluster of the user, or null if it is unknown or is not a KafkaCluster.</summary>
    public static KafkaCluster? ClusterOf(this IRelatedResources related, KafkaUser user) =>
        related.FindParent<KafkaCluster>(user);
}
