using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Sends the canary's requests to the brokers of one cluster. Each call is one request to one broker, without retries.
/// It waits until the broker responds or the caller cancels it, and it does not delay calls to other brokers. Failures
/// throw <see cref="ServerApiException"/>. Implementations are thread-safe.
/// </summary>
public interface ICanaryClient : IDisposable
{
    /// <summary>
    /// Loads the address and the credentials of the cluster if they may have changed. It must succeed once before any
    /// other call. After a failure, the previous ones stay in use.
    /// </summary>
    Task RefreshEndpointAsync(CancellationToken cancellationToken);

    /// <summary>Returns the brokers and the canary topic.</summary>
    /// <param name="broker">The broker to query, or null for the next bootstrap server.</param>
    Task<CanaryMetadata> DescribeAsync(BrokerView? broker, CancellationToken cancellationToken);

    /// <summary>Writes one record to the leader of a partition with <c>acks=all</c>.</summary>
    /// <returns>The offset of the record.</returns>
    Task<long> ProduceAsync(CanaryPartition partition, string value, CancellationToken cancellationToken);

    /// <summary>
    /// Reads records from the leader of a partition. It fails if the topic ID or the leader epoch is outdated, or if
    /// the offset is outside the log.
    /// </summary>
    Task<CanaryFetch> FetchAsync(CanaryPartition partition, long offset, CancellationToken cancellationToken);
}
