using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>Creates the requests for ACLs in the platform's terms, which are user names and bindings. Pure.</summary>
internal static class UserAcls
{
    /// <summary>Requests all ACLs, including those that no manifest can specify.</summary>
    public static BrokerRequest<AclsResponse> All { get; } =
        AclsMessage.Verbatim.Map(acls => GroupByUser(acls, users: null));

    /// <param name="user">The user name; null for all users.</param>
    public static BrokerRequest<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> Create(string? user) =>
        AclsMessage
            .Describe(user is null ? null : KafkaPrincipal.Of(user))
            .Map(acls => GroupByUser(acls, users: null).ByUser);

    /// <summary>
    /// Requests all ACLs, because a request has only one filter, and returns those of the given users.
    /// </summary>
    public static BrokerRequest<AclsResponse> ForUsers(IReadOnlySet<string> users) =>
        AclsMessage.Verbatim.Map(acls => GroupByUser(acls, users));

    public static AclChange Change(string user, IEnumerable<AclBinding> acls, bool isRemoval) =>
        new(user, [.. acls.Select(acl => AclFields.Encode(user, acl))], isRemoval);

    /// <param name="users">The users to return; null for all.</param>
    private static AclsResponse GroupByUser(List<LiveAcl>? acls, IReadOnlySet<string>? users)
    {
        var bindings = new List<(string User, AclBinding Acl)>();
        var unknown = new List<UnknownAcl>();
        foreach (var acl in acls ?? [])
        {
            var user = KafkaPrincipal.NameOf(acl.Principal);
            if (users?.Contains(user) == false)
                continue;
            if (AclFields.Decode(acl) is { } binding)
                bindings.Add((user, binding));
            else
                unknown.Add(new UnknownAcl(user, acl.ResourceType, acl.ResourceName, acl.PatternType, acl.Operation));
        }

        var byUser = bindings
            .GroupBy(entry => entry.User, StringComparer.Ordinal)
            .ToImmutableDictionary(
                user => user.Key,
                user => user.Select(entry => entry.Acl).ToImmutableHashSet(),
                StringComparer.Ordinal
            );
        return new AclsResponse(byUser, acls?.Count ?? 0) { Unknown = [.. unknown] };
    }
}
