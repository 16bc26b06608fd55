using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ConnectorCases
{
    private const string UseSecretReference = "Invalid value: \"<redacted>\": use a ${secrets:NAME:KEY} reference";

    private const string Postgres = "io.debezium.connector.postgresql.PostgresConnector";

    private static readonly KafkaConnect EtlWithPlugins = Etl.WithInstalledPlugins(
        (Postgres, "source"),
        ("com.example.Archive", "sink"),
        ("org.apache.kafka.connect.json.JsonConverter", "converter")
    );

    private static readonly (string, string) SinkUrl = ("connection.url", OrdersOut.Spec.Config["connection.url"].Text);

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "CT-01",
            Create(OrdersOut.WithClass("")),
            "spec.class: Required value: specify the Java class of the connector",
            Create(OrdersOut)
        ),
        Denies(
            "CT-01",
            Create(OrdersOut.Set(("connector.class", "JdbcSink"))),
            "spec.config[connector.class]: Forbidden: use spec.class",
            Create(OrdersOut)
        ),
        Denies(
            "CT-01",
            Create(OrdersOut.Set(("tasks.max", "4"))),
            "spec.config[tasks.max]: Forbidden: use spec.tasksMax",
            Create(WithTasksMax(4))
        ),
        Denies(
            "CT-02",
            Create(WithTasksMax(0)),
            "spec.tasksMax: Invalid value: 0: must be at least 1",
            Create(WithTasksMax(1))
        ),
        Warns(
            "CT-02",
            Create(WithTasksMax(101)),
            "tasksMax 101 exceeds the recommended maximum of 100 per connector",
            Create(WithTasksMax(100))
        ),
        Warns(
            "CT-14",
            Create(OrdersOut with { Spec = OrdersOut.Spec with { ConnectorName = "shop/orders" } }),
            "Kafka Connect 4 cannot change or delete a connector named \"shop/orders\"; "
                + "choose a name without /, % and \\ that is not . or ..",
            Create(OrdersOut with { Spec = OrdersOut.Spec with { ConnectorName = "shop orders" } })
        ),
        Denies(
            "CT-03",
            Create(OrdersOut.Set(("topics.regex", "orders.*"))),
            "spec.config: Forbidden: set either \"topics\" or \"topics.regex\"",
            Create(OrdersOut.WithOnlyConfig(("topics.regex", "orders.*")))
        ),
        Denies(
            "CT-03",
            Create(OrdersOut.WithOnlyConfig(("topics", " "))),
            "spec.config[topics]: Required value: a sink connector must set either topics or topics.regex",
            Create(OrdersIn.WithOnlyConfig())
        ),
        Denies(
            "CT-03",
            Create(OrdersOut.WithOnlyConfig().WithClass("com.example.Archive"), EtlWithPlugins),
            "spec.config[topics]: Required value: a sink connector must set either topics or topics.regex",
            Create(OrdersOut.WithOnlyConfig().WithClass("com.example.Archive"))
        ),
        Denies(
            "CT-03",
            Create(OrdersOut.WithOnlyConfig().WithClass("JdbcSink")),
            "spec.config[topics]: Required value: a sink connector must set either topics or topics.regex",
            Create(OrdersOut.WithOnlyConfig().WithClass("JdbcSource"))
        ),
        Warns(
            "CT-04",
            Create(OrdersIn.Set(("vendor.field", "••••••••"))),
            "spec.config[vendor.field]: looks like the mask of a secret, and would replace that secret; "
                + "use a config provider reference",
            Create(OrdersIn.Set(("transforms.hide.replacement", "********")))
        ),
        Denies(
            "CT-04",
            Create(OrdersIn.Set(("database.password", "hunter2"))),
            $"spec.config[database.password]: {UseSecretReference}",
            Create(OrdersIn.Set(("database.password", "${secrets:shop:password}")))
        ),
        Denies(
            "CT-04",
            Create(OrdersIn.Set(("connection.uri", "mongodb://shop:hunter2@db:27017"))),
            $"spec.config[connection.uri]: {UseSecretReference}",
            Create(OrdersIn.Set(("connection.uri", "mongodb://shop:${secrets:shop:password}@db:27017")))
        ),
        Denies(
            "CT-04",
            Create(OrdersIn.Set(("connection.uri", "mongodb://${secrets:shop:user}:hunter2@db:27017"))),
            $"spec.config[connection.uri]: {UseSecretReference}",
            Create(OrdersIn.Set(("connection.uri", "mongodb://${secrets:shop:login}@db:27017")))
        ),
        Denies(
            "CT-04",
            Create(OrdersIn.Set(("connection.url", "jdbc:mysql://db/shop?user=shop&password=hunter2"))),
            $"spec.config[connection.url]: {UseSecretReference}",
            Create(OrdersIn.Set(("connection.url", "jdbc:mysql://db:3306/shop?user=shop")))
        ),
        Warns(
            "CT-04",
            Create(OrdersIn.Set(("vault.token", "hunter2"))),
            $"spec.config[vault.token]: {UseSecretReference}",
            Create(OrdersIn.Set(("vault.token", "${secrets:vault:token}")))
        ),
        Warns(
            "CT-06",
            Create(OrdersOut.Set(("errors.deadletterqueue.topic.name", "failed")), Etl.InCluster("dev"), Dev),
            "errors.deadletterqueue.topic.replication.factor 3 exceeds the 1 broker of \"dev\"",
            Create(
                OrdersOut.Set(
                    ("errors.deadletterqueue.topic.name", "failed"),
                    ("errors.deadletterqueue.topic.replication.factor", "1")
                ),
                Etl.InCluster("dev"),
                Dev
            )
        ),
        .. from logs in (string[])["true", "false"]
        select Denies(
            "CT-06",
            Create(OrdersOut.Set(("errors.tolerance", "all"))),
            "spec.config[errors.tolerance]: Forbidden: the value all silently drops failed records; configure a dead "
                + "letter queue, or set errors.log.enable to true to log them or to false to accept that",
            Create(OrdersOut.Set(("errors.tolerance", "all"), ("errors.log.enable", logs)))
        ),
        Warns(
            "CT-07",
            Create(OrdersIn.WithClass("io.debezium.connector.postgres.PostgresConnecter"), EtlWithPlugins),
            "spec.class: Not found: \"io.debezium.connector.postgres.PostgresConnecter\": "
                + $"not installed on KafkaConnect \"etl\"; did you mean \"{Postgres}\"?",
            Create(OrdersIn.WithClass(Postgres), EtlWithPlugins)
        ),
        Warns(
            "CT-07",
            Create(OrdersIn.WithClass("Mongo"), EtlWithPlugins),
            "spec.class: Not found: \"Mongo\": not installed on KafkaConnect \"etl\"",
            Create(OrdersIn.WithClass("Mongo"), Etl)
        ),
        Warns(
            "CT-07",
            Create(OrdersIn.WithClass("JsonConverter"), EtlWithPlugins),
            "spec.class: Not found: \"JsonConverter\": not installed on KafkaConnect \"etl\"",
            Create(OrdersIn.WithClass("Postgres"), EtlWithPlugins)
        ),
        Denies(
            "CT-08",
            Create(OrdersIn.Set(("transforms", "unwrap,route"), ("transforms.unwrap.type", "x"))),
            "spec.config[transforms]: Invalid value: \"unwrap,route\": transforms.route.type is not set",
            Create(
                OrdersIn.Set(
                    ("transforms", "unwrap,route"),
                    ("transforms.unwrap.type", "x"),
                    ("transforms.route.type", "x")
                )
            )
        ),
        Denies(
            "CT-08",
            Create(OrdersIn.Set(("transforms.route.type", "x"))),
            "spec.config[transforms.route.type]: Forbidden: \"route\" is not listed in transforms, so it has no effect",
            Create(OrdersIn.Set(("transforms", "route"), ("transforms.route.type", "x")))
        ),
        Denies(
            "CT-08",
            Create(
                OrdersIn.Set(
                    ("transforms", "route"),
                    ("transforms.route.type", "x"),
                    ("transforms.router.type", "x"),
                    ("transforms.router.regex", "y")
                )
            ),
            "spec.config[transforms.router.regex]: Forbidden: \"router\" is not listed in transforms, so "
                + "it has no effect",
            Create(
                OrdersIn.Set(
                    ("transforms", "route,router"),
                    ("transforms.route.type", "x"),
                    ("transforms.router.type", "x"),
                    ("transforms.router.regex", "y")
                )
            )
        ),
        Denies(
            "CT-08",
            Create(WithConditionalTransform()),
            "spec.config[transforms.route.predicate]: Invalid value: \"isOrder\": is not listed in predicates",
            Create(WithConditionalTransform(("predicates", "isOrder"), ("predicates.isOrder.type", "x")))
        ),
        Denies(
            "CT-09",
            Update(
                OrdersIn,
                OrdersIn with
                {
                    Spec = OrdersIn.Spec with { ConnectRef = new ConnectRef { Name = "crm" } },
                }
            ),
            "spec.connectRef: Forbidden: is immutable; create a new KafkaConnector",
            Update(OrdersIn, OrdersIn)
        ),
        Denies(
            "CT-09",
            Update(OrdersIn, WithConnectorName("orders")),
            "spec.connectorName: Forbidden: is immutable; create a new KafkaConnector",
            Update(OrdersIn, WithConnectorName("orders-in"))
        ),
        Warns(
            "CT-10",
            Create(OrdersOut, OrdersIn.Set(SinkUrl)),
            "source \"orders-in\" and sink \"orders-out\" both use topic \"orders\" and the same "
                + "connection.url, so records would loop",
            Create(OrdersOut, OrdersIn)
        ),
        Warns(
            "CT-10",
            Create(OrdersIn.Set(SinkUrl), OrdersOut),
            "source \"orders-in\" and sink \"orders-out\" both use topic \"orders\" and the same "
                + "connection.url, so records would loop",
            Create(OrdersIn.Set(SinkUrl, ("topic.prefix", "customers")), OrdersOut)
        ),
        Warns(
            "CT-10",
            Create(OrdersIn.Set(SinkUrl), SinkOn("crm"), Etl, Etl.Named("crm")),
            "source \"orders-in\" and sink \"orders-out\" both use topic \"orders\" and the same "
                + "connection.url, so records would loop",
            Create(OrdersIn.Set(SinkUrl), SinkOn("crm"), Etl, Etl.Named("crm").InCluster("dev"))
        ),
        LoopCase("connection.uri", "topic"),
        LoopCase("file", "topic"),
        LoopCase("s3.bucket.name", "kafka.topic"),
        LoopCase("gcs.bucket.name", "kafka.topic"),
        Denies(
            "CT-11",
            Create(WithConnectorName("orders-out"), OrdersOut),
            "spec.connectorName: Duplicate value: \"orders-out\": used by KafkaConnector streaming/orders-out",
            Create(WithConnectorName("orders"), OrdersOut)
        ),
        Denies(
            "CT-11",
            Create(OrdersOut, WithConnectorName("orders-out")),
            "metadata.name: Duplicate value: \"orders-out\": used by KafkaConnector streaming/orders-in",
            Create(
                OrdersOut,
                WithConnectorName("orders-out") with
                {
                    Spec = WithConnectorName("orders-out").Spec with { ConnectRef = new ConnectRef { Name = "crm" } },
                }
            )
        ),
    ];

    /// <summary>Returns a case in which a source and a sink share both a topic and an external system.</summary>
    /// <param name="systemKey">The configuration key that names the external system.</param>
    /// <param name="topicKey">The configuration key that names the topic of the source.</param>
    private static RuleCase LoopCase(string systemKey, string topicKey) =>
        Warns(
            "CT-10",
            Create(
                OrdersIn.WithOnlyConfig((topicKey, "orders"), (systemKey, "shop")),
                OrdersOut.WithOnlyConfig(("topics", "orders"), (systemKey, "shop"))
            ),
            "source \"orders-in\" and sink \"orders-out\" both use topic \"orders\" and the same "
                + $"{systemKey}, so records would loop",
            Create(
                OrdersIn.WithOnlyConfig((topicKey, "orders"), (systemKey, "shop")),
                OrdersOut.WithOnlyConfig(("topics", "orders"), (systemKey, "archive"))
            )
        );

    /// <summary>Returns the sink connector, assigned to another KafkaConnect.</summary>
    private static KafkaConnector SinkOn(string connectName) =>
        OrdersOut with
        {
            Spec = OrdersOut.Spec with { ConnectRef = new ConnectRef { Name = connectName } },
        };

    private static KafkaConnector WithTasksMax(int tasksMax) =>
        OrdersOut with
        {
            Spec = OrdersOut.Spec with { TasksMax = tasksMax },
        };

    private static KafkaConnector WithConnectorName(string name) =>
        OrdersIn with
        {
            Spec = OrdersIn.Spec with { ConnectorName = name },
        };

    private static KafkaConnector WithConditionalTransform(params (string Name, string Value)[] predicates) =>
        OrdersIn.Set([
            ("transforms", "route"),
            ("transforms.route.type", "x"),
            ("transforms.route.predicate", "isOrder"),
            .. predicates,
        ]);
}
