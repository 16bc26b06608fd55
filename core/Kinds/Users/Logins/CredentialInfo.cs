using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>The reportable metadata of a credential, without the secret itself. Immutable.</summary>
/// <param name="Secret">The name of the Secret that holds the credential.</param>
/// <param name="Expiry">When the certificate expires, or null for a password.</param>
/// <param name="RenewAt">When to check the credential for renewal. A password is never due.</param>
/// <param name="Rotation">
/// The rotation request that produced the credential
/// (<see cref="MetadataKeys.Rotate"/>), or null if there was none.
/// </param>
public sealed record CredentialInfo(string Secret, DateTimeOffset? Expiry, DateTimeOffset RenewAt, string? Rotation)
{
    /// <summary>The names in Kafka of a user with graceful rotation; otherwise null.</summary>
    public CredentialsStatus? Names { get; init; }

    /// <summary>The number from <see cref="PasswordRevisions"/>; null for a certificate.</summary>
    public int? PasswordRevision { get; init; }

    /// <summary>Whether the change has written the password of a user without graceful rotation to Kafka.</summary>
    public bool WasSetInKafka { get; init; }

    /// <inheritdoc cref="ScramCredentials.FindPasswordProblem"/>
    public string? PasswordProblem { get; init; }

    /// <summary>The listeners in the Secret; null if it has none.</summary>
    public IReadOnlyList<SecretEndpoint>? Endpoints { get; init; }

    /// <param name="access">What the Secret was rendered from.</param>
    public static CredentialInfo Of(KafkaUser user, UserCredential credential, ClientAccess access, string? rotation)
    {
        var issued = (credential as UserCredential.WithCertificate)?.Issued;
        List<SecretEndpoint> endpoints =
        [
            .. from listener in access.Listeners
            where listener.Type == user.Spec.Authentication?.Type
            select new SecretEndpoint
            {
                Listener = listener.Name,
                BootstrapServers = listener.Bootstrap,
                SecurityProtocol = listener.Protocol,
            },
        ];
        return new CredentialInfo(
            UserSecrets.KeyOf(user).Name,
            issued?.Certificate.NotAfter,
            issued is null ? DateTimeOffset.MaxValue : UserCertificates.RenewAt(issued, user),
            rotation
        )
        {
            PasswordRevision = (credential as UserCredential.WithPassword)?.Revision,
            PasswordProblem = credential is UserCredential.WithPassword { Password: var password }
                ? ScramCredentials.FindPasswordProblem(password)
                : null,
            Endpoints = endpoints.Count == 0 ? null : endpoints,
        };
    }
}
