using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>
/// DescribeAcls, versions 2 and 3, which any broker serves. Confluent's client is not used, because it supports neither
/// transactional ids nor delegation tokens. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_DescribeAcls.
/// </summary>
internal static class AclsMessage
{
    private const string Operation = "describe ACLs";

    /// <summary>The code that matches every value in a filter.</summary>
    private const byte Any = 1;

    /// <summary>Requests all ACLs with Kafka's codes. The response is null if the cluster has no authorizer.</summary>
    public static BrokerRequest<List<LiveAcl>?> Verbatim { get; } = Describe(principal: null);

    /// <summary>Requests the ACLs of one principal, such as <c>User:anna</c>, or all ACLs if it is null.</summary>
    public static BrokerRequest<List<LiveAcl>?> Describe(string? principal) =>
        new(
            Operation,
            new ApiRange(ApiKey.DescribeAcls, 2, 3),
            request => request.Byte(Any).Text(null).Byte(Any).Text(principal).Text(null).Byte(Any).Byte(Any),
            Read
        );

    private static List<LiveAcl>? Read(ref ResponseReader response)
    {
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
}
