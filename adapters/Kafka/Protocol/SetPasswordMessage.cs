using System.Security.Cryptography;
using System.Text;
using Confluent.Kafka;
using GitOpsKafka.Platform.Credentials;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// AlterUserScramCredentials, version 0, which sends the controller a salted hash and never the password. Pure except
/// for the random salt. Source: KIP-554, RFC 5802 and
/// https://kafka.apache.org/protocol#The_Messages_AlterUserScramCredentials.
/// </summary>
internal static class SetPasswordMessage
{
    private const short Key = 51;
    private const int SaltLength = 32;

    public static BrokerRequest<bool> Set(string user, Password password, int iterations)
    {
        var salt = RandomNumberGenerator.GetBytes(SaltLength);
        var hash = Rfc2898DeriveBytes.Pbkdf2(
            Encoding.UTF8.GetBytes(password.Reveal()),
            salt,
            iterations,
            HashAlgorithmName.SHA512,
            SHA512.HashSizeInBytes
        );
        return Create($"set the password of user {user}", version =>
            new FlexibleRequest(Key, version)
                .ArrayLength(0)
                .ArrayLength(1)
                .Text(user)
                .Byte(PasswordsMessage.Sha512)
                .Int32(iterations)
                .Bytes(salt)
                .Bytes(hash)
                .NoTags()
                .NoTags()
                .ToArray()
        );
    }

    public static BrokerRequest<bool> Remove(string user) =>
        Create($"remove the password of user {user}", version =>
            new FlexibleRequest(Key, version)
                .ArrayLength(1)
                .Text(user)
                .Byte(PasswordsMessage.Sha512)
                .NoTags()
                .ArrayLength(0)
                .NoTags()
                .ToArray()
        );

    private static BrokerRequest<bool> Create(string operation, Func<short, byte[]> write) =>
        new(operation, new ApiRange(Key, 0, 0), write, (_, response) => Read(operation, response));

    /// <returns>False if the user had no password to remove.</returns>
    private static bool Read(string operation, ReadOnlySpan<byte> bytes)
    {
        var response = FlexibleResponse.AtSingleResult(bytes);
        response.ReadString(); // user name
        var (error, message) = (response.ReadInt16(), response.ReadString());
        if ((ErrorCode)error == ErrorCode.ResourceNotFound)
            return false;
        KafkaErrors.ThrowIfError(operation, error, message);
        return true;
    }
}
