using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>A subject in a schema registry and its latest schema. Immutable.</summary>
[Description("A subject in a schema registry. Each change to its schema is registered as a new version.")]
public sealed record Schema : Resource, IServerObject
{
    public const string KindName = "Schema";

    [Required]
    public SchemaSpec Spec { get; init; } = new();

    public SchemaStatus? Status { get; init; }

    ResourceStatus? IServerObject.Status => Status;

    string IServerObject.Name => SubjectName;

    string? IServerObject.AdoptedName => Status?.Id is null || Status.OnlyObserved == true ? null : SubjectName;

    /// <summary>The subject name in the registry: <c>spec.subject</c>, or <c>metadata.name</c> by default.</summary>
    public string SubjectName => Spec.Subject ?? Metadata.Name;

    /// <summary>The key of the subject's registry.</summary>
    public ResourceKey RegistryKey =>
        ResourceKey.Of(
            Spec.SchemaRegistryRef.Kind ?? SchemaRegistry.KindName,
            Spec.SchemaRegistryRef.Namespace ?? Metadata.Namespace,
            Spec.SchemaRegistryRef.Name
        );

    /// <summary>Returns a hash of the fields that decide which version of a subject is this schema.</summary>
    public string LookupHash() =>
        Planner.Hash([$"{Spec.Type}", Spec.Schema, .. Spec.References.Select(reference => $"{reference}")]);
}

public sealed record SchemaSpec
{
    [Required, Description("The registry that the subject belongs to. Immutable.")]
    public RegistryRef SchemaRegistryRef { get; init; } = new();

    [MinLength(1), MaxLength(512)]
    [Description("Name of the subject, such as orders.v1-value. Defaults to metadata.name. Immutable.")]
    public string? Subject { get; init; }

    [Description(
        "Naming strategy that the subject name must follow: TopicNameStrategy (topic name plus -key or "
            + "-value), RecordNameStrategy (record name) or TopicRecordNameStrategy (topic and record name). "
            + "If omitted, any name is accepted."
    )]
    public SubjectNaming? Naming { get; init; }

    [DefaultValue(SchemaType.Avro), Description("Schema format: AVRO, JSON or PROTOBUF.")]
    public SchemaType Type { get; init; }

    [MaxLength(1_000_000), Description("The schema definition. Required unless schemaFile is set.")]
    public string Schema { get; init; } = "";

    [MinLength(1), MaxLength(1024)]
    [Description(
        "Path to an .avsc, .proto or .json file that contains the schema, relative to the manifest, or to the "
            + "repository root if it starts with /. Supported only for manifests in Git. The extension does not set "
            + "spec.type. A byte order mark is removed, and line endings become LF."
    )]
    public string? SchemaFile { get; init; }

    [MaxLength(256), Description("References to schemas in other subjects.")]
    public IReadOnlyList<SchemaReference> References { get; init; } = [];

    [Description(
        "Compatibility level of the subject. Defaults to the compatibility level of the SchemaRegistry. "
            + "If it is omitted, the subject in an ExternalSchemaRegistry keeps the level that it has."
    )]
    public SchemaCompatibility? Compatibility { get; init; }

    [Description("Mode of the subject. Only READWRITE is supported. Defaults to the mode of the SchemaRegistry.")]
    public SchemaMode? Mode { get; init; }

    [DefaultValue(false), Description("If true, the subject cannot be deleted.")]
    public bool DeletionProtection { get; init; }

    [MaxLength(16), Description("Temporary exceptions from the rules of policies for this schema.")]
    public IReadOnlyList<RuleException>? Exceptions { get; init; }
}

/// <summary>
/// The subject name strategies of serializers. Source:
/// https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/index.html#subject-name-strategy.
/// </summary>
public enum SubjectNaming
{
    TopicNameStrategy,
    RecordNameStrategy,
    TopicRecordNameStrategy,
}

public sealed record SchemaReference
{
    [ListKey, Required, MinLength(1), MaxLength(512)]
    [Description(
        "Name that the schema uses for the reference: a fully qualified name in Avro, a file name in "
            + "Protobuf, or a URL in JSON Schema. Must be unique in the list."
    )]
    public string Name { get; init; } = "";

    [Required, MinLength(1), MaxLength(512), Description("Subject of the referenced schema.")]
    public string Subject { get; init; } = "";

    [Range(1, int.MaxValue)]
    [Description(
        "Version of the referenced schema. If it is omitted, the reference follows the Schema resource of the "
            + "subject in every registry, and each change of that schema also registers a new version of this one."
    )]
    public int? Version { get; init; }
}

public sealed record SchemaStatus : ResourceStatus
{
    [Description("Schema ID, which serializers embed in records.")]
    public int? Id { get; init; }

    [Description("Latest version of the subject.")]
    public int? Version { get; init; }

    [Description("Hash of the schema that was registered with the ID in status.id.")]
    public string? SchemaHash { get; init; }

    [Description("References of the schema that was last registered or rejected, each with its version.")]
    public IReadOnlyList<SchemaReference>? References { get; init; }

    [Description("Schema IDs of the subject's versions, which show whether the registry has lost its data.")]
    public IReadOnlyList<SchemaIdStatus>? Ids { get; init; }

    [Description("The registry's last approval of a loss of IDs when the IDs were recorded.")]
    public string? AcceptedIdLoss { get; init; }

    [Description("True from the mode Observe until the subject is adopted in Manage. Such a subject is never deleted.")]
    public bool? OnlyObserved { get; init; }

    [Description("Compatibility level of the registry when it rejected the schema. Another level causes a retry.")]
    public SchemaCompatibility? RejectedAtLevel { get; init; }
}

public sealed record SchemaIdStatus
{
    [Description("Schema ID.")]
    public int Id { get; init; }

    [Description("Version of the subject that had this ID.")]
    public int Version { get; init; }

    [Description("Hash of the schema that the registry returned for this ID.")]
    public string? Fingerprint { get; init; }

    [Description("True if the registry has since returned another schema for this ID.")]
    public bool? Reassigned { get; init; }
}
