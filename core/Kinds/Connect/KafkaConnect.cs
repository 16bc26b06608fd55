using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>
/// A group of Kafka Connect workers, which run connectors. Immutable. Source:
/// https://kafka.apache.org/documentation/#connect.
/// </summary>
[Description("A group of Kafka Connect workers.")]
public sealed record KafkaConnect : Resource, IServerResource
{
    public const string KindName = "KafkaConnect";

    [Required]
    public KafkaConnectSpec Spec { get; init; } = new();

    public KafkaConnectStatus? Status { get; init; }

    ServerIdentity IServerResource.Identity => ServerIdentity.OfUrl(Status?.Url);

    /// <summary>The group ID in Kafka: <c>spec.groupId</c>, or <c>metadata.name</c> by default.</summary>
    public string GroupId => Spec.GroupId ?? Metadata.Name;
}

public sealed record KafkaConnectSpec : StatelessPods
{
    [Description(
        "The KafkaCluster that the workers use, in the same namespace. Cannot be changed to another cluster. "
            + "If omitted, the workers use bootstrapServers."
    )]
    public ObjectRef? ClusterRef { get; init; }

    [MinLength(1), MaxLength(4096)]
    [Description(
        "Comma-separated host:port addresses of an external Kafka cluster. " + "Use this field instead of clusterRef."
    )]
    public string? BootstrapServers { get; init; }

    [Description(
        "CA certificates that verify the brokers at bootstrapServers, in PEM format. "
            + "If omitted, the connection is not encrypted."
    )]
    public SecretValue? TrustedCertificates { get; init; }

    [Description(
        "How the workers authenticate to the brokers at bootstrapServers. " + "If omitted, they connect anonymously."
    )]
    public ClientAuthentication? Authentication { get; init; }

    [
        MaxLength(32),
        RegularExpression(@"^[0-9]+\.[0-9]+\.[0-9]+$", ErrorMessage = "must be a full version such as 4.2.1")
    ]
    [Description(
        "Apache Kafka version of the workers, such as 4.2.1. Defaults to the version of the KafkaCluster, or "
            + "for an external cluster to the latest version that the operator knows."
    )]
    public string? Version { get; init; }

    [MinLength(1), MaxLength(249)]
    [Description(
        "Connect group ID (group.id). Must be unique in the Kafka cluster. Defaults to metadata.name. " + "Immutable."
    )]
    public string? GroupId { get; init; }

    [MinLength(1), MaxLength(249)]
    [Description("Topic that stores connector configurations. Defaults to <groupId>-configs. Immutable.")]
    public string? ConfigStorageTopic { get; init; }

    [MinLength(1), MaxLength(249)]
    [Description("Topic that stores source connector offsets. Defaults to <groupId>-offsets. Immutable.")]
    public string? OffsetStorageTopic { get; init; }

    [MinLength(1), MaxLength(249)]
    [Description("Topic that stores connector and task status. Defaults to <groupId>-status. Immutable.")]
    public string? StatusStorageTopic { get; init; }

    [Description(
        "Who may call the REST API, which runs connectors with the workers' credentials. The field is required if "
            + "the workers log in to Kafka or the cluster has an authorizer."
    )]
    public RestApiAccess? RestApi { get; init; }

    [Description("The SchemaRegistry that converters use.")]
    public ObjectRef? SchemaRegistryRef { get; init; }

    [MaxLength(64)]
    [Description(
        "Plugins that each pod downloads at startup, in addition to those in /opt/kafka/plugins in the image."
    )]
    public IReadOnlyList<FetchedPlugin> Plugins { get; init; } = [];

    [MaxLength(64), Description("Plugins whose files are in OCI images.")]
    public IReadOnlyList<PluginImage>? PluginImages { get; init; }

    [MaxLength(64), Description("Secrets that connector configurations can reference as ${secrets:NAME:KEY}.")]
    public IReadOnlyList<ObjectRef> Secrets { get; init; } = [];

    [Description("JVM options of each pod.")]
    public JvmOptions? Jvm { get; init; }

    [Description("Log levels and format. A level changes without a restart.")]
    public Logging? Logging { get; init; }
}

public sealed record KafkaConnectStatus : StatelessPodsStatus
{
    [Description("Plugins that are installed on the workers.")]
    public IReadOnlyList<ConnectorPlugin> ConnectorPlugins { get; init; } = [];

    [Description(PodLogLevels.FieldDescription)]
    public IReadOnlyList<string>? LogLevelsPending { get; init; }
}
