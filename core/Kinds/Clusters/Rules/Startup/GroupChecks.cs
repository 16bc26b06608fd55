using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Checks across the settings of consumer, share and streams groups.
/// Source: <c>GroupCoordinatorConfig</c>, <c>ShareGroupConfig</c> and <c>KafkaConfig</c> of Kafka 3.9.2 to 4.3.1.
/// </summary>
internal static class GroupChecks
{
    private const string Protocols = "group.coordinator.rebalance.protocols";

    public static IEnumerable<StartupCheck> All =>
        [
            .. TimingChecks("group.consumer"),
            .. TimingChecks("group.share"),
            .. TimingChecks("group.streams"),
            .. WithinLimits("group.share", "record.lock.duration.ms"),
            .. WithinLimits("group.share", "delivery.count.limit"),
            .. WithinLimits("group.share", "partition.max.record.locks"),
            StartupCheck.AtMost("group.share.max.size", "group.share.max.share.sessions"),
            StartupCheck.AtMost("group.streams.num.standby.replicas", "group.streams.max.standby.replicas"),
            StartupCheck.AtMost("offsets.commit.required.acks", "offsets.topic.replication.factor"),
            new([Protocols], CheckRebalanceProtocols),
        ];

    private static IEnumerable<StartupCheck> TimingChecks(string group) =>
        [
            .. WithinLimits(group, "heartbeat.interval.ms"),
            .. WithinLimits(group, "session.timeout.ms"),
            .. WithinLimits(group, "assignment.interval.ms"),
            StartupCheck.Below($"{group}.heartbeat.interval.ms", $"{group}.session.timeout.ms") with
            {
                Releases = ReleaseRange.From(4, 0),
            },
        ];

    private static IEnumerable<StartupCheck> WithinLimits(string group, string name) =>
        [
            StartupCheck.AtMost($"{group}.min.{name}", $"{group}.{name}"),
            StartupCheck.AtMost($"{group}.{name}", $"{group}.max.{name}"),
        ];

    private static Finding? CheckRebalanceProtocols(BrokerConfig config)
    {
        if (config.Items(Protocols) is not { } protocols)
            return null;
        if (!protocols.Contains("classic", StringComparer.Ordinal))
            return config.Invalid(Protocols, "must include \"classic\"");
        if (config.UsesZooKeeper && protocols.Contains("consumer", StringComparer.Ordinal))
            return config.Invalid(Protocols, "\"consumer\" requires KRaft; remove it from a cluster with ZooKeeper");
        return null;
    }
}
