using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// KC-110, KC-111 and KC-113 to KC-116: clusters that keep their metadata in ZooKeeper. KC-001 checks that the number
/// of servers is odd.
/// </summary>
internal static class ZooKeeperRules
{
    private const string NotSupported = "does not support ZooKeeper; remove this field, or use a version before 4.0";
    private const string SizeIsFixed = "servers of a running ensemble cannot be added or removed yet";
    private const string MustBeOne = "must have exactly one volume";

    private static readonly string[] ManagedKeys =
    [
        "dataDir",
        "dataLogDir",
        "clientPort",
        "clientPortAddress",
        "quorumListenOnAllIPs",
        "standaloneEnabled",
        "reconfigEnabled",
        "dynamicConfigFile",
        "peerType",
        "sslQuorum",
        "portUnification",
        "skipACL",
        "electionAlg",
    ];

    private static readonly string[] ManagedPrefixes =
    [
        "server.",
        "group.",
        "weight.",
        "admin.",
        "4lw.",
        "secureClientPort",
        "ssl.",
        "authProvider",
        "quorum.auth.",
        "zookeeper.",
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
                "KC-110",
                Severity.Deny,
                "ZooKeeper requires a Kafka version before 4.0",
                "Kafka 4.0 removed ZooKeeper support, so the brokers would not start.",
                CheckVersion
            )
            .InPolicy(
                new CelConstraint(
                    "spec.zookeeper",
                    "!has(self.spec.zookeeper) || self.spec.version.startsWith('3.')",
                    FieldErrorType.Forbidden,
                    $"Kafka %s {NotSupported}"
                )
                {
                    Value = "self.spec.version",
                }
            ),
        Rule.Forbid<KafkaCluster>(
            "KC-111",
            "spec.zookeeper and spec.controllers are not both set",
            "A cluster keeps its metadata either in ZooKeeper or in a KRaft quorum, and cannot use both.",
            cluster => cluster.Spec is { Zookeeper: not null, Controllers: not null },
            new CelConstraint(
                "spec.zookeeper",
                "!has(self.spec.zookeeper) || !has(self.spec.controllers)",
                FieldErrorType.Forbidden,
                "cannot be combined with spec.controllers, which selects KRaft; remove one of them"
            )
        ),
        Rule.Transition<KafkaCluster>(
                "KC-113",
                Severity.Deny,
                "The number of ZooKeeper servers is immutable",
                "Servers with different lists of ensemble members could elect two leaders.",
                CheckSizeUnchanged
            )
            .InPolicy(
                new CelConstraint(
                    "spec.zookeeper.replicas",
                    "!has(self.spec.zookeeper) || !has(oldSelf.spec.zookeeper) || "
                        + "self.spec.zookeeper.replicas == oldSelf.spec.zookeeper.replicas",
                    FieldErrorType.Invalid,
                    $"cannot change from %d: {SizeIsFixed}"
                )
                {
                    Value = "oldSelf.spec.zookeeper.replicas",
                }
            ),
        Rule.State<KafkaCluster>(
            "KC-114",
            Severity.Deny,
            "The ZooKeeper configuration has no managed keys or control characters",
            "With an overridden key, a server might not find its data or the other servers. "
                + "A line break would inject additional keys into zoo.cfg.",
            CheckConfig
        ),
        Rule.State<KafkaCluster>(
            "KC-115",
            Severity.Warn,
            "A cluster with internalTls does not use ZooKeeper",
            "internalTls encrypts only the traffic between Kafka nodes. "
                + "ZooKeeper traffic stays in clear text and is protected only by a NetworkPolicy.",
            CheckInternalTls
        ),
        Rule.State<KafkaCluster>(
                "KC-116",
                Severity.Deny,
                "A ZooKeeper server has one volume",
                "ZooKeeper stores its data in one directory, so a second volume would stay empty.",
                CheckSingleVolume
            )
            .InPolicy(
                new CelConstraint(
                    "spec.zookeeper.storage.volumes",
                    $"!has(self.spec.zookeeper) || !{NodeGroup.HasVolumes("self.spec.zookeeper")} || "
                        + "size(self.spec.zookeeper.storage.volumes) == 1",
                    FieldErrorType.Invalid,
                    MustBeOne
                )
            ),
    ];

    private static FieldPath Path => FieldPath.Spec.Field("zookeeper");

    private static IEnumerable<Finding> CheckVersion(KafkaCluster cluster, RuleInput input)
    {
        if (
            cluster.Spec.Zookeeper is not null
            && KafkaVersions.Find(cluster.Spec.Version) is { } version
            && !KafkaVersions.IsOlder(version.Text, "4.0")
        )
            yield return Finding.Forbidden(Path, $"Kafka {version.Text} {NotSupported}");
    }

    private static IEnumerable<Finding> CheckSizeUnchanged(KafkaCluster old, KafkaCluster cluster, RuleInput input)
    {
        if (
            old.Spec.Zookeeper is { Replicas: var before }
            && cluster.Spec.Zookeeper is { Replicas: var after }
            && before != after
        )
            yield return Finding.Invalid(Path.Field("replicas"), after, $"cannot change from {before}: {SizeIsFixed}");
    }

    private static IEnumerable<Finding> CheckConfig(KafkaCluster cluster, RuleInput input) =>
        from setting in cluster.Spec.Zookeeper?.Config ?? new Dictionary<string, ConfigValue>()
        where setting.Value is not null
        from finding in CheckSetting(setting.Key, setting.Value.Text)
        select finding;

    private static IEnumerable<Finding> CheckSetting(string name, string text)
    {
        var path = Path.Field("config").Key(string.Concat(name.Select(c => char.IsControl(c) ? '?' : c)));
        if (name.Concat(text).Any(char.IsControl))
            yield return Finding.InvalidWithoutValue(path, "contains a line break or control character");
        else if (
            ManagedKeys.Contains(name, StringComparer.OrdinalIgnoreCase)
            || ManagedPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
        )
            yield return Finding.Forbidden(path, "managed by the operator; remove it");
    }

    private static IEnumerable<Finding> CheckInternalTls(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec is { Zookeeper: not null, InternalTls: true })
            yield return Finding.Remark(
                Path,
                "internalTls does not cover ZooKeeper: brokers connect to it in clear text"
            );
    }

    private static IEnumerable<Finding> CheckSingleVolume(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.Zookeeper?.Storage?.Volumes is { Count: > 1 } volumes)
            yield return Finding.Invalid(
                Path.Field("storage").Field("volumes"),
                Print.Count(volumes.Count, "volume"),
                MustBeOne
            );
    }
}
