namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>The schema of one kind. Built once per kind. Immutable and thread-safe.</summary>
public sealed class KindSchema
{
    private static readonly ConcurrentDictionary<string, KindSchema> Cache = new(StringComparer.Ordinal);

    private readonly SchemaProperty _spec;
    private readonly SchemaProperty? _status;

    private KindSchema(ResourceKind kind)
    {
        var fields = ((SchemaNode.Object)SchemaReflection.Of(kind.ClrType)).Properties;
        Description = SchemaReflection.Description(kind.ClrType);
        _spec = fields.Single(field => field.Name == "spec");
        _status = fields.SingleOrDefault(field => field.Name == "status");
        Manifest = ManifestSchema.Manifest(ManifestSchema.OneOf([kind.Type.Kind]), _spec);
        Live = ManifestSchema.Live(_spec);
    }

    /// <summary>The schema of a manifest with an unknown kind. It checks everything except <c>spec</c>.</summary>
    public static SchemaNode UnknownKind { get; } =
        ManifestSchema.Manifest(
            ManifestSchema.OneOf([.. ResourceKinds.All.Select(kind => kind.Type.Kind)]),
            new SchemaProperty("spec", new SchemaNode.Any(), false, null, "")
        );

    public string Description { get; }

    public SchemaNode Spec => _spec.Node;

    /// <summary>The schema of the status, or null for a kind without a status.</summary>
    public SchemaNode? Status => _status?.Node;

    public bool IsSpecRequired => _spec.IsRequired;

    /// <summary>The schema of a manifest. It forbids <c>status</c> and the metadata that the API server sets.</summary>
    public SchemaNode Manifest { get; }

    /// <summary>
    /// The schema of an object that the API server sends. It does not check the metadata and <c>status</c>.
    /// </summary>
    public SchemaNode Live { get; }

    public static KindSchema Of(ResourceKind kind) =>
        Cache.GetOrAdd(kind.Type.Kind, static (_, kind) => new KindSchema(kind), kind);
}
