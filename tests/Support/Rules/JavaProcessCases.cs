using GitOpsKafka.Core.Kinds.Clusters;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class JavaProcessCases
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
            Create(Cluster(Debug("kafka.request.logger"))),
            "spec.brokers.logging: kafka.request.logger writes requests with SCRAM credentials "
                + "to the log at level DEBUG",
            Create(Cluster(Debug("kafka")))
        ),
        Warns(
            "GEN-141",
            Create(Options("-XX:MaxRAMPercentage=75")),
            "spec.brokers.jvm.options[0]: \"-XX:MaxRAMPercentage=75\" has no effect on the heap limit, because -Xmx "
                + "is always set; set jvm.heap instead",
            Create(Options("-XX:MaxDirectMemorySize=1g"))
        ),
        Warns(
            "GEN-141",
            Create(Options("-mx4g")),
            "spec.brokers.jvm.options[0]: \"-mx4g\" overrides the heap; set jvm.heap instead",
            Create(Options("-Xss1m"))
        ),
        Warns(
            "GEN-141",
            Create(Etl with { Spec = Etl.Spec with { Template = ToolOptions("-Da=1 -Xmx4g") } }, Prod),
            "spec.template.extraEnv[0]: the heap option in JAVA_TOOL_OPTIONS has no effect on the heap limit, because "
                + "-Xmx is always set; set jvm.heap instead",
            Create(Etl with { Spec = Etl.Spec with { Template = ToolOptions("-Da=1") } }, Prod)
        ),
        Denies(
            "GEN-141",
            Create(Options("-Xmx4g")),
            "spec.brokers.jvm.options[0]: Invalid value: \"-Xmx4g\": set jvm.heap instead",
            Create(Options("-Xmn1g"))
        ),
        Denies(
            "GEN-141",
            Create(Options("-Da=1 -Db=2")),
            "spec.brokers.jvm.options[0]: Invalid value: \"-Da=1 -Db=2\": must be one option that starts with - and "
                + "has no spaces",
            Create(Options("-Da=$(id)"))
        ),
        Denies(
            "GEN-141",
            Create(Options("-Djavax.net.ssl.keyStorePassword=hunter2")),
            "spec.brokers.jvm.options[0]: Invalid value: contains a secret; mount a Secret, and name its file in "
                + "-XX:VMOptionsFile",
            Create(Options("-Djavax.net.ssl.keyStore=/keys/client.p12"))
        ),
        Denies(
            "CN-23",
            Create(Etl with { Spec = Etl.Spec with { Logging = Debug("root") } }, Prod),
            "spec.logging.loggers: Invalid value: \"root\": set logging.level instead",
            Create(Etl with { Spec = Etl.Spec with { Logging = Json } }, Prod)
        ),
    ];

    private static PodTemplate ToolOptions(string value) =>
        new() { ExtraEnv = [new() { Name = "JAVA_TOOL_OPTIONS", Value = value }] };

    private static KafkaCluster Options(string option) =>
        Prod.Brokers(Prod.Spec.Brokers with { Jvm = Prod.Spec.Brokers.Jvm! with { Options = [option] } });

    private static Logging Debug(string logger) =>
        new() { Loggers = new Dictionary<string, LoggerLevel> { [logger] = LoggerLevel.Debug } };

    private static KafkaCluster Cluster(Logging logging) => Prod.Brokers(Prod.Spec.Brokers with { Logging = logging });
}
