namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Compares each desired leaf with the live object. Fields that only the live object has are ignored. Immutable.
/// </summary>
internal readonly struct DesiredFields(ResourceType type, ImmutableArray<string> ignoredKeys)
{
    // The API server treats this list as atomic, but the live templates contain defaults (volumeMode, status). Matching
    // them by name lets them be compared like the entries of a keyed list.
    private static readonly ImmutableArray<MergeKey> VolumeClaimTemplateKeys = [new MergeKey("name", "metadata")];

    private readonly bool _isOwnKind = type.Group == ResourceKinds.Group;

    public void CompareObject(JsonElement desired, JsonElement live, FieldContext context, ref DeltaCollector deltas)
    {
        foreach (var field in desired.EnumerateObject())
        {
            var name = JsonFields.Name(field);
            if (
                context.IsIdentity(name)
                || (context == FieldContext.LabelsOrAnnotations && JsonFields.IsAnyOf(name, ignoredKeys))
            )
                continue;
            var countBefore = deltas.Count;
            CompareField(name, field.Value, JsonFields.Find(live, name), context, ref deltas);
            if (deltas.Count > countBefore)
                deltas.Prefix(countBefore, PathText.Field(context, name));
        }
    }

    private void CompareField(
        ReadOnlySpan<byte> name,
        JsonElement desired,
        JsonElement live,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        if (ExactFields.Contain(type, name))
            CompareExactly(desired, live, ref deltas);
        else if (desired.ValueKind == JsonValueKind.Array)
            CompareList(name, desired, live, context.Enter(name, _isOwnKind), ref deltas);
        else
            CompareValue(desired, live, context.Enter(name, _isOwnKind), ref deltas);
    }

    private static void CompareExactly(JsonElement desired, JsonElement live, ref DeltaCollector deltas)
    {
        if (live.IsMissing() || !JsonElement.DeepEquals(desired, live))
            deltas.Add(live, desired);
    }

    private void CompareValue(JsonElement desired, JsonElement live, FieldContext context, ref DeltaCollector deltas)
    {
        if (desired.ValueKind == JsonValueKind.Null)
            return;
        if (desired.ValueKind == JsonValueKind.Object && (live.ValueKind == JsonValueKind.Object || live.IsMissing()))
            CompareObject(desired, live, context, ref deltas);
        else if (desired.ValueKind == JsonValueKind.Array)
            CompareAtomic(desired, live, context, ref deltas);
        else if (!LeafValues.AreEquivalent(desired, live, context))
            deltas.Add(live, desired);
    }

    private void CompareList(
        ReadOnlySpan<byte> name,
        JsonElement desired,
        JsonElement live,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        if (name.SequenceEqual("volumeClaimTemplates"u8))
        {
            CompareEntries(desired, live, VolumeClaimTemplateKeys, context, ref deltas);
            AddExtraEntries(desired, live, ref deltas);
        }
        else if (MergeKeys.Of(type, name) is { IsEmpty: false } keys)
        {
            CompareEntries(desired, live, keys, context, ref deltas);
        }
        else if (name.SequenceEqual("finalizers"u8))
        {
            CompareSet(desired, live, ref deltas);
        }
        else
        {
            CompareAtomic(desired, live, context, ref deltas);
        }
    }

    private void CompareEntries(
        JsonElement desired,
        JsonElement live,
        ImmutableArray<MergeKey> keys,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        foreach (var entry in desired.EnumerateArray())
        {
            var countBefore = deltas.Count;
            var liveEntry = JsonFields.FindEntry(live, entry, keys);
            if (liveEntry.IsMissing())
                deltas.Add(default, entry);
            else
                CompareValue(entry, liveEntry, context, ref deltas);
            if (deltas.Count > countBefore)
                deltas.Prefix(countBefore, PathText.Entry(entry, keys));
        }
    }

    private static void AddExtraEntries(JsonElement desired, JsonElement live, ref DeltaCollector deltas)
    {
        if (live.ValueKind != JsonValueKind.Array)
            return;
        foreach (var entry in live.EnumerateArray())
        {
            if (JsonFields.FindEntry(desired, entry, VolumeClaimTemplateKeys).IsMissing())
                deltas.Add(entry, default, PathText.Entry(entry, VolumeClaimTemplateKeys));
        }
    }

    private static void CompareSet(JsonElement desired, JsonElement live, ref DeltaCollector deltas)
    {
        foreach (var entry in desired.EnumerateArray())
        {
            if (!JsonFields.Contains(live, entry))
                deltas.Add(default, entry, PathText.Member(entry));
        }
    }

    /// <summary>
    /// Compares the entries by position. Fields that only the live entries have are ignored here too, because the API
    /// server also sets defaults inside atomic lists, which would otherwise look like permanent drift.
    /// </summary>
    private void CompareAtomic(JsonElement desired, JsonElement live, FieldContext context, ref DeltaCollector deltas)
    {
        if (desired.GetArrayLength() == 0 && live.IsEmpty())
            return;
        if (!AreEntriesEqual(desired, live, context))
            deltas.Add(live, desired);
    }

    private bool AreEntriesEqual(JsonElement desired, JsonElement live, FieldContext context)
    {
        if (live.ValueKind != JsonValueKind.Array || desired.GetArrayLength() != live.GetArrayLength())
            return false;
        var nested = default(DeltaCollector);
        var liveEntries = live.EnumerateArray();
        foreach (var entry in desired.EnumerateArray())
        {
            liveEntries.MoveNext();
            CompareValue(entry, liveEntries.Current, context, ref nested);
        }

        return nested.Count == 0;
    }
}
