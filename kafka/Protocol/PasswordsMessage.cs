using System.Collections.Immutable;
using Confluent.Kafka;

namespace GitOpsKafka.Kafka.Protocol;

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
    private const ApiKey Key = ApiKey.DescribeUserScramCredentials;

    /// <param name="users">At least one user name, each only once; null for all users.</param>
    public static BrokerRequest<ImmutableDictionary<string, int>> Create(IReadOnlyCollection<string>? users) =>
        new(
            Operation,
            new ApiRange(Key, 0, 0),
            version => Write(version, users),
            static (_, response) =>
                ImmutableDictionary
                    .Create<string, int>(StringComparer.Ordinal)
                    .SetItems(
                        from password in Read(response)
                        where password.Mechanism == Sha512
                        select KeyValuePair.Create(password.User, password.Iterations)
                    )
        );

    /// <summary>Creates a request for the mechanisms under which each user has a password.</summary>
    /// <param name="users">At least one user name, each only once.</param>
    public static BrokerRequest<ILookup<string, byte>> ForMechanisms(IReadOnlyCollection<string> users) =>
        new(
            Operation,
            new ApiRange(Key, 0, 0),
            version => Write(version, users),
            static (_, response) =>
                Read(response)
                    .ToLookup(password => password.User, password => password.Mechanism, StringComparer.Ordinal)
        );

    private static byte[] Write(short version, IReadOnlyCollection<string>? users)
    {
        // An empty list selects all users, as null does. With null, a broker that denies the request fails to create
        // its error response and sends none.
        var request = new RequestWriter(Key, version).ArrayLength(users?.Count ?? 0);
        foreach (var user in users ?? [])
            request.Text(user).NoTags();
        return request.NoTags().ToArray();
    }

    private static List<(string User, byte Mechanism, int Iterations)> Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16(), response.ReadString());
        var found = new List<(string, byte, int)>();
        for (var users = response.ReadArrayLength(); users > 0; users--)
        {
            var (user, error, message) = (response.ReadString() ?? "", response.ReadInt16(), response.ReadString());
            // Kafka reports a requested user without credentials as ResourceNotFound.
            if ((ErrorCode)error != ErrorCode.ResourceNotFound)
                KafkaErrors.ThrowIfError(Operation, error, message);
            for (var passwords = response.ReadArrayLength(); passwords > 0; passwords--)
            {
                var (mechanism, iterations) = (response.ReadByte(), response.ReadInt32());
                response.SkipTaggedFields();
                found.Add((user, mechanism, iterations));
            }

            response.SkipTaggedFields();
        }

        return found;
    }
}
