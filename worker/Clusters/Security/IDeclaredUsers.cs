namespace GitOpsKafka.Worker.Clusters.Security;

/// <summary>What a security change must know about the users of a cluster. Implementations are thread-safe.</summary>
internal interface IDeclaredUsers
{
    /// <summary>Returns a user whose change is in progress, or null.</summary>
    ResourceKey? FindChanging(ResourceKey cluster);

    /// <summary>Returns the ACLs of the resource that manages a user name.</summary>
    IEnumerable<AclBinding> AclsOf(ResourceKey cluster, string userName);
}
