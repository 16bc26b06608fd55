using System.Collections.Immutable;
using System.Net;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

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

    /// <exception cref="KubernetesApiException">The user must not get a certificate, or a read failed.</exception>
    public async Task RequireAsync(KafkaUser user, ClientAccess access, CancellationToken cancellationToken)
    {
        foreach (var cluster in await ListClustersAsync(user, cancellationToken))
        {
            if (!InternalPorts.IsPrivileged(cluster, user.UserName))
                continue;
            var issuers = await ReadIssuersAsync(user.ClusterKey, access, cancellationToken);
            if (await FindTrustAsync(cluster, issuers, cancellationToken) is { } trust)
                throw new KubernetesApiException(
                    HttpStatusCode.Forbidden,
                    PrivilegedName,
                    $"no certificate is issued for {user.UserName}, because that name is a super user on the internal "
                        + $"ports of cluster {cluster.Metadata.Name}, and {trust}, or use another user name"
                );
        }
    }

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
            .. Certificate.ReadAllOrEmpty(SecretText.Read(access.ClientsCaSecret, CertificateSecrets.CertificateFile)),
            .. Certificate.ReadAllOrEmpty(SecretText.Read(access.ClientsCaSecret, CertificateSecrets.CrossSignedFile)),
            .. Certificate.ReadAllOrEmpty(SecretText.Read(trust, CertificateSecrets.CertificateFile)),
        ];
    }

    private async Task<string?> FindTrustAsync(
        KafkaCluster cluster,
        ImmutableArray<Certificate> issuers,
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
        return InternalPorts.FindTrust(issuers, desired, state);
    }
}
