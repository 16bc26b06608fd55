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
    private const short Key = 29;

    /// <param name="user">The user name; null for all users.</param>
    public static BrokerRequest<ImmutableDictionary<string, ImmutableHashSet<AclBinding>>> Create(string? user) =>
        new(
            Operation,
            new ApiRange(Key, 2, 3),
            version => Write(version, user),
            static (_, response) => Read(response)
        );

    private static byte[] Write(short version, string? user) =>
        new FlexibleRequest(Key, version)
            .Byte(AclFields.Any)
            .Null()
            .Byte(AclFields.Any)
            .Text(user is null ? null : AclFields.Principal(user))
            .Null()
            .Byte(AclFields.Any)
            .Byte(AclFields.Any)
            .NoTags()
            .ToArray();

    private static ImmutableDictionary<string, ImmutableHashSet<AclBinding>> Read(ReadOnlySpan<byte> bytes)
    {
        var response = new FlexibleResponse(bytes);
        response.ReadInt32(); // throttle time
        var (error, message) = (response.ReadInt16(), response.ReadString());
        // A cluster without an authorizer has no ACLs.
        if ((ErrorCode)error == ErrorCode.SecurityDisabled)
            return ImmutableDictionary<string, ImmutableHashSet<AclBinding>>.Empty;
        KafkaErrors.ThrowIfError(Operation, error, message);
        var bindings = new List<(string User, AclBinding Acl)>();
        for (var resources = response.ReadArrayLength(); resources > 0; resources--)
            ReadResource(ref response, bindings);
        return bindings
            .GroupBy(entry => entry.User, StringComparer.Ordinal)
            .ToImmutableDictionary(
                user => user.Key,
                user => user.Select(entry => entry.Acl).ToImmutableHashSet(),
                StringComparer.Ordinal
            );
    }

    private static void ReadResource(ref FlexibleResponse response, List<(string User, AclBinding Acl)> bindings)
    {
        var (type, name, pattern) = (response.ReadByte(), response.ReadString(), response.ReadByte());
        for (var acls = response.ReadArrayLength(); acls > 0; acls--)
        {
            var (user, host, operation, permission) = (
                AclFields.UserOf(response.ReadString()),
                response.ReadString(),
                response.ReadByte(),
                response.ReadByte()
            );
            response.SkipTaggedFields();
            if (user is not null && AclFields.ToBinding(type, name, pattern, host, operation, permission) is { } acl)
                bindings.Add((user, acl));
        }

        response.SkipTaggedFields();
    }
}
