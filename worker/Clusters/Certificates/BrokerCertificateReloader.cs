using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Makes brokers reload the certificates that are mounted in their pods. The kubelet takes up to two minutes to update
/// a mounted Secret and does not signal it, so the request is repeated until the broker presents the new certificate.
/// Thread-safe.
/// </summary>
internal sealed class BrokerCertificateReloader(IKafkaAdminProvider kafka, ILogger<BrokerCertificateReloader> logger)
{
    /// <param name="nodes">The nodes that present a certificate other than the one in their Secret.</param>
    public async Task ReloadAsync(
        ResourceKey cluster,
        ImmutableArray<TlsNode> nodes,
        CancellationToken cancellationToken
    )
    {
        foreach (var node in nodes)
        {
            // A controller-only node does not accept this client request. It loads its certificate when it restarts.
            if (node.BrokerId is not { } broker)
                continue;
            try
            {
                await kafka.For(cluster).ReloadCertificatesAsync(broker, node.Listeners[0].Name, cancellationToken);
                logger.CertificateReloadRequested(cluster, broker);
            }
            catch (ServerApiException failure)
            {
                logger.CertificateReloadFailed(failure, cluster, broker);
            }
        }
    }
}
