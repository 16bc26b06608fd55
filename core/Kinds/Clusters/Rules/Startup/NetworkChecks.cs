using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Checks across the settings of connections and node ids.
/// Source: <c>KafkaConfig.validateValues</c> of Kafka 3.9.2 to 4.3.1.
/// </summary>
internal static class NetworkChecks
{
    private const string QueuedBytes = "queued.max.request.bytes";
    private const string IdleTimeout = "connections.max.idle.ms";
    private const string PerAddress = "max.connections.per.ip";
    private const string ReservedIds = "reserved.broker.max.id";

    public static IEnumerable<StartupCheck> All =>
        [
            // Zero or less turns the limit of the queue off, and less than zero turns the idle timeout off.
            StartupCheck
                .AtMost("socket.request.max.bytes", QueuedBytes)
                .When(config => config.Number(QueuedBytes) > 0),
            StartupCheck
                .Below("connection.failed.authentication.delay.ms", IdleTimeout)
                .When(config => config.Number(IdleTimeout) >= 0),
            new([PerAddress], CheckConnectionsAllowed),
            new StartupCheck([ReservedIds], CheckReservedBrokerIds).When(config => config.UsesZooKeeper),
        ];

    private static Finding? CheckConnectionsAllowed(BrokerConfig config)
    {
        const string Overrides = ConnectionOverrides.Name;
        var hasNoOverrides = !config.IsSet(Overrides) || config.Text(Overrides)?.Trim(',', ' ') is "";
        return config.Number(PerAddress) == 0 && hasNoOverrides
            ? config.Invalid(PerAddress, $"must be at least 1 unless {Overrides} lists an address")
            : null;
    }

    private static Finding? CheckReservedBrokerIds(BrokerConfig config)
    {
        var highestId = config.Cluster.BrokerIds().Max;
        return config.Number(ReservedIds) < highestId
            ? config.Invalid(ReservedIds, $"must be at least {highestId}, the highest broker id")
            : null;
    }
}
