using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Topics;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ConnectStateTopicCases
{
    private const string StoresState = "because KafkaConnect etl stores its state in topic";

    private const string StoresHistory =
        "because KafkaConnector orders-in stores its schema history in topic \"history\"";

    private static readonly KafkaTopic Compacted = Orders.Set(("cleanup.policy", "compact"));

    private static readonly KafkaTopic History = Orders.Named("history").Partitions(1).Set(("retention.ms", "-1"));

    private static readonly KafkaConnector Debezium = OrdersIn.Set(("schema.history.internal.kafka.topic", "history"));

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "CN-32",
            Create(Compacted.Named("etl-configs"), Etl),
            $"spec.partitions: Forbidden: must be 1, {StoresState} \"etl-configs\"",
            Create(Compacted.Named("etl-offsets"), Etl)
        ),
        Denies(
            "CN-32",
            Create(Orders.Named("etl-offsets"), Etl),
            $"spec.config[cleanup.policy]: Forbidden: must be compact, {StoresState} \"etl-offsets\"",
            Create(Orders.Named("etl-offsets"), Etl.InCluster("dev"))
        ),
        Denies(
            "CN-32",
            Create(Compacted.Named("state"), Etl.Set(("config.storage.topic", "state"))),
            $"spec.partitions: Forbidden: must be 1, {StoresState} \"state\"",
            Create(Compacted.Named("state"), Etl.Set(("offset.storage.topic", "state")))
        ),
        Denies(
            "CT-18",
            Create(Orders.Named("state"), OrdersIn.Set(("offsets.storage.topic", "state")), Etl),
            "spec.config[cleanup.policy]: Forbidden: must be compact, because KafkaConnector orders-in stores its "
                + "offsets in topic \"state\"",
            Create(Compacted.Named("state"), OrdersIn.Set(("offsets.storage.topic", "state")), Etl)
        ),
        Denies(
            "CT-17",
            Create(Orders.Named("history").Partitions(1), Debezium, Etl),
            $"spec.config[retention.ms]: Forbidden: must be -1, {StoresHistory}",
            Create(History, Debezium, Etl)
        ),
        Denies(
            "CT-17",
            Create(History.Partitions(3), Debezium, Etl),
            $"spec.partitions: Forbidden: must be 1, {StoresHistory}",
            Create(History.Partitions(3), OrdersIn, Etl)
        ),
        Denies(
            "CT-17",
            Create(History.Set(("cleanup.policy", "compact,delete")), Debezium, Etl),
            $"spec.config[cleanup.policy]: Forbidden: must be delete, {StoresHistory}",
            Create(History.Set(("retention.ms", "157680000000")), Debezium, Etl)
        ),
    ];
}
