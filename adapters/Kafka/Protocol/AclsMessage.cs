using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// DescribeAcls, versions 2 and 3, which returns ACLs by user and which any broker serves. Confluent's client is not
/// used, because it supports neither transactional ids nor delegation tokens. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_DescribeAcls.
/// </summary>
internal static class AclsMessage
{
    private const string Operation = "describe ACLs";
    private const ApiKey Key = ApiKey.DescribeAcls;

    private static readonly ApiRange Versions = new(Key, 2, 3);

    /// <param name="user">The user name; null for all users.</param>
    public static BrokerRequest<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> Create(string? user) =>
        new(
            Operation,
            Versions,
            version => Write(version, user),
            static (_, response) => Read(response, users: null).ByUser
        );

    /// <summary>Requests all ACLs, including those that no manifest can specify.</summary>
    public static BrokerRequest<AclsResponse> All { get; } =
        new(Operation, Versions, static version => Write(version, user: null), static (_, bytes) => Read(bytes, null));

    /// <summary>
    /// Requests all ACLs, because a request has only one filter, and returns those of the given users.
    /// </summary>
    public static BrokerRequest<AclsResponse> ForUsers(IReadOnlySet<string> users) =>
        new(Operation, Versions, static version => Write(version, user: null), (_, response) => Read(response, users));

    private static byte[] Write(short version, string? user) =>
        new RequestWriter(Key, version)
            .Byte(AclFields.Any)
            .Text(null)
            .Byte(AclFields.Any)
            .Text(user is null ? null : AclFields.Principal(user))
            .Text(null)
            .Byte(AclFields.Any)
            .Byte(AclFields.Any)
            .NoTags()
            .ToArray();

    /// <param name="users">The users to return; null for all.</param>
    private static AclsResponse Read(ReadOnlySpan<byte> bytes, IReadOnlySet<string>? users)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var (error, message) = (response.ReadInt16(), response.ReadString());
        // A cluster without an authorizer has no ACLs.
        if ((ErrorCode)error == ErrorCode.SecurityDisabled)
            return new AclsResponse(ImmutableDictionary<string, ImmutableHashSet<AclBinding>>.Empty, TotalCount: 0);
        KafkaErrors.ThrowIfError(Operation, error, message);
        var bindings = new List<(string User, AclBinding Acl)>();
        var unknown = new List<UnknownAcl>();
        var totalCount = 0;
        for (var resources = response.ReadArrayLength(); resources > 0; resources--)
            totalCount += ReadResource(ref response, users, bindings, unknown);
        var byUser = bindings
            .GroupBy(entry => entry.User, StringComparer.Ordinal)
            .ToImmutableDictionary(
                user => user.Key,
                user => user.Select(entry => entry.Acl).ToImmutableHashSet(),
                StringComparer.Ordinal
            );
        return new AclsResponse(byUser, totalCount) { Unknown = [.. unknown] };
    }

    /// <returns>The number of ACLs on the resource, including those of other users.</returns>
    private static int ReadResource(
        ref ResponseReader response,
        IReadOnlySet<string>? users,
        List<(string User, AclBinding Acl)> bindings,
        List<UnknownAcl> unknown
    )
    {
        var (type, name, pattern) = (response.ReadByte(), response.ReadString(), response.ReadByte());
        var count = response.ReadArrayLength();
        for (var index = 0; index < count; index++)
        {
            var user = AclFields.UserOf(response.ReadString());
            var (host, operation, permission) = (response.ReadString(), response.ReadByte(), response.ReadByte());
            response.SkipTaggedFields();
            if (user is null || users?.Contains(user) == false)
                continue;
            if (AclFields.ToBinding(type, name, pattern, host, operation, permission) is { } acl)
                bindings.Add((user, acl));
            else
                unknown.Add(new UnknownAcl(user, type, name ?? "", pattern, operation));
        }

        response.SkipTaggedFields();
        return count;
    }
}
