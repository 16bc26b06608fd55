using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>
/// DescribeUserScramCredentials, version 0, which returns the mechanisms and iteration counts of users and which any
/// broker serves. Pure. Source: KIP-554 and
/// https://kafka.apache.org/protocol#The_Messages_DescribeUserScramCredentials.
/// </summary>
internal static class PasswordsMessage
{
    /// <summary>Kafka's mechanism code for SCRAM-SHA-256.</summary>
    public const byte Sha256 = 1;

    /// <summary>Kafka's mechanism code for SCRAM-SHA-512.</summary>
    public const byte Sha512 = 2;

    private const string Operation = "describe SCRAM credentials";

    /// <param name="users">At least one user name, each only once; null for all users.</param>
    public static BrokerRequest<ImmutableDictionary<string, int>> Create(IReadOnlyCollection<string>? users) =>
        Describe(users)
            .Map(passwords =>
                ImmutableDictionary
                    .Create<string, int>(StringComparer.Ordinal)
                    .SetItems(
                        from password in passwords
                        where password.Mechanism == Sha512
                        select KeyValuePair.Create(password.User, password.Iterations)
                    )
            );

    /// <summary>Creates a request for the mechanisms under which each user has a password.</summary>
    /// <param name="users">At least one user name, each only once.</param>
    public static BrokerRequest<ILookup<string, byte>> ForMechanisms(IReadOnlyCollection<string> users) =>
        Describe(users)
            .Map(passwords =>
                passwords.ToLookup(password => password.User, password => password.Mechanism, StringComparer.Ordinal)
            );

    private static BrokerRequest<List<(string User, byte Mechanism, int Iterations)>> Describe(
        IReadOnlyCollection<string>? users
    ) =>
        new(
            Operation,
            new ApiRange(ApiKey.DescribeUserScramCredentials, 0, 0),
            // An empty list selects all users, as null does. With null, a broker that denies the request fails to
            // create its error response and sends none.
            request => request.ArrayOf(users ?? [], user => request.Text(user)),
            Read
        );

    private static List<(string User, byte Mechanism, int Iterations)> Read(ref ResponseReader response)
    {
        response.ReadSuccess(Operation);
        var found = new List<(string, byte, int)>();
        for (var users = response.ReadArrayLength(); users > 0; users--)
        {
            var (user, error, message) = (response.ReadString() ?? "", response.ReadInt16(), response.ReadString());
            // Kafka reports a requested user without credentials as ResourceNotFound.
            if ((ErrorCode)error != ErrorCode.ResourceNotFound)
                KafkaErrors.ThrowIfError(Operation, error, message);
            found.AddRange(response.ReadArray((ref item) => (user, item.ReadByte(), item.ReadInt32())));

            response.SkipTaggedFields();
        }

        return found;
    }
}
