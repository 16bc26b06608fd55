using System.Security.Cryptography;

namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>
/// The new SCRAM credential of one user, or its removal. It holds a salted hash and never the password.
/// Immutable. Source: RFC 5802.
/// </summary>
/// <param name="Name">The user name.</param>
/// <param name="Mechanism"><see cref="PasswordsMessage.Sha512"/> or <see cref="PasswordsMessage.Sha256"/>.</param>
internal sealed record PasswordChange(
    string Name,
    byte Mechanism,
    int Iterations,
    ReadOnlyMemory<byte> Salt,
    ReadOnlyMemory<byte> SaltedPassword
) : IBatchedWrite
{
    private const int SaltLength = 32;

    public string Operation => $"{(IsRemoval ? "remove" : "set")} the password of user {Name}";

    public int Weight => WriteBatch.Weight(1, Name);

    public bool IsRemoval => SaltedPassword.IsEmpty;

    /// <summary>Hashes the password with a random salt, which takes a few milliseconds of CPU time by design.</summary>
    public static PasswordChange Set(
        string user,
        Password password,
        int iterations,
        byte mechanism = PasswordsMessage.Sha512
    )
    {
        var isSha256 = mechanism == PasswordsMessage.Sha256;
        var salt = RandomNumberGenerator.GetBytes(SaltLength);
        var hash = Rfc2898DeriveBytes.Pbkdf2(
            Encoding.UTF8.GetBytes(password.Reveal()),
            salt,
            iterations,
            isSha256 ? HashAlgorithmName.SHA256 : HashAlgorithmName.SHA512,
            isSha256 ? SHA256.HashSizeInBytes : SHA512.HashSizeInBytes
        );
        return new PasswordChange(user, mechanism, iterations, salt, hash);
    }

    public static PasswordChange Remove(string user, byte mechanism = PasswordsMessage.Sha512) =>
        new(user, mechanism, Iterations: 0, Salt: default, SaltedPassword: default);
}
