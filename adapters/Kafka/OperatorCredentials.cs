using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Credentials;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>
/// Reads the operator's client certificate for a cluster from the Secret that the worker maintains. Thread-safe.
/// </summary>
internal sealed class OperatorCredentials(IKubernetesApi kubernetes)
{
    /// <summary>Returns the operator's credentials for the cluster.</summary>
    /// <exception cref="ServerApiException">The credentials do not exist yet or cannot be read.</exception>
    public async Task<KafkaCredentials> ReadAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var secret = new ObjectKey(
            ResourceType.Secrets,
            cluster.Namespace,
            CertificateSecrets.OperatorSecretName(cluster.Name)
        );
        try
        {
            return
                await kubernetes.GetAsync(secret, cancellationToken) is { } live
                && OperatorSecret.Read(live) is { } credentials
                ? credentials
                : throw new ServerApiException(
                    isRejection: false,
                    $"connect to {cluster}: Secret {secret.Name} does not contain a client certificate yet"
                );
        }
        catch (KubernetesApiException failure)
        {
            throw new ServerApiException(
                isRejection: false,
                $"connect to {cluster}: cannot load the client certificate from Secret {secret.Name}: "
                    + $"{failure.Message}",
                failure
            );
        }
    }
}
