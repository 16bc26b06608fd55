using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Core.Kinds.Karapace.Registries;

/// <summary>A schema registry, in which clients look up the schema of a record by its ID. Immutable.</summary>
[Description("A schema registry that stores its schemas in a Kafka topic.")]
public sealed record SchemaRegistry : Resource, IServerResource
{
    public const string KindName = "SchemaRegistry";

    [Required]
    public SchemaRegistrySpec Spec { get; init; } = new();

    public SchemaRegistryStatus? Status { get; init; }

    ServerIdentity IServerResource.Identity => ServerIdentity.OfUrl(Status?.Url);
}

public sealed record SchemaRegistrySpec : HttpService
{
    [DefaultValue(8081), Range(1024, 65535), Description("Port that the registry listens on, from 1024 to 65535.")]
    public int Port { get; init; } = 8081;

    [DefaultValue("_schemas"), MinLength(1), MaxLength(249), Description("Topic that stores the schemas. Immutable.")]
    public string Topic { get; init; } = "_schemas";

    [DefaultValue(SchemaCompatibility.Backward)]
    [Description(
        "Default compatibility level for subjects. BACKWARD, FORWARD and FULL check a new schema against the "
            + "previous version, and their _TRANSITIVE variants check it against all previous versions. "
            + "NONE disables the check."
    )]
    public SchemaCompatibility Compatibility { get; init; } = SchemaCompatibility.Backward;

    [DefaultValue(SchemaMode.ReadWrite)]
    [Description("Mode of the registry. Only READWRITE is supported. READONLY and IMPORT are rejected.")]
    public SchemaMode Mode { get; init; }
}

public sealed record SchemaRegistryStatus : HttpServiceStatus
{
    [Description("Number of subjects that are registered by Schema resources.")]
    public int? Subjects { get; init; }

    [Description(HighestSchemaId.ListDescription)]
    public IReadOnlyList<HighestSchemaId>? HighestIds { get; init; }

    [Description(IdLossAcceptances.Description)]
    public IReadOnlyList<string>? AcceptedIdLosses { get; init; }

    [Description("True if spec.compatibility has changed, and the registry has not responded since.")]
    public bool? ConfigPending { get; init; }
}
