using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// The ID that an external cluster must report. Every connection is checked, because an address can lead to another
/// cluster at any time, and a list of bootstrap servers can mix two clusters. Immutable.
/// </summary>
/// <param name="Resource">The key of the ExternalKafkaCluster, for messages.</param>
internal sealed record ClusterPin(string Resource, string Id)
{
    /// <summary>Returns a new session if its broker belongs to the cluster, and otherwise closes it.</summary>
    /// <exception cref="ServerApiException">The broker belongs to another cluster.</exception>
    public async Task<BrokerSession> AdmitAsync(
        BrokerView broker,
        BrokerSession session,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var metadata = await session.SendAsync(MetadataMessage.Create([]), cancellationToken);
            Check($"{broker.Host}:{broker.Port}", metadata.Cluster.ClusterId);
            return session;
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }

    /// <exception cref="ServerApiException">The IDs differ.</exception>
    public void Check(string address, string reportedId)
    {
        if (reportedId == Id)
            return;
        throw new ServerApiException(
            isRejection: false,
            $"{address} belongs to Kafka cluster {reportedId}, but {Resource} is pinned to {Id}; correct the address, "
                + "or set spec.clusterId to use the other cluster"
        )
        {
            Reason = ExternalReasons.ClusterIdMismatch,
        };
    }
}
