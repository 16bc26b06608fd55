namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>Adds the members of this module to the generic types, and reads the identities of a cluster.</summary>
public static class ExternalClusterExtensions
{
    /// <summary>A CEL condition that is true if a topic or user references an external cluster.</summary>
    internal const string IsReferencedExpression =
        $"has(self.spec.clusterRef.kind) && self.spec.clusterRef.kind == '{ExternalKafkaCluster.KindName}'";

    extension(ResourceKinds)
    {
        /// <summary>The resource type of ExternalKafkaCluster.</summary>
        public static ResourceType ExternalClusters => ExternalClusterKind.Instance.Type;
    }

    /// <summary>Returns the live cluster, or null if it does not exist, is unreadable or was not observed.</summary>
    public static ExternalKafkaCluster? FindExternalCluster(this ObservedState observed, ResourceKey key) =>
        observed.ReadIfObserved(key) as ExternalKafkaCluster;

    /// <summary>Returns the ID that the cluster must report, or null before the first connection.</summary>
    public static string? PinnedId(this ExternalKafkaCluster cluster) =>
        cluster.Spec.ClusterId ?? cluster.Status?.ClusterId;

    /// <summary>Returns whether a new ACL must not hide a resource from GitOpsKafka.</summary>
    public static bool ChecksLockout(this ExternalKafkaCluster cluster) =>
        cluster.Spec.LockoutCheck ?? cluster.Status?.LockoutCheck ?? false;

    /// <summary>Returns the user names that GitOpsKafka may have on the cluster. May be empty.</summary>
    public static IEnumerable<string> OwnUsers(this ExternalKafkaCluster cluster) =>
        (cluster.Status?.Principals ?? [])
            .Prepend(cluster.Spec.Principal)
            .OfType<string>()
            .Select(KafkaPrincipal.NameOf)
            .Distinct(StringComparer.Ordinal);

    /// <summary>
    /// Returns whether the ACLs of a user may apply to GitOpsKafka, which includes the wildcard principal. Case is
    /// ignored, because the mapping rules of a broker can change it.
    /// </summary>
    public static bool IsOwnUser(this ExternalKafkaCluster cluster, string user) =>
        user == AclBinding.Wildcard || cluster.OwnUsers().Contains(user, StringComparer.OrdinalIgnoreCase);
}
