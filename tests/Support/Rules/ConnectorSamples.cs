using GitOpsKafka.Core.Kinds.Connectors;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Provides valid connectors and methods that make small changes to them.</summary>
internal static class ConnectorSamples
{
    /// <summary>A sink that copies the topic <c>orders</c> into the <c>shop</c> database.</summary>
    public static KafkaConnector OrdersOut { get; } =
        new()
        {
            Kind = KafkaConnector.KindName,
            Metadata = new ResourceMetadata { Name = "orders-out", Namespace = "streaming" },
            Spec = new KafkaConnectorSpec
            {
                ConnectRef = new ConnectRef { Name = "etl" },
                Class = "io.aiven.connect.jdbc.JdbcSinkConnector",
                Config = Config(
                    ("topics", "orders"),
                    ("connection.url", "jdbc:postgresql://shop:5432/orders"),
                    ("connection.password", "${secrets:shop:password}")
                ),
            },
        };

    /// <summary>A source that copies another database into the topic <c>orders</c>.</summary>
    public static KafkaConnector OrdersIn { get; } =
        OrdersOut with
        {
            Metadata = new ResourceMetadata { Name = "orders-in", Namespace = "streaming" },
            Spec = OrdersOut.Spec with
            {
                Class = "io.aiven.connect.jdbc.JdbcSourceConnector",
                Config = Config(("topic.prefix", "orders"), ("connection.url", "jdbc:postgresql://legacy:5432/orders")),
            },
        };

    /// <summary>Replaces the whole configuration with the given settings.</summary>
    public static KafkaConnector WithOnlyConfig(
        this KafkaConnector connector,
        params (string Name, string Value)[] settings
    ) => connector with { Spec = connector.Spec with { Config = Config(settings) } };

    /// <summary>Adds the given settings to the configuration, overwriting existing keys.</summary>
    public static KafkaConnector Set(this KafkaConnector connector, params (string Name, string Value)[] settings) =>
        connector.WithOnlyConfig([
            .. settings,
            .. connector
                .Spec.Config.Where(entry => !settings.Any(setting => setting.Name == entry.Key))
                .Select(entry => (entry.Key, entry.Value.Text)),
        ]);

    public static KafkaConnector WithClass(this KafkaConnector connector, string name) =>
        connector with
        {
            Spec = connector.Spec with { Class = name },
        };
}
