using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Schemas;

/// <summary>The schema IDs that the live Schemas of one registry record in their statuses. Immutable.</summary>
/// <param name="Acceptance">The value of <see cref="MetadataKeys.AcceptSchemaIdLoss"/> on the registry.</param>
/// <param name="Schemas">The Schemas that have been registered, in no particular order.</param>
public sealed record RecordedIds(string? Acceptance, ImmutableArray<Schema> Schemas)
{
    /// <param name="registry">The live registry; null if it does not exist.</param>
    /// <param name="schemas">Live Schemas of any registries.</param>
    public static RecordedIds Of(ResourceKey key, KubeObject? registry, IEnumerable<KubeObject> schemas) =>
        new(
            registry?.Annotation(MetadataKeys.AcceptSchemaIdLoss),
            [
                .. schemas
                    .Select(LiveRelatedResources.Read)
                    .OfType<Schema>()
                    .Where(schema => schema.Status?.Id is not null && schema.TryParentKey() == key),
            ]
        );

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
        new(Acceptance, [.. Schemas.Where(schema => ContextOf(schema) == context)]);

    /// <summary>Returns whether the status has a fingerprint for its current ID.</summary>
    public bool IsComplete(Schema schema) =>
        In(schema.Status, Acceptance).Any(entry => entry.Id == schema.Status!.Id && entry.Fingerprint is not null);

    public IEnumerable<RecordedId> IdsOf(Schema schema) =>
        In(schema.Status, Acceptance).Select(entry => new RecordedId(schema, entry));

    /// <summary>Returns the highest ID of each Schema, in descending order.</summary>
    public List<RecordedId> HighestIds() =>
        [
            .. Schemas
                .Select(schema => IdsOf(schema).MaxBy(recorded => recorded.Id))
                .OfType<RecordedId>()
                .OrderByDescending(recorded => recorded.Id)
                .ThenBy(recorded => recorded.Schema.SubjectName, StringComparer.Ordinal),
        ];

    /// <summary>Returns the IDs that belonged to another schema at their last check, in descending order.</summary>
    public IEnumerable<RecordedId> ReassignedIds() =>
        Schemas
            .SelectMany(IdsOf)
            .Where(recorded => recorded.Entry.Reassigned == true)
            .OrderByDescending(recorded => recorded.Id);
}

/// <summary>One ID in the status of a Schema. Immutable.</summary>
public sealed record RecordedId(Schema Schema, SchemaIdStatus Entry)
{
    public int Id => Entry.Id;
}
