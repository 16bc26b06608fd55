using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>
/// What clients need to connect to a cluster: its listeners, its trusted CAs and the CA that issues client
/// certificates. Immutable. Its string form never contains a key.
/// </summary>
/// <param name="Listeners">The listeners that authenticate clients and have an address, in manifest order.</param>
/// <param name="Trust">The cluster CAs in PEM format, or empty without TLS.</param>
/// <param name="ClientsCaSecret">
/// The Secret with the clients CA. Null without TLS, or if the Secret does not exist yet.
/// </param>
public sealed record ClientAccess(ImmutableArray<ClientListener> Listeners, string Trust, KubeObject? ClientsCaSecret)
{
    /// <summary>
    /// A hash that changes when the user Secrets that were generated from this instance become outdated.
    /// </summary>
    public string Fingerprint { get; } =
        TextHash.Of(
            $"{string.Join(' ', Listeners)} {Trust} {SecretText.Read(ClientsCaSecret, CertificateSecrets.CertificateFile)}"
        );

    /// <summary>The listeners on which the worker checks passwords.</summary>
    public ImmutableArray<ResolvedConnection> PasswordListeners { get; init; } = [];

    public IReadOnlyList<string> SuperUsers { get; init; } = [];

    /// <summary>Whether the cluster has an mTLS listener, even one without an address.</summary>
    public bool AcceptsCertificates { get; init; }

    /// <summary>
    /// Whether the nodes may trust a clients CA that has issued certificates for an earlier cluster. Such a CA is
    /// user-provided or restored, and it stays trusted for a while after another one has replaced it.
    /// </summary>
    public bool MayTrustEarlierCa { get; init; }

    /// <param name="trustSecret">The Secret that publishes the cluster CAs, or null if it does not exist.</param>
    /// <param name="clientsCaSecret">The Secret with the clients CA, or null if it does not exist.</param>
    /// <param name="listenerSecrets">
    /// The certificate Secret of each listener that has a user-provided certificate.
    /// </param>
    public static ClientAccess Of(
        KafkaCluster cluster,
        KubeObject? trustSecret,
        KubeObject? clientsCaSecret,
        IReadOnlyDictionary<string, KubeObject> listenerSecrets
    )
    {
        var addresses = (cluster.Status?.Listeners ?? []).ToDictionary(
            listener => listener.Name,
            listener => listener.BootstrapServers,
            StringComparer.Ordinal
        );
        var listeners = new ClusterIdentity(cluster, "").Listeners.ToList();
        var access = new ClientAccess(
            [
                .. from listener in listeners
                where
                    listener.Spec.Authentication is not null
                    && addresses.GetValueOrDefault(listener.Spec.Name) is not null
                select new ClientListener(
                    listener.Spec.Name,
                    listener.Spec.Authentication!.Type,
                    listener.Protocol,
                    addresses[listener.Spec.Name]!
                )
                {
                    Trust = listenerSecrets.TryGetValue(listener.Spec.Name, out var listenerSecret)
                        ? ReadTrustedCas(listenerSecret)
                        : null,
                },
            ],
            SecretText.Read(trustSecret, CertificateSecrets.CertificateFile) ?? "",
            clientsCaSecret
        );
        var logins =
            from client in access.Listeners
            where client.Type == ListenerAuthenticationType.ScramSha512
            select PasswordListener.Of(listeners.Find(view => view.Spec.Name == client.Name)!, client, access.Trust);
        return access with
        {
            PasswordListeners = [.. logins],
            SuperUsers = cluster.Spec.Authorization?.SuperUsers ?? [],
            MayTrustEarlierCa =
                cluster.Metadata.Annotations.ContainsKey(ClusterCertificates.ClientsSecretAnnotation)
                || (clientsCaSecret is not null && !HasFirstGeneratedCa(cluster, clientsCaSecret)),
            AcceptsCertificates = listeners.Exists(listener =>
                listener.Spec.Authentication?.Type == ListenerAuthenticationType.Mtls
            ),
        };
    }

    /// <summary>
    /// A user-provided CA stays in the Secret after its annotation is removed. It has another name than a generated one,
    /// or it is older than that Secret or than the rotation that has stored it there.
    /// </summary>
    private static bool HasFirstGeneratedCa(KafkaCluster cluster, KubeObject secret)
    {
        var writes = ManagedFields.AppliedByUs(secret).Select(entry => entry.At("time"));
        var storedAt = writes
            .Append(secret.At("metadata", "creationTimestamp"))
            .Max(time => time?.GetDateTimeOffset() ?? DateTimeOffset.MinValue);
        return SecretText.ReadCertificates(secret, CertificateSecrets.CertificateFile) is [var ca]
            && CertificateSecrets.GenerationOf(cluster.Metadata.Name, CaKind.Clients, ca) == 1
            && storedAt < ca.NotBefore + (2 * CertificateAuthority.ClockSkew);
    }

    /// <summary>
    /// Reads the CAs that an issuer stores next to a certificate. Public issuers store none, because every system
    /// already trusts them.
    /// </summary>
    private static string ReadTrustedCas(KubeObject secret) =>
        string.Concat(
            SecretText
                .ReadCertificates(secret, CertificateSecrets.CertificateFile)
                .Select(certificate => certificate.Pem)
        );
}

/// <summary>A listener that authenticates clients.</summary>
/// <param name="Protocol">The value for Kafka's <c>security.protocol</c>.</param>
public sealed record ClientListener(string Name, ListenerAuthenticationType Type, string Protocol, string Bootstrap)
{
    /// <summary>
    /// The CAs of the listener's own certificate, in PEM format. Empty for a publicly trusted certificate, and null if
    /// the listener serves the node certificates.
    /// </summary>
    public string? Trust { get; init; }
}
