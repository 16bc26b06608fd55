using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Worker.Users;

/// <summary>Reads how clients connect to a cluster from its live resource and its Secrets. Thread-safe.</summary>
internal sealed class ClientAccessReader(IKubernetesApi kubernetes, IOptions<KafkaAdminOptions> options)
{
    private readonly CoalescedReads<ResourceKey, Awaited<ClientAccess>> _reads = new();
    private readonly ConnectionResolver _connections = new(kubernetes, options.Value);

    /// <summary>
    /// Reads the access, or returns the reason to wait if the cluster or the certificate of a listener does not exist
    /// yet. Concurrent users of a cluster share the reads. The result is never cached, because a certificate must not
    /// be issued by a CA that has been replaced.
    /// </summary>
    public Task<Awaited<ClientAccess>> ReadAsync(ResourceKey cluster, CancellationToken cancellationToken) =>
        _reads.ReadAsync(cluster, () => ReadLiveAsync(cluster, cancellationToken), cancellationToken);

    private async Task<Awaited<ClientAccess>> ReadLiveAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (ServerPolicy.IsExternal(cluster))
            return await ReadExternalAsync(cluster, cancellationToken);
        if (
            await kubernetes.GetAsync(ResourceKinds.ObjectOf(cluster), cancellationToken) is not { } live
            || ResourceJson.TryRead<KafkaCluster>(live.Json) is not { } kafkaCluster
        )
            return new StepResult.Requeue(
                "ClusterNotFound",
                $"{cluster} does not exist yet; its users are created after it"
            );
        var certificates = new Dictionary<string, KubeObject>(StringComparer.Ordinal);
        if (!kafkaCluster.Spec.Listeners.Any(listener => listener.Tls))
            return new(ClientAccess.Of(kafkaCluster, trustSecret: null, clientsCaSecret: null, certificates));
        var trustName = CertificateSecrets.TrustSecretName(cluster.Name, CaKind.Cluster);
        var trust = await FindSecretAsync(cluster, trustName, cancellationToken);
        var clientsCaName = CertificateSecrets.KeySecretName(cluster.Name, CaKind.Clients);
        var clientsCa = await FindSecretAsync(cluster, clientsCaName, cancellationToken);
        foreach (var listener in kafkaCluster.Spec.Listeners)
        {
            // User Secrets omit listeners without authentication. The certificate of such a listener must not delay
            // users or the revocation of their ACLs.
            if (listener is not { Authentication: not null, External.CertificateAndKey.SecretName: var name })
                continue;
            // Without the user-provided certificate, the CA that clients must trust is unknown.
            if (await FindSecretAsync(cluster, name, cancellationToken) is not { } certificate)
                return new StepResult.Requeue(
                    "CertificateNotFound",
                    $"Secret {name} with the certificate for listener {listener.Name} of {cluster} does not exist"
                );
            certificates[listener.Name] = certificate;
        }

        return new(ClientAccess.Of(kafkaCluster, trust, clientsCa, certificates));
    }

    private async Task<Awaited<ClientAccess>> ReadExternalAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        if (
            await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken) is not { } live
            || ResourceJson.TryRead<ExternalKafkaCluster>(live.Json) is not { } cluster
        )
        {
            var waiting = MissingParent.Waiting(key);
            return new StepResult.Requeue(waiting.Reason, waiting.Message);
        }

        try
        {
            var connection = await _connections.ResolveAsync(key.Namespace, cluster.Spec.Connection, cancellationToken);
            return new(ExternalClientAccess.Of(connection));
        }
        catch (ServerApiException failure)
        {
            return new StepResult.Requeue(ExternalReasons.Of(failure), failure.Message);
        }
    }

    private Task<KubeObject?> FindSecretAsync(
        ResourceKey cluster,
        string secretName,
        CancellationToken cancellationToken
    ) => kubernetes.GetAsync(new ObjectKey(ResourceType.Secrets, cluster.Namespace, secretName), cancellationToken);
}
