using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// Blocks the Schemas of a registry that has lost schema IDs. Such a registry would assign those IDs again, and
/// consumers would then decode existing records with the wrong schema. Pure.
/// </summary>
public static class SchemaIdPlanning
{
    public const string SchemaIdsLost = nameof(SchemaIdsLost);

    /// <summary>Returns whether a status records an ID that may be lost.</summary>
    public static bool Affects(SchemaIdLoss loss, SchemaStatus? status) =>
        RecordedIds.In(status, loss.Acceptance).Any(entry => entry.Id > loss.IntactUpTo);

    /// <summary>Describes the loss and its remedies. It names no subject, which could be another tenant's.</summary>
    public static BlockReason Explain(SchemaIdLoss loss, ResourceKey registry) =>
        new(
            SchemaIdsLost,
            $"{registry} has lost schema IDs that existing records may use: ID {loss.Id} "
                + (loss.IsReassigned ? "now belongs to another schema" : "no longer exists")
                + ", so no schema is registered; restore the registry from its backup, or accept that those records "
                + "become unreadable by setting the registry's annotation "
                + $"{Approval.LineFor(IdLossAcceptances.Result)}, with a date that it has not had"
        );

    /// <summary>Returns the change of a Schema that the loss stops, or null if it is planned as usual.</summary>
    /// <param name="registers">Whether the usual plan would register the schema.</param>
    internal static Change? Plan(ResourceDifference difference, Schema schema, SchemaIdLoss? loss, bool registers)
    {
        if (
            loss is null
            || loss.Context != RecordedIds.ContextOf(schema)
            || loss.RepairableSchema == schema.LookupHash()
        )
            return null;
        var status = difference.Live is { } live ? (LiveRelatedResources.Read(live) as Schema)?.Status : null;
        var isAffected = Affects(loss, status);
        if (!isAffected && !registers)
            return null;

        // Only a worker can settle the status. It then finds the same loss.
        var isUnsettled = difference.IsUnsettled || difference.ClusterMissingSince is not null;
        if (isUnsettled && difference is { ChangeId: null, MustApply: false })
        {
            var occurrence = ExternalDifferences.None with { Versions = [difference.ClusterMissingSince ?? ""] };
            return difference.ToChange([], occurrence, null);
        }

        var differences = ExternalDifferences.None with { Versions = [SchemaIdsLost] };
        if (isAffected && difference.IsManifestApplied)
            differences = differences.With([
                new FieldDelta("registry.id", null, JsonSerializer.SerializeToElement(status!.Id)),
            ]);
        return difference.ToChange([], differences, Explain(loss, schema.RegistryKey));
    }
}
