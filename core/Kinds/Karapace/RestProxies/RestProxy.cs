using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Karapace.RestProxies;

/// <summary>A REST proxy, which provides HTTP access to a Kafka cluster. Immutable.</summary>
[Description("A REST proxy that lets clients produce and consume records over HTTP.")]
public sealed record RestProxy : Resource
{
    public const string KindName = "RestProxy";

    [Required]
    public RestProxySpec Spec { get; init; } = new();

    public RestProxyStatus? Status { get; init; }
}

public sealed record RestProxySpec : HttpService
{
    [DefaultValue(8082), Range(1024, 65535), Description("Port that the proxy listens on, from 1024 to 65535.")]
    public int Port { get; init; } = 8082;

    [MaxLength(5)]
    [Description(
        "Record formats that clients need; avro, jsonschema and protobuf require schemaRegistryRef. "
            + "The list does not restrict clients: the proxy serves every format that it can."
    )]
    public IReadOnlyList<RecordFormat> Formats { get; init; } = [];

    [Description("The SchemaRegistry that stores the record schemas.")]
    public ObjectRef? SchemaRegistryRef { get; init; }

    [Description("Configures the proxy's producers.")]
    public ProxyProducer Producer { get; init; } = new();

    [Description("Configures the proxy's consumers.")]
    public ProxyConsumer Consumer { get; init; } = new();

    [MaxLength(32)]
    [Description(
        "Maximum HTTP request size in bytes, as a Kubernetes quantity such as 1Mi. "
            + "Defaults to Karapace's own limit."
    )]
    public Quantity? MaxRequestBytes { get; init; }

    [DefaultValue(false)]
    [Description(
        "If true, requests from one client always go to the same pod. "
            + "Consumers need this if there is more than one pod."
    )]
    public bool SessionAffinity { get; init; }
}

public enum RecordFormat
{
    [JsonStringEnumMemberName("binary")]
    Binary,

    [JsonStringEnumMemberName("json")]
    Json,

    [JsonStringEnumMemberName("avro")]
    Avro,

    [JsonStringEnumMemberName("jsonschema")]
    JsonSchema,

    [JsonStringEnumMemberName("protobuf")]
    Protobuf,
}

public sealed record ProxyProducer
{
    [MaxLength(512)]
    [Description(
        "Producer configuration. The supported keys are acks (defaults to all), compression.type, linger.ms "
            + "and max.request.size."
    )]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();
}

public sealed record ProxyConsumer
{
    [MaxLength(512)]
    [Description(
        "Consumer configuration. Keys that the operator manages or that the proxy does not " + "support are rejected."
    )]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();

    [DefaultValue("5m"), MinLength(2), MaxLength(16), Duration]
    [Description("Time after which an idle consumer instance is deleted, such as 5m.")]
    public string IdleTimeout { get; init; } = "5m";
}

public sealed record RestProxyStatus : HttpServiceStatus;
