using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// The certificates, keys and passwords of the pods. They are projected from several Secrets into one folder, which is
/// replaced atomically when any of the Secrets changes. Source:
/// https://kubernetes.io/docs/concepts/storage/projected-volumes/.
/// </summary>
internal static class KarapaceFiles
{
    public const string Folder = "/etc/kafka-certs";

    /// <summary>The CAs that issue the broker certificates.</summary>
    public const string ClusterTrust = "cluster-ca.crt";

    public const string UserCertificate = UserSecrets.CertificateFile;

    public const string UserKey = UserSecrets.KeyFile;

    public const string ServerCertificate = "server.crt";

    public const string ServerKey = "server.key";

    /// <summary>
    /// The Secret key under which many issuers store the CA. <see cref="KarapaceStartScript"/> checks whether the
    /// projected file exists.
    /// </summary>
    private const string CaFile = "ca.crt";

    /// <returns>An empty sequence if the pods need no files.</returns>
    public static IEnumerable<V1VolumeProjection> Projections(
        KarapaceIdentity identity,
        KarapaceRelatedResources related
    )
    {
        var listener = related.ListenerFor(identity);
        if (listener is { Spec.Tls: true })
            yield return Rendered.SecretFiles(
                CertificateSecrets.TrustSecretName(related.Cluster.Metadata.Name, CaKind.Cluster),
                (CertificateSecrets.CertificateFile, ClusterTrust)
            );
        if (related.User is { Spec.Authentication.Type: ListenerAuthenticationType.Mtls } certificateUser)
            yield return Rendered.SecretFiles(
                UserSecrets.KeyOf(certificateUser).Name,
                (UserCertificate, UserCertificate),
                (UserKey, UserKey)
            );
        // The kubelet reads each projection separately, so the name and the password must be in the same one.
        if (related.User is { Spec.Authentication.Type: ListenerAuthenticationType.ScramSha512 } user)
            yield return related.HasRotatingUserName
                ? Rendered.SecretFiles(
                    UserSecrets.KeyOf(user).Name,
                    (UserSecrets.PasswordFile, "password"),
                    (UserSecrets.UsernameFile, "username")
                )
                : Rendered.SecretFiles(UserSecrets.KeyOf(user).Name, (UserSecrets.PasswordFile, "password"));
        if (identity.Spec.Tls is { } tls)
            yield return Rendered.SecretFiles(
                tls.SecretName,
                (tls.Certificate, ServerCertificate),
                (tls.Key, ServerKey)
            );
        // Only registry pods connect to each other and must trust their own CA. On a proxy, trusting that CA would
        // admit unknown clients.
        if (identity is { Resource: SchemaRegistry, Spec.Tls: { } registryTls })
            yield return OptionalCaProjection(registryTls.SecretName, "server-ca.crt");
        if (
            identity.Spec.Tls is
            { ClientAuthorities.SecretKeyRef: var clientCas, ClientCertificates: not ClientCertificateUse.None }
        )
            yield return Rendered.SecretFiles(clientCas.Name, (clientCas.Key, "clients-ca.crt"));
        if (identity.Spec.Authentication is { Type: HttpAuthenticationType.Basic, Users.SecretKeyRef: var users })
            yield return Rendered.SecretFiles(users.Name, (users.Key, "users"));
        if (related.Registry?.Spec.Tls is { } registry)
            yield return OptionalCaProjection(registry.SecretName, "registry-ca.crt");
    }

    private static V1VolumeProjection OptionalCaProjection(string secret, string file)
    {
        var projection = Rendered.SecretFiles(secret, (CaFile, file));
        projection.Secret.Optional = true;
        return projection;
    }
}
