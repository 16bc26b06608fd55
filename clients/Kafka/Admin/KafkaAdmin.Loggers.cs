using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Reads and changes log levels. Each node serves only its own, and a controller does so on its own port (KIP-919).
public sealed partial class KafkaAdmin
{
    public async Task<ImmutableSortedDictionary<string, string>> DescribeLoggersAsync(
        BrokerView node,
        CancellationToken cancellationToken
    )
    {
        var request = ConfigsMessage.ForLoggers(node.Id);
        var response = SingleResponse(
            request.Operation,
            await _unpooledCalls.RequestAsync(node, request, cancellationToken)
        );
        if (response.Error.IsError)
            throw KafkaErrors.ToException(request.Operation, response.Error);
        return response.Settings.ToImmutableSortedDictionary(
            logger => logger.Name,
            logger => logger.Value ?? "",
            StringComparer.Ordinal
        );
    }

    public Task SetLoggersAsync(
        BrokerView node,
        IReadOnlyDictionary<string, string> levels,
        CancellationToken cancellationToken
    )
    {
        var changes = levels.ToDictionary(level => level.Key, string? (level) => level.Value, StringComparer.Ordinal);
        return _unpooledCalls.RequestAsync(node, AlterConfigsMessage.ForLoggers(node.Id, changes), cancellationToken);
    }
}
