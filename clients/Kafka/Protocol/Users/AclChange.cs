namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>ACLs to add for one user, or to remove. Immutable.</summary>
/// <param name="Name">The user name.</param>
internal sealed record AclChange(string Name, IReadOnlyCollection<LiveAcl> Acls, bool IsRemoval) : IBatchedWrite
{
    /// <summary>
    /// The controller compares each removal with all ACLs of the cluster, and handles no other request meanwhile. This
    /// weight limits a request to 250 removals. Source: <c>deleteAclsForFilter</c> in Kafka's <c>AclControlManager</c>.
    /// </summary>
    private const int RemovalWeight = 16;

    public string Operation => $"{(IsRemoval ? "remove" : "add")} ACLs for user {Name}";

    public int Weight =>
        WriteBatch.Weight(
            IsRemoval ? Acls.Count * RemovalWeight : Acls.Count,
            Acls.SelectMany(acl => new[] { acl.Principal, acl.ResourceName, acl.Host })
        );
}
