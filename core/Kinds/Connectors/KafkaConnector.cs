using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// A connector that runs on the workers of a Connect cluster. Immutable. Source:
/// https://kafka.apache.org/documentation/#connect.
/// </summary>
[Description("A Kafka Connect connector, which copies records into or out of Kafka.")]
public sealed record KafkaConnector : Resource, IServerObject
{
    public const string KindName = "KafkaConnector";

    [Required]
    public KafkaConnectorSpec Spec { get; init; } = new();

    public KafkaConnectorStatus? Status { get; init; }

    ResourceStatus? IServerObject.Status => Status;

    string IServerObject.Name => ConnectorName;

    string? IServerObject.AdoptedName =>
        Status?.State is null || Status.OnlyObserved == true || ExternalReasons.IsFromObserveMode(Status)
            ? null
            : ConnectorName;

    /// <summary>The name in Kafka Connect: <c>spec.connectorName</c>, or <c>metadata.name</c> by default.</summary>
    public string ConnectorName => Spec.ConnectorName ?? Metadata.Name;

    /// <summary>The key of the Connect cluster that runs the connector.</summary>
    public ResourceKey ConnectKey =>
        ResourceKey.Of(
            Spec.ConnectRef.Kind ?? KafkaConnect.KindName,
            Spec.ConnectRef.Namespace ?? Metadata.Namespace,
            Spec.ConnectRef.Name
        );

    /// <summary>As much of the policy of the Connect cluster as follows from its kind.</summary>
    internal ServerPolicy Policy => ServerPolicy.ForKind(Spec.ConnectRef.Kind);
}

public sealed record KafkaConnectorSpec
{
    [Required, Description("The Connect cluster whose workers run the connector. Immutable.")]
    public ConnectRef ConnectRef { get; init; } = new();

    [MinLength(1), MaxLength(249)]
    [Description("Name of the connector in Kafka Connect. Defaults to metadata.name. Immutable.")]
    public string? ConnectorName { get; init; }

    [Required, MinLength(1), MaxLength(512), Description("Java class of the connector (connector.class).")]
    public string Class { get; init; } = "";

    [DefaultValue(1), Range(1, 10_000), Description("Maximum number of tasks for the connector (tasks.max).")]
    public int TasksMax { get; init; } = 1;

    [MaxLength(512)]
    [Description(
        "Connector configuration. Store sensitive values in a Secret that the KafkaConnect lists, and "
            + "reference them as ${secrets:NAME:KEY}. An ExternalKafkaConnect receives the values unchanged, and "
            + "resolves references with its own config providers."
    )]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();

    [MaxLength(64)]
    [Description(
        "Configuration keys that keep the values that Kafka Connect has, such as the passwords of an adopted "
            + "connector. GitOpsKafka never compares, reports or logs these values, and redacts them in the error "
            + "messages of Kafka Connect. The connector must already exist."
    )]
    public IReadOnlyList<string>? PreservedConfig { get; init; }

    [DefaultValue(ConnectorState.Running)]
    [Description("Desired state: running, paused (tasks are suspended) or stopped (tasks are shut down).")]
    public ConnectorState State { get; init; }

    [Description(
        "Restarts the connector and its tasks when they fail. " + "If omitted, they are not restarted automatically."
    )]
    public AutoRestart? AutoRestart { get; init; }

    [Description(
        "Stops the connector, changes its offsets once, and returns it to its state. A request that the resource has "
            + "when it is created is skipped."
    )]
    public OffsetRequest? Offsets { get; init; }

    [DefaultValue(false), Description("If true, the connector cannot be deleted.")]
    public bool DeletionProtection { get; init; }
}

public sealed record AutoRestart
{
    [Range(1, 10_000), Description("Maximum number of consecutive automatic restarts. Unlimited by default.")]
    public int? MaxRestarts { get; init; }
}

public sealed record KafkaConnectorStatus : ResourceStatus
{
    [Description(
        "Connector state that Kafka Connect reports: RUNNING, PAUSED, STOPPED, FAILED, UNASSIGNED or RESTARTING. "
            + "UNKNOWN if Kafka Connect does not respond."
    )]
    public string? State { get; init; }

    [Description("Status of each task of the connector.")]
    public IReadOnlyList<ConnectorTask> Tasks { get; init; } = [];

    [Description("Number of consecutive restarts after a failure.")]
    public int Restarts { get; init; }

    [Description("Only earlier releases wrote it. A worker converts it to a KafkaOperation, and removes it.")]
    public string? RestartedFor { get; init; }

    [Description("Only earlier releases wrote it. A worker converts it to KafkaOperations, and removes it.")]
    public IReadOnlyList<HandledOffsetRequest>? OffsetRequests { get; init; }

    [Description("True until an observed connector is adopted in the mode Manage. Such a connector is never deleted.")]
    public bool? OnlyObserved { get; init; }
}
