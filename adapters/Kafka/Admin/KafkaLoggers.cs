using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>
/// Reads and changes log levels. Each node serves only its own, and a controller does so on its own port (KIP-919).
/// Thread-safe.
/// </summary>
internal sealed class KafkaLoggers(BrokerCalls calls)
{
    /// <inheritdoc cref="IKafkaLogging.DescribeLoggersAsync"/>
    public async Task<ImmutableSortedDictionary<string, string>> DescribeAsync(
        BrokerView node,
        CancellationToken cancellationToken
    )
    {
        var request = ConfigsMessage.ForLoggers(node.Id);
        if (await calls.RequestAsync(node, request, cancellationToken) is not [var response])
            throw new ServerApiException(isRejection: false, $"{request.Operation}: the node's response is malformed");
        if (response.Error.IsError)
            throw KafkaErrors.ToException(request.Operation, response.Error);
        return response.Settings.ToImmutableSortedDictionary(
            logger => logger.Name,
            logger => logger.Value ?? "",
            StringComparer.Ordinal
        );
    }

    /// <inheritdoc cref="IKafkaLogging.SetLoggersAsync"/>
    public Task SetAsync(
        BrokerView node,
        IReadOnlyDictionary<string, string> levels,
        CancellationToken cancellationToken
    )
    {
        var changes = levels.ToDictionary(level => level.Key, string? (level) => level.Value, StringComparer.Ordinal);
        return calls.RequestAsync(node, AlterConfigsMessage.ForLoggers(node.Id, changes), cancellationToken);
    }
}
