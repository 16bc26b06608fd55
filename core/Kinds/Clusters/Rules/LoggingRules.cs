using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-172: the log levels and the log format of the nodes.</summary>
internal static class LoggingRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>("KC-172", Severity.Deny, LoggingChecks.Title, LoggingChecks.Rationale, (cluster, _) =>
            NodeGroup.Of(cluster, role => role.Logging is not null).SelectMany(nodes => Check(cluster, nodes))
        ),
    ];

    private static IEnumerable<Finding> Check(KafkaCluster cluster, NodeGroup nodes)
    {
        var findings = LoggingChecks.Check(nodes.Path, nodes.Role.Logging, cluster.Spec.Version);
        return nodes.Role is ZooKeeperNodes
            ? findings
            :
            [
                .. findings,
                .. CheckExposure(Logging.RequestLogger, LoggerLevel.Debug),
                .. CheckExposure("kafka.server.KafkaApis", LoggerLevel.Trace),
            ];

        IEnumerable<Finding> CheckExposure(string logger, LoggerLevel level) =>
            LoggingChecks.CheckExposure(
                nodes.Path,
                nodes.Role.Logging,
                logger,
                level,
                "requests with SCRAM credentials"
            );
    }
}
