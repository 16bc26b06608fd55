using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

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
    }

    public sealed record WithCertificate(IssuedCertificate Issued) : UserCredential;

    /// <param name="secret">
    /// The user's generated Secret (<see cref="UserSecrets"/>), or null if it does not exist.
    /// </param>
    /// <returns>Null if the Secret has no usable credential of that type.</returns>
    public static UserCredential? Read(KubeObject? secret, ListenerAuthenticationType type) =>
        type == ListenerAuthenticationType.Mtls ? ReadCertificate(secret)
        : SecretText.Read(secret, UserSecrets.PasswordFile) is { Length: > 0 } text
            ? new WithPassword(new Password(text)) { Revision = PasswordRevisions.Read(secret) }
        : null;

    private static WithCertificate? ReadCertificate(KubeObject? secret)
    {
        var key = SecretText.ReadPrivateKey(secret, UserSecrets.KeyFile);
        var chain = SecretText.ReadCertificates(secret, UserSecrets.CertificateFile);
        return IssuedCertificate.TryCreate(key, chain) is { } issued ? new WithCertificate(issued) : null;
    }
}
