using GitOpsKafka.Core.Kinds.Connect;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Provides a valid KafkaConnect and methods that make small changes to it.</summary>
internal static class ConnectSamples
{
    /// <summary>A KafkaConnect that uses the KafkaCluster <c>prod</c>.</summary>
    public static KafkaConnect Etl { get; } =
        new()
        {
            Kind = KafkaConnect.KindName,
            Metadata = new ResourceMetadata { Name = "etl", Namespace = "streaming" },
            Spec = new KafkaConnectSpec
            {
                ClusterRef = new ObjectRef { Name = "prod" },
                RestApi = new RestApiAccess(),
                Secrets = [new ObjectRef { Name = "shop" }],
            },
        };

    public static KafkaConnect Named(this KafkaConnect connect, string name) =>
        connect with
        {
            Metadata = connect.Metadata with { Name = name },
        };

    public static KafkaConnect InCluster(this KafkaConnect connect, string cluster) =>
        connect with
        {
            Spec = connect.Spec with { ClusterRef = new ObjectRef { Name = cluster } },
        };

    /// <summary>Points the KafkaConnect at an external Kafka cluster instead of a KafkaCluster.</summary>
    public static KafkaConnect WithBootstrapServers(this KafkaConnect connect, string servers) =>
        connect with
        {
            Spec = connect.Spec with { ClusterRef = null, BootstrapServers = servers },
        };

    public static KafkaConnect WithGroupId(this KafkaConnect connect, string group) =>
        connect with
        {
            Spec = connect.Spec with { GroupId = group },
        };

    public static KafkaConnect Set(this KafkaConnect connect, params (string Name, string Value)[] settings) =>
        connect with
        {
            Spec = connect.Spec with { Config = Config(settings) },
        };

    public static KafkaConnect WithPlugins(this KafkaConnect connect, params FetchedPlugin[] plugins) =>
        connect with
        {
            Spec = connect.Spec with { Plugins = plugins },
        };

    public static KafkaConnect WithInstalledPlugins(
        this KafkaConnect connect,
        params (string Class, string Type)[] plugins
    ) =>
        connect with
        {
            Status = new KafkaConnectStatus
            {
                ConnectorPlugins =
                [
                    .. plugins.Select(plugin => new ConnectorPlugin { Class = plugin.Class, Type = plugin.Type }),
                ],
            },
        };
}
