namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>Proposes random edits of a resource in any repository.</summary>
internal static class FieldEditor
{
    private const int MaxAttempts = 40;

    /// <summary>
    /// Sets, changes, empties or removes one field, and adds the preconditions of that field. The product's validation
    /// accepts the edit, and the edit adds no reference to a missing resource.
    /// </summary>
    /// <param name="manifests">A valid repository, which is assumed to be live.</param>
    /// <param name="filter">Selects the fields that may be edited. Null selects all fields.</param>
    /// <returns>Null if no such edit was found.</returns>
    public static ProposedEdit? Propose(
        ManifestSet manifests,
        ResourceKey key,
        Random random,
        Func<SpecField, bool>? filter = null
    )
    {
        // Choosing a section first keeps the many fields of pod templates from crowding out all others.
        var sections = FieldCatalog
            .Default.Fields.Where(field => field.Kind == key.Kind && filter?.Invoke(field) != false)
            .GroupBy(field => field.Id.Split('.')[1], (_, fields) => fields.ToList())
            .ToList();
        var missingReferences = EditValidator.Check(null, manifests).MissingReferences;
        for (var attempt = 0; attempt < MaxAttempts && sections.Count > 0; attempt++)
        {
            var field = Choose(Choose(sections, random), random);
            if (Edit(manifests, key, field, random) is not { } proposed)
                continue;
            var result = EditValidator.Check(manifests, proposed.Manifests);
            if (result.Outcome == EditOutcome.Accepted && result.MissingReferences <= missingReferences)
                return proposed;
        }

        return null;
    }

    private static ProposedEdit? Edit(ManifestSet manifests, ResourceKey key, SpecField field, Random random)
    {
        var manifest = manifests.Get(key);
        var before = field.Read(manifest);
        var values = FieldValues.Default.Of(field, before);
        var isListed = field.IsChoice || !FieldValues.Default.HintedValuesOf(field).IsEmpty;
        List<JsonNode?> options = [.. isListed ? values : values.Take(before is null ? 2 : 1)];
        if (before is not (null or JsonObject { Count: 0 } or JsonArray { Count: 0 }))
        {
            if (!field.IsRequired && !field.MeansTheSame(before, null))
                options.Add(null);
            if (FieldSteps.EmptyValueOf(field) is { } empty)
                options.Add(empty);
        }

        if (options.Count == 0)
            return null;
        var after = Choose(options, random);
        var edit = new FieldEdit(key, field.Path, before?.ToJsonString(), after?.ToJsonString());
        if (after is not null)
            FieldValues.Default.Prepare(manifest, field);
        field.Write(manifest, after);
        return new ProposedEdit(manifests.With(manifest), edit);
    }

    private static T Choose<T>(List<T> options, Random random) => options[random.Next(options.Count)];
}
