namespace GitOpsKafka.Queries.Topics;

/// <summary>Whether a principal may perform one operation on a topic, and from which addresses. Immutable.</summary>
/// <param name="Hosts">The client addresses that <paramref name="Scope"/> refers to; otherwise empty.</param>
public sealed record TopicPermission(PermissionScope Scope, ImmutableArray<string> Hosts)
{
    public static TopicPermission Allowed { get; } = new(PermissionScope.Allowed, []);
}

public enum PermissionScope
{
    /// <summary>No ACL allows the operation.</summary>
    None,

    /// <summary>A deny ACL applies, and the operation is allowed from no address.</summary>
    Denied,
    Allowed,
    OnlyFromHosts,
    ExceptFromHosts,
}
