using System.Security.Cryptography;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>
/// What must outlive the KafkaUser and the Secret of a principal (decision 0021). It contains no secret. A method that
/// changes nothing returns an equal value. Immutable.
/// </summary>
public sealed record UserHistory
{
    /// <summary>Makes guessing a password that a person has chosen slow.</summary>
    private const int SlowIterations = 210_000;

    /// <summary>
    /// The count for a password that looks generated, which is Kafka's default for SCRAM. A worker checks every user at
    /// its start, so the slow count would cost minutes for a thousand users.
    /// </summary>
    private const int ScramIterations = 4096;

    private const int FastIterations = 1;

    private const int FingerprintBytes = 16;

    public string Salt { get; init; } = "";

    /// <summary>The fingerprints of the revoked passwords.</summary>
    public IReadOnlyList<string> Passwords { get; init; } = [];

    /// <summary>The names of the revoked certificates.</summary>
    public IReadOnlyList<string> Certificates { get; init; } = [];

    /// <summary>Whether a user has changed from mTLS to another type, which leaves its certificate valid.</summary>
    public bool HasFormerCertificate { get; init; }

    /// <summary>The revision that follows the last one, or 0 if no password has been replaced or removed.</summary>
    public int NextRevision { get; init; }

    /// <summary>
    /// Whether a password was revoked that the worker could not list, or may have been. <see cref="Generated"/> then has
    /// all generated passwords that may still be valid.
    /// </summary>
    public bool IsIncomplete { get; init; }

    /// <summary>The fingerprints of the passwords that were generated since the history last became incomplete.</summary>
    public IReadOnlyList<string> Generated { get; init; } = [];

    /// <summary>The fingerprint of the provided password of a deleted user, until another one is provided.</summary>
    public string? LastProvided { get; init; }

    /// <summary>The UID of the last KafkaUser that found the principal in Kafka before its first write.</summary>
    public string? AdoptedBy { get; init; }

    public bool HasPassword(Password password) =>
        Passwords.Count > 0 && Passwords.Contains(FingerprintOf(password, Salt), StringComparer.Ordinal);

    /// <summary>Returns whether a password that is not provided may be revoked although it is not listed.</summary>
    public bool MayOmit(Password password) =>
        IsIncomplete && !Generated.Contains(FingerprintOf(password, Salt, FastIterations), StringComparer.Ordinal);

    public bool HasCertificate(string name) => Certificates.Contains(name, StringComparer.Ordinal);

    public UserHistory WithPassword(Password password)
    {
        var salt = GetOrCreateSalt();
        var fingerprint = FingerprintOf(password, salt);
        return Passwords.Contains(fingerprint, StringComparer.Ordinal)
            ? this
            : this with
            {
                Salt = salt,
                Passwords = [.. Passwords, fingerprint],
            };
    }

    /// <summary>Revokes all passwords that have been generated so far, whether or not they are known.</summary>
    public UserHistory WithoutGenerated() =>
        IsIncomplete && Generated.Count == 0
            ? this
            : this with
            {
                Salt = GetOrCreateSalt(),
                IsIncomplete = true,
                Generated = [],
            };

    /// <param name="password">A password that the caller has just generated, which is too long to guess.</param>
    public UserHistory WithGenerated(Password password) =>
        MayOmit(password)
            ? this with
            {
                Generated = [.. Generated, FingerprintOf(password, Salt, FastIterations)],
            }
            : this;

    public UserHistory WithLastProvided(Password password)
    {
        var salt = GetOrCreateSalt();
        return WithProvided(password) with { Salt = salt, LastProvided = FingerprintOf(password, salt) };
    }

    /// <summary>Lists the last provided password if it is another one.</summary>
    public UserHistory WithProvided(Password password) =>
        LastProvided is { } last && last != FingerprintOf(password, Salt)
            ? this with
            {
                Passwords = [.. Passwords.Union([last], StringComparer.Ordinal)],
                LastProvided = null,
            }
            : this;

    public UserHistory WithCertificates(IEnumerable<string> names)
    {
        var added = names.Except(Certificates, StringComparer.Ordinal).ToList();
        return added.Count == 0 ? this : this with { Certificates = [.. Certificates, .. added] };
    }

    public UserHistory AfterRevision(int revision) =>
        this with
        {
            NextRevision = PasswordRevisions.Newest(PasswordRevisions.Next(revision), NextRevision),
        };

    private string GetOrCreateSalt() =>
        Salt.Length > 0 ? Salt : RandomNumberGenerator.GetHexString(2 * FingerprintBytes);

    private static string FingerprintOf(Password password, string salt) =>
        FingerprintOf(password, salt, password.LooksGenerated() ? ScramIterations : SlowIterations);

    private static string FingerprintOf(Password password, string salt, int iterations) =>
        Convert.ToHexStringLower(
            Rfc2898DeriveBytes.Pbkdf2(
                password.Reveal(),
                Encoding.UTF8.GetBytes(salt),
                iterations,
                HashAlgorithmName.SHA512,
                FingerprintBytes
            )
        );
}
