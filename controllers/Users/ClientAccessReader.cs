using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

/// <summary>Reads how clients connect to a cluster from the live KafkaCluster and its Secrets. Thread-safe.</summary>
internal sealed class ClientAccessReader(IKubernetesApi kubernetes)
{
    /// <exception cref="NotReadyException">
    /// The cluster or the certificate of a listener does not exist yet. Users are created after them.
    /// </exception>
    public async Task<ClientAccess> ReadAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (
            await kubernetes.GetAsync(ResourceKinds.ObjectOf(cluster), cancellationToken) is not { } live
            || ResourceJson.TryRead<KafkaCluster>(live.Json) is not { } kafkaCluster
        )
            throw new NotReadyException(
                "ClusterNotFound",
                $"{cluster} does not exist yet; its users are created after it"
            );
        if (!kafkaCluster.Spec.Listeners.Any(listener => listener.Tls))
            return ClientAccess.Of(
                kafkaCluster,
                trustSecret: null,
                clientsCaSecret: null,
                new Dictionary<string, KubeObject>()
            );
        return ClientAccess.Of(
            kafkaCluster,
            await FindSecretAsync(
                cluster,
                CertificateSecrets.TrustSecretName(cluster.Name, CaKind.Cluster),
                cancellationToken
            ),
            await FindSecretAsync(
                cluster,
                CertificateSecrets.KeySecretName(cluster.Name, CaKind.Clients),
                cancellationToken
            ),
            await ReadListenerCertificatesAsync(cluster, kafkaCluster, cancellationToken)
        );
    }

    /// <summary>
    /// Reads the Secrets with user-provided listener certificates. If one is missing, the CA that clients must trust is
    /// unknown, so the method throws and the user Secrets stay unchanged.
    /// </summary>
    private async Task<Dictionary<string, KubeObject>> ReadListenerCertificatesAsync(
        ResourceKey cluster,
        KafkaCluster kafkaCluster,
        CancellationToken cancellationToken
    )
    {
        var certificates = new Dictionary<string, KubeObject>(StringComparer.Ordinal);
        foreach (var listener in kafkaCluster.Spec.Listeners)
        {
            // User Secrets omit listeners without authentication. The certificate of such a listener must not delay
            // users or the revocation of their ACLs.
            if (listener is { Authentication: not null, External.CertificateAndKey.SecretName: var name })
                certificates[listener.Name] = await FindSecretAsync(cluster, name, cancellationToken)
                    ?? throw new NotReadyException(
                        "CertificateNotFound",
                        $"Secret {name} with the certificate for listener {listener.Name} of {cluster} does not exist"
                    );
        }

        return certificates;
    }

    private Task<KubeObject?> FindSecretAsync(
        ResourceKey cluster,
        string secretName,
        CancellationToken cancellationToken
    ) => kubernetes.GetAsync(new ObjectKey(ResourceType.Secrets, cluster.Namespace, secretName), cancellationToken);
}
