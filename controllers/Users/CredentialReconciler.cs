using System.Net;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Credentials;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Kinds.Users.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Reconciles the Secrets of users. It keeps an existing credential unless a rotation was requested or a certificate is
/// due for renewal. If another worker writes first, the write fails with a conflict and nothing is lost. Thread-safe.
/// </summary>
internal sealed class CredentialReconciler(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    ClientAccessReader accessReader,
    CertificateTimes times,
    TimeProvider time
)
{
    /// <summary>
    /// Ensures that a user's credential exists in its Secret and in Kafka. The Secret is written first, because a
    /// password that could not be stored would lock out the clients. The password is set in Kafka on every call,
    /// because a worker may have crashed between the two writes and setting it again is harmless.
    /// </summary>
    /// <param name="live">The live KafkaUser.</param>
    /// <returns>Null if GitOpsKafka does not manage a credential for the user.</returns>
    /// <exception cref="NotReadyException">An input of the credential does not exist yet.</exception>
    public async Task<CredentialInfo?> ProvisionAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var access = await accessReader.ReadAsync(user.ClusterKey, cancellationToken);
        if (user.Spec.Authentication is not { } authentication)
            return null;
        var secret = await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken);
        if (secret is not null && !UserSecrets.IsOwnedBy(user, secret))
            throw new KubernetesApiException(
                HttpStatusCode.Forbidden,
                "NameTaken",
                $"{secret.Key} already exists and does not belong to {user.Key}; set spec.secret.name to another name"
            );
        var requestedRotation = live.Annotation(MetadataKeys.Rotate);
        var previousSecret = secret ?? await FindPreviousSecretAsync(user, cancellationToken);
        var mustRotate =
            requestedRotation is not null && requestedRotation != previousSecret?.Annotation(MetadataKeys.Rotate);
        var credential = await ResolveCredentialAsync(
            user,
            mustRotate ? null : UserCredential.Read(previousSecret, authentication.Type),
            access,
            cancellationToken
        );
        var result = await WriteSecretAsync(
            live,
            user,
            secret,
            credential,
            access,
            requestedRotation,
            cancellationToken
        );
        if (credential is UserCredential.WithPassword { Password: var password })
            await kafka
                .For(user.ClusterKey)
                .SetPasswordAsync(
                    user.UserName,
                    password,
                    authentication.Iterations ?? UserAuthentication.DefaultIterations,
                    cancellationToken
                );
        return result;
    }

    /// <summary>
    /// Updates the Secret to match the cluster, and renews a certificate that is due. A password is not changed.
    /// </summary>
    /// <param name="live">The live KafkaUser, which must have a managed credential.</param>
    /// <returns>
    /// Null if the Secret is missing, belongs to another owner or has no credential. Issuing a new credential requires
    /// a change.
    /// </returns>
    public async Task<CredentialInfo?> RefreshAsync(
        KubeObject live,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (
            await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken) is not { } secret
            || !UserSecrets.IsOwnedBy(user, secret)
            || UserCredential.Read(secret, user.Spec.Authentication!.Type) is not { } existing
        )
            return null;
        var credential = existing is UserCredential.WithCertificate certificate
            ? Renew(user, certificate, access)!
            : existing;
        var result = await WriteSecretAsync(
            live,
            user,
            secret,
            credential,
            access,
            secret.Annotation(MetadataKeys.Rotate),
            cancellationToken
        );
        // Only the change that performs a rotation may report it as complete, because the writer of the Secret may have
        // crashed before it updated Kafka.
        return result with { Rotation = user.Status?.Rotation };
    }

    /// <summary>
    /// Returns the Secret that held the credential before <c>spec.secret.name</c> changed, or null if there is none.
    /// </summary>
    private async Task<KubeObject?> FindPreviousSecretAsync(KafkaUser user, CancellationToken cancellationToken) =>
        user.Status?.Secret is { } name
        && await kubernetes.GetAsync(UserSecrets.KeyOf(user, name), cancellationToken) is { } previousSecret
        && UserSecrets.IsOwnedBy(user, previousSecret)
            ? previousSecret
            : null;

    private async Task<UserCredential> ResolveCredentialAsync(
        KafkaUser user,
        UserCredential? existing,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (user.Spec.Authentication!.Type == ListenerAuthenticationType.Mtls)
            return Renew(user, existing as UserCredential.WithCertificate, access)
                ?? throw new NotReadyException(
                    "AuthorityNotFound",
                    $"{user.ClusterKey} has no clients CA yet to issue client certificates"
                );
        if (user.Spec.Authentication.Password is not { SecretKeyRef: var reference })
            return existing ?? new UserCredential.WithPassword(Password.Create());
        var passwordSecret = await kubernetes.GetAsync(UserSecrets.KeyOf(user, reference.Name), cancellationToken);
        return SecretText.Read(passwordSecret, reference.Key) is { Length: > 0 } text
            ? new UserCredential.WithPassword(new Password(text))
            : throw new NotReadyException(
                "PasswordNotFound",
                $"the password of {user.Key} was not found in key {reference.Key} of Secret {reference.Name}"
            );
    }

    private UserCredential.WithCertificate? Renew(
        KafkaUser user,
        UserCredential.WithCertificate? existing,
        ClientAccess access
    ) =>
        UserCertificates.KeepOrIssue(existing?.Issued, user, access.ClientsCaSecret, times, time.GetUtcNow())
            is { } issued
            ? new UserCredential.WithCertificate(issued)
            : null;

    private async Task<CredentialInfo> WriteSecretAsync(
        KubeObject live,
        KafkaUser user,
        KubeObject? existing,
        UserCredential credential,
        ClientAccess access,
        string? rotation,
        CancellationToken cancellationToken
    )
    {
        var secret = UserSecrets.Render(user, live.Uid, credential, access, rotation, existing?.ResourceVersion);
        if (!ObjectDiff.Between(secret, existing, MetadataKeys.FieldManager).IsEmpty)
            await kubernetes.ApplyAsync(secret, ObjectWriter.Options, cancellationToken);
        var issued = (credential as UserCredential.WithCertificate)?.Issued;
        return new CredentialInfo(
            secret.Key.Name,
            issued?.Certificate.NotAfter,
            issued is null ? DateTimeOffset.MaxValue : UserCertificates.RenewAt(issued, user),
            rotation
        );
    }
}
