using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Credentials;
using GitOpsKafka.Platform.Kinds.Users.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Users;

/// <summary>
/// The credential with which a user authenticates. A closed hierarchy. Immutable. Its string form never contains a
/// secret.
/// </summary>
public abstract record UserCredential
{
    private UserCredential() { }

    public sealed record WithPassword(Password Password) : UserCredential
    {
        /// <summary>The number from <see cref="PasswordRevisions"/>, or 0 if none is recorded.</summary>
        public int Revision { get; init; }

        /// <summary>Whether another client has written the password to the Secret, so that Kafka may lack it.</summary>
        public bool IsEdited { get; init; }

        /// <summary>Whether Kafka has received the edited password, which then counts like any other.</summary>
        public bool IsEditApplied { get; init; }

        /// <summary>When the Secret got its newest password, which may be a staged one. Null if unknown.</summary>
        public DateTimeOffset? ChangedAt { get; init; }

        public WithPassword AsApplied() => this with { IsEdited = false, IsEditApplied = true };

        internal string ComputeHash() =>
            Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Password.Reveal())));
    }

    public sealed record WithCertificate(IssuedCertificate Issued) : UserCredential;

    /// <param name="secret">
    /// The user's generated Secret (<see cref="UserSecrets"/>), or null if it does not exist.
    /// </param>
    /// <returns>Null if the Secret has no usable credential of that type.</returns>
    public static UserCredential? Read(KubeObject? secret, ListenerAuthenticationType type) =>
        type == ListenerAuthenticationType.Mtls ? ReadCertificate(secret)
        : SecretText.Read(secret, UserSecrets.PasswordFile) is { Length: > 0 } text ? ReadPassword(secret!, text)
        : null;

    private static WithPassword ReadPassword(KubeObject secret, string text)
    {
        var password = new WithPassword(new Password(text))
        {
            Revision = PasswordRevisions.Read(secret),
            ChangedAt = ParseTime(secret.Annotation(MetadataKeys.PasswordChangedAt)),
        };
        if (SecretText.Read(secret, UserSecrets.AppliedEditFile) == password.ComputeHash())
            return password.AsApplied();
        if (FindEditors(secret) is not [var editor, ..])
            return password;
        var changedAt = IsKnownToWorker(secret, editor, text) ? password.ChangedAt : ParseTime(editor.Text("time"));
        return password with { IsEdited = true, ChangedAt = changedAt };
    }

    /// <summary>
    /// Returns whether a worker has rendered the Secret with this password, so that a restore does not make it new.
    /// Without client properties, the only sign is that a restore also writes the user name.
    /// </summary>
    private static bool IsKnownToWorker(KubeObject secret, JsonElement editor, string password)
    {
        var files = secret
            .Json.GetProperty("data")
            .EnumerateObject()
            .Where(entry => entry.Name.EndsWith(".properties", StringComparison.Ordinal))
            .ToList();
        return files.Count == 0
            ? Owns(editor, UserSecrets.UsernameFile)
            : files.Exists(entry => ClientProperties.HasPassword(SecretText.Read(secret, entry.Name), password));
    }

    /// <summary>An editor remains a manager of the field until a rotation changes its value.</summary>
    private static List<JsonElement> FindEditors(KubeObject secret) =>
        [
            .. secret
                .At("metadata", "managedFields")
                .Items()
                .Where(entry =>
                    !ManagedFields.HasManager(entry, MetadataKeys.FieldManager) && Owns(entry, UserSecrets.PasswordFile)
                ),
        ];

    private static bool Owns(JsonElement entry, string file) => entry.At("fieldsV1", "f:data", $"f:{file}") is not null;

    private static DateTimeOffset? ParseTime(string? text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time
            : null;

    private static WithCertificate? ReadCertificate(KubeObject? secret)
    {
        if (
            SecretText.ReadPrivateKey(secret, UserSecrets.KeyFile) is not { } key
            || Certificate.ReadAllOrEmpty(SecretText.Read(secret, UserSecrets.CertificateFile))
                is not [var certificate, ..] chain
        )
            return null;
        using var signingKey = SigningKey.TryRead(key);
        return signingKey?.PublicKey == certificate.PublicKey
            ? new WithCertificate(new IssuedCertificate(key, chain))
            : null;
    }
}
