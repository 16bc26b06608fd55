using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Kafka.Protocol;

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

    /// <summary>Requests all ACLs with Kafka's codes. The response is null if the cluster has no authorizer.</summary>
    public static BrokerRequest<List<LiveAcl>?> Verbatim { get; } = Describe(user: null);

    /// <summary>Requests all ACLs, including those that no manifest can specify.</summary>
    public static BrokerRequest<AclsResponse> All { get; } = Verbatim.Map(acls => GroupByUser(acls, users: null));

    /// <param name="user">The user name; null for all users.</param>
    public static BrokerRequest<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> Create(string? user) =>
        Describe(user).Map(acls => GroupByUser(acls, users: null).ByUser);

    /// <summary>
    /// Requests all ACLs, because a request has only one filter, and returns those of the given users.
    /// </summary>
    public static BrokerRequest<AclsResponse> ForUsers(IReadOnlySet<string> users) =>
        Verbatim.Map(acls => GroupByUser(acls, users));

    private static BrokerRequest<List<LiveAcl>?> Describe(string? user) =>
        new(Operation, Versions, version => Write(version, user), static (_, bytes) => Read(bytes));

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

    private static List<LiveAcl>? Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var error = response.ReadInt16();
        if ((ErrorCode)error == ErrorCode.SecurityDisabled)
            return null;
        // Kafka reports this code for the exception of an authorizer that stores no ACLs, such as Keycloak's.
        if ((ErrorCode)error == ErrorCode.Unknown)
            throw new ServerApiException(
                isRejection: true,
                $"{Operation}: the authorizer cannot list ACLs; see the broker's log"
            );
        KafkaErrors.ThrowIfError(Operation, error, response.ReadString());
        var acls = new List<LiveAcl>();
        for (var resources = response.ReadArrayLength(); resources > 0; resources--)
        {
            var type = response.ReadByte();
            var name = response.ReadString() ?? "";
            var pattern = response.ReadByte();
            for (var count = response.ReadArrayLength(); count > 0; count--)
            {
                var principal = response.ReadString() ?? "";
                var host = response.ReadString() ?? "";
                acls.Add(new LiveAcl(type, name, pattern, principal, host, response.ReadByte(), response.ReadByte()));
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return acls;
    }

    /// <param name="users">The users to return; null for all.</param>
    private static AclsResponse GroupByUser(List<LiveAcl>? acls, IReadOnlySet<string>? users)
    {
        var bindings = new List<(string User, AclBinding Acl)>();
        var unknown = new List<UnknownAcl>();
        foreach (var acl in acls ?? [])
        {
            if (AclFields.UserOf(acl) is not { } user || users?.Contains(user) == false)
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
