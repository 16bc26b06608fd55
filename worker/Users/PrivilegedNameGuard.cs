using System.Net;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Worker.Clusters;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Rejects a user certificate that would be a super user on the <see cref="InternalPorts"/> of any cluster. It reads
/// from the API server instead of the caches, because Kafka cannot revoke a certificate. Thread-safe.
/// </summary>
internal sealed class PrivilegedNameGuard(
    IKubernetesApi kubernetes,
    WatchCaches caches,
    ClusterReader reader,
    CertificateTimes times,
    TimeProvider time
)
{
    public const string PrivilegedName = nameof(PrivilegedName);

    private readonly CoalescedReads<WatchScope, ObjectList> _lists = new();

    /// <summary>
    /// Returns whether the name of a user's certificate is privileged in a cached cluster. What that cluster trusts can
    /// change although no input of the user's Secret does.
    /// </summary>
    public static bool NeedsCheck(KubeObject user, IEnumerable<KafkaCluster> clusters) =>
        user.Status.HasCertificate
        && (CredentialsStatus.Read(user)?.ActiveUserName ?? user.Status.UserName) is { } name
        && clusters.Any(cluster => InternalPorts.IsPrivileged(cluster, name));

    public List<KafkaCluster> ListCachedClusters() =>
        [
            .. (caches.Find(ResourceKinds.Clusters)?.Snapshot.Values ?? [])
                .Select(live => ResourceJson.TryRead<KafkaCluster>(live.Json))
                .OfType<KafkaCluster>(),
        ];

    /// <param name="existing">
    /// The certificate in the Secret, or null. It is checked even if it is being replaced, because it stays valid.
    /// </param>
    /// <param name="desired">The certificate to store, which may be the existing one.</param>
    /// <exception cref="KubernetesApiException">The user must not have a certificate, or a read failed.</exception>
    public async Task RequireAsync(
        KafkaUser user,
        IssuedCertificate? existing,
        IssuedCertificate desired,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        foreach (var cluster in await ListClustersAsync(user, cancellationToken))
        {
            if (
                !InternalPorts.IsPrivileged(cluster, user.UserName)
                || await ReadCertificatesAsync(cluster, cancellationToken) is not (var nodes, var state)
            )
                continue;
            var issuers = await ReadIssuersAsync(user.ClusterKey, access, cancellationToken);
            var trust = InternalPorts.FindTrust(issuers.AddRange(desired.Chain), nodes, state);
            var ports = $"a super user on the internal ports of cluster {cluster.Metadata.Name}";
            if (existing is not null && existing.Certificate.NotAfter > time.GetUtcNow())
            {
                var cause = existing == desired ? trust : InternalPorts.FindKnownTrust(existing.Chain, nodes, state);
                if (cause is not null)
                    throw Rejection(
                        $"the certificate that was already issued for {user.UserName} may be {ports}, because {cause}. "
                            + "Kafka cannot revoke it, so if the cluster CA is in its chain, replace the cluster CA; "
                            + "a new clients CA, a rotation or the deletion of the user does not end that access"
                    );
            }

            if (trust is not null)
                throw Rejection(
                    $"no certificate is issued for {user.UserName}, because that name is {ports}, and {trust}, "
                        + "or use another user name"
                );
        }
    }

    private static KubernetesApiException Rejection(string message) =>
        new(HttpStatusCode.Forbidden, PrivilegedName, message);

    /// <summary>
    /// Other namespaces count only for internal names, so that their super users cannot block an ordinary user.
    /// </summary>
    private async Task<List<KafkaCluster>> ListClustersAsync(KafkaUser user, CancellationToken cancellationToken)
    {
        var scopes = InternalPorts.MayBeInternal(user.UserName)
            ? caches.Of(ResourceKinds.Clusters).Scope.SplitByNamespace()
            : [new WatchScope(ResourceKinds.Clusters, user.ClusterKey.Namespace)];
        var clusters = new List<KafkaCluster>();
        foreach (var scope in scopes)
        {
            var list = await _lists.ReadAsync(
                scope,
                () => kubernetes.ListAsync(scope.Type, scope.Namespace, null, cancellationToken),
                cancellationToken
            );
            clusters.AddRange(
                list.Items.Select(live => ResourceJson.TryRead<KafkaCluster>(live.Json)).OfType<KafkaCluster>()
            );
        }

        return clusters;
    }

    /// <summary>Includes the previous clients CAs, because they cross-sign the current one.</summary>
    private async Task<ImmutableArray<Certificate>> ReadIssuersAsync(
        ResourceKey cluster,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var name = CertificateSecrets.TrustSecretName(cluster.Name, CaKind.Clients);
        var trust = await kubernetes.GetAsync(
            new ObjectKey(ResourceType.Secrets, cluster.Namespace, name),
            cancellationToken
        );
        return
        [
            .. SecretText.ReadCertificates(access.ClientsCaSecret, CertificateSecrets.CertificateFile),
            .. SecretText.ReadCertificates(access.ClientsCaSecret, CertificateSecrets.CrossSignedFile),
            .. SecretText.ReadCertificates(trust, CertificateSecrets.CertificateFile),
        ];
    }

    private async Task<(DesiredCertificates Desired, CertificateState State)?> ReadCertificatesAsync(
        KafkaCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var observed = await reader.ObserveClusterAsync(ResourceKinds.ObjectOf(cluster.Key), cancellationToken);
        if (ClusterCertificates.Desired(cluster, observed, times) is not { } desired)
            return null;
        var secrets = new Dictionary<ObjectKey, KubeObject>();
        foreach (var key in CertificateSecrets.ObjectKeys(desired))
        {
            if (await kubernetes.GetAsync(key, cancellationToken) is { } secret)
                secrets[key] = secret;
        }

        var state = CertificateState.Of(desired, secrets, served: [], time.GetUtcNow()) with
        {
            StartTimes = ClusterCertificates.StartTimes(cluster, observed),
        };
        return (desired, state);
    }
}
