using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Unit.Adapters.Kubernetes;
using static GitOpsKafka.Tests.Unit.Platform.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Unit.Platform.Rules.RuleCase;
using static GitOpsKafka.Tests.Unit.Platform.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Platform.Rules;

internal static class LoggingCases
{
    private static readonly Logging Json = new() { Format = LogFormat.Json };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-172",
            Create(Cluster(Debug("kafka\nlog4j.x"))),
            "spec.brokers.logging.loggers: Invalid value: \"kafka\\nlog4j.x\": "
                + "must be the name of a logger or a package, such as kafka.controller",
            Create(Cluster(Debug("kafka.log.LogManager$")))
        ),
        Denies(
            "KC-172",
            Create(Cluster(Json).Version("3.9.2")),
            "spec.brokers.logging.format: Invalid value: \"json\": needs Kafka 4.0 or later",
            Create(Cluster(Json))
        ),
        Warns(
            "KC-172",
            Create(Cluster(Debug("kafka"))),
            "spec.brokers.logging: kafka.request.logger writes every request with its client and principal "
                + "to the log at level DEBUG",
            Create(Cluster(Debug("kafka.req")))
        ),
        Denies(
            "CN-23",
            Create(Etl with { Spec = Etl.Spec with { Logging = Debug("root") } }, Prod),
            "spec.logging.loggers: Invalid value: \"root\": set logging.level instead",
            Create(Etl with { Spec = Etl.Spec with { Logging = Json } }, Prod)
        ),
    ];

    private static Logging Debug(string logger) =>
        new() { Loggers = new Dictionary<string, LoggerLevel> { [logger] = LoggerLevel.Debug } };

    private static KafkaCluster Cluster(Logging logging) => Prod.Brokers(Prod.Spec.Brokers with { Logging = logging });
}
