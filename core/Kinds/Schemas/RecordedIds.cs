namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>The schema IDs that one registry and its live Schemas record in their statuses. Immutable.</summary>
/// <param name="Acceptance">The newest of the registry's <see cref="IdLossAcceptances"/>.</param>
/// <param name="Schemas">The Schemas that have been registered, in no particular order.</param>
public sealed record RecordedIds(string? Acceptance, ImmutableArray<Schema> Schemas)
{
    /// <summary>A substitute Schema for each <see cref="HighestSchemaId"/> in the status of the registry.</summary>
    private ImmutableArray<Schema> Retained { get; init; } = [];

    /// <summary>The contexts that have recorded IDs, in ascending order.</summary>
    public IEnumerable<string> Contexts =>
        Schemas.Concat(Retained).Select(ContextOf).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);

    /// <param name="registry">The live registry; null if it does not exist.</param>
    /// <param name="schemas">Live Schemas of any registries.</param>
    public static RecordedIds Of(ResourceKey key, KubeObject? registry, IEnumerable<KubeObject> schemas) =>
        new(
            registry is null ? null : IdLossAcceptances.FindCurrent(registry),
            [
                .. schemas
                    .Select(LiveRelatedResources.Read)
                    .OfType<Schema>()
                    .Where(schema => schema.Status?.Id is not null && schema.TryParentKey() == key),
            ]
        )
        {
            Retained = [.. ReadRetained(registry).Select(ToSchema)],
        };

    /// <inheritdoc cref="ISchemaIdKind.RetainIds"/>
    internal static IReadOnlyList<HighestSchemaId>? Retain(KubeObject registry, ObservedState observed)
    {
        var schemas = observed.Objects.GetValueOrDefault(ResourceKinds.Schemas, []).Values;
        var highest = Of(ResourceKinds.ResourceOf(registry.Key), registry, schemas)
            .HighestIds()
            .DistinctBy(recorded => ContextOf(recorded.Schema), StringComparer.Ordinal)
            .Select(recorded => new HighestSchemaId
            {
                Id = recorded.Id,
                Subject = recorded.Schema.SubjectName,
                Version = recorded.Entry.Version,
                Fingerprint = recorded.Entry.Fingerprint,
                AcceptedIdLoss = recorded.Schema.Status!.AcceptedIdLoss,
            })
            .ToList();
        return highest.Count == 0 ? null : highest;
    }

    /// <param name="observed">Must contain the Schemas and the kind of the registry.</param>
    public static RecordedIds Of(ResourceKey key, ObservedState observed) =>
        Of(key, observed.Find(ResourceKinds.ObjectOf(key)), observed.OfType(ResourceKinds.Schemas).Values);

    /// <summary>
    /// Returns the IDs of a status, unless their loss was accepted after they were recorded. A status of an earlier
    /// release has only the current ID, without a fingerprint.
    /// </summary>
    public static IReadOnlyList<SchemaIdStatus> In(SchemaStatus? status, string? acceptance)
    {
        if (status?.Id is not { } current || (acceptance is not null && acceptance != status.AcceptedIdLoss))
            return [];
        var ids = status.Ids ?? [];
        return ids.Any(entry => entry.Id == current) ? ids : [.. ids, new SchemaIdStatus { Id = current }];
    }

    /// <summary>Returns the Confluent context of a subject such as ":.eu:orders", or "" for the default one.</summary>
    public static string ContextOf(Schema schema) =>
        schema.SubjectName.Split(':', 3) is ["", ['.', .. var context], _] ? context : "";

    /// <summary>Selects the Schemas of one context. Each context has its own IDs.</summary>
    public RecordedIds InContext(string context) =>
        new(Acceptance, [.. Schemas.Where(schema => ContextOf(schema) == context)])
        {
            Retained = [.. Retained.Where(schema => ContextOf(schema) == context)],
        };

    /// <summary>Returns whether the status has a fingerprint for its current ID.</summary>
    public bool IsComplete(Schema schema) =>
        In(schema.Status, Acceptance).Any(entry => entry.Id == schema.Status!.Id && entry.Fingerprint is not null);

    public IEnumerable<RecordedId> IdsOf(Schema schema) =>
        In(schema.Status, Acceptance).Select(entry => new RecordedId(schema, entry));

    /// <summary>
    /// Returns the highest ID of each Schema, and the retained IDs that no Schema supersedes, in descending order.
    /// </summary>
    public List<RecordedId> HighestIds()
    {
        var live = Schemas
            .Select(schema => IdsOf(schema).MaxBy(recorded => recorded.Id))
            .OfType<RecordedId>()
            .OrderBy(recorded => recorded.Schema.SubjectName, StringComparer.Ordinal)
            .ToList();
        var retained = Retained.SelectMany(IdsOf).Where(earlier => !live.Exists(id => Supersedes(id, earlier)));
        return [.. retained.Concat(live).OrderByDescending(recorded => recorded.Id)];
    }

    /// <summary>Returns the IDs that belonged to another schema at their last check, in descending order.</summary>
    public IEnumerable<RecordedId> ReassignedIds() =>
        Schemas
            .SelectMany(IdsOf)
            .Where(recorded => recorded.Entry.Reassigned == true)
            .OrderByDescending(recorded => recorded.Id);

    private static List<HighestSchemaId> ReadRetained(KubeObject? registry) =>
        registry?.At("status", "highestIds")?.Deserialize<List<HighestSchemaId>>(ResourceJson.Options) ?? [];

    private static Schema ToSchema(HighestSchemaId highest) =>
        new()
        {
            Spec = new SchemaSpec { Subject = highest.Subject },
            Status = new SchemaStatus
            {
                Id = highest.Id,
                Ids =
                [
                    new SchemaIdStatus
                    {
                        Id = highest.Id,
                        Version = highest.Version,
                        Fingerprint = highest.Fingerprint,
                    },
                ],
                AcceptedIdLoss = highest.AcceptedIdLoss,
            },
        };

    /// <summary>The same ID with another fingerprint does not, because it shows that the ID was reassigned.</summary>
    private static bool Supersedes(RecordedId id, RecordedId earlier)
    {
        var isSameSchema = earlier.Entry.Fingerprint is null || earlier.Entry.Fingerprint == id.Entry.Fingerprint;
        return (id.Id > earlier.Id || (id.Id == earlier.Id && isSameSchema))
            && ContextOf(id.Schema) == ContextOf(earlier.Schema);
    }
}

/// <summary>One ID in the status of a Schema. Immutable.</summary>
public sealed record RecordedId(Schema Schema, SchemaIdStatus Entry)
{
    public int Id => Entry.Id;
}
