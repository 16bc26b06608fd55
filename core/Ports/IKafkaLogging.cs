namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Reads and changes the log levels of one running broker or controller, which keeps them until it stops (KIP-412).
/// Failures throw <see cref="ServerApiException"/>. Implementations are thread-safe.
/// </summary>
public interface IKafkaLogging
{
    /// <summary>Returns the effective level of each logger that the node has created so far.</summary>
    Task<ImmutableSortedDictionary<string, string>> DescribeLoggersAsync(
        BrokerView node,
        CancellationToken cancellationToken
    );

    /// <param name="levels">The new levels. Kafka rejects a logger that it does not list.</param>
    Task SetLoggersAsync(
        BrokerView node,
        IReadOnlyDictionary<string, string> levels,
        CancellationToken cancellationToken
    );
}
