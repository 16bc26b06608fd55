namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// The broker settings that GitOpsKafka generates, or for which the spec has dedicated fields. Users may not set them.
/// </summary>
public static class ManagedSettings
{
    private static readonly string[] Names =
    [
        "listeners",
        "port",
        "host.name",
        "node.id",
        "process.roles",
        "log.dir",
        "log.dirs",
        "early.start.listeners",
        "broker.id",
        "broker.rack",
    ];

    private static readonly string[] Prefixes =
    [
        "advertised.",
        "listener.",
        "inter.broker.listener.",
        "control.plane.listener.",
        "controller.listener.",
        "controller.quorum.",
        "security.",
        "sasl.",
        "ssl.",
        "authorizer.",
        "super.users",
        "principal.builder.",
        "password.",
        "zookeeper.",
        "metadata.log.dir",
        "cordoned.log.dir",
        "broker.id.",
        "client.quota.callback.",
        "inter.broker.protocol.",
        "unstable.",
    ];

    /// <summary>
    /// Tuning settings under the managed prefixes that users may set, because they affect neither identity nor
    /// security.
    /// </summary>
    private static readonly string[] Exceptions =
    [
        "controller.quorum.election.backoff.max.ms",
        "controller.quorum.election.timeout.ms",
        "controller.quorum.fetch.timeout.ms",
        "controller.quorum.request.timeout.ms",
        "controller.quorum.retry.backoff.ms",
        "controller.quorum.append.linger.ms",
        "controller.quorum.fetch.max.bytes",
        "controller.quorum.fetch.snapshot.max.bytes",
        "sasl.server.max.receive.size",
        "ssl.cipher.suites",
        "ssl.enabled.protocols",
        "ssl.protocol",
        "zookeeper.connection.timeout.ms",
        "zookeeper.max.in.flight.requests",
        "zookeeper.session.timeout.ms",
    ];

    private static readonly string[] TopicSettingNames =
    [
        "leader.replication.throttled.replicas",
        "follower.replication.throttled.replicas",
    ];

    /// <summary>Returns whether users may not set this broker setting.</summary>
    public static bool IsManaged(string name) =>
        (Names.Contains(name) || Array.Exists(Prefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal)))
        && !Exceptions.Contains(name);

    /// <summary>
    /// Returns whether users may not set this topic setting. The worker sets it while it reassigns partitions.
    /// </summary>
    public static bool IsManagedTopicSetting(string name) => TopicSettingNames.Contains(name);
}
