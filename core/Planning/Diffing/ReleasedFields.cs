namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Finds the fields that a field manager applied earlier and that are no longer desired. A server-side apply would
/// remove them. Immutable. Source: https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management.
/// The names of owned fields (<c>f:</c> for a field, <c>k:</c> for an entry by key, <c>v:</c> for an entry by value)
/// follow sigs.k8s.io/structured-merge-diff/v4/fieldpath.
/// </summary>
/// <param name="includesPodFieldParts">
/// Whether to also find what is removed from the atomic values of a pod template, such as one key of its
/// <c>nodeSelector</c>. The managed fields show which values are atomic.
/// </param>
internal readonly struct ReleasedFields(KubeObject live, ImmutableArray<string> ignoredKeys, bool includesPodFieldParts)
{
    private readonly bool _isOwnKind = live.Key.Type.Group == ResourceKinds.Group;

    public void Collect(KubeObject desired, string fieldManager, ref DeltaCollector deltas)
    {
        foreach (var entry in ManagedFields.Of(live))
        {
            if (ManagedFields.IsAppliedBy(entry, fieldManager))
                Walk(ManagedFields.OwnedFields(entry), desired.Json, live.Json, FieldContext.Root, ref deltas);
        }
    }

    /// <summary>Collects the fields that are owned and live, but not desired.</summary>
    /// <param name="context">The context of all three elements.</param>
    public void Walk(
        JsonElement owned,
        JsonElement desired,
        JsonElement current,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        if (owned.ValueKind != JsonValueKind.Object)
            return;
        foreach (var child in owned.EnumerateObject())
        {
            var name = JsonFields.Name(child);
            if (name.StartsWith("f:"u8))
                WalkField(name[2..], child, desired, current, context, ref deltas);
            else if (name.StartsWith("k:"u8))
                WalkEntry(child, desired, current, context, ref deltas);
            else if (name.StartsWith("v:"u8))
                WalkMember(child, desired, current, ref deltas);
        }
    }

    private void WalkField(
        ReadOnlySpan<byte> name,
        JsonProperty owned,
        JsonElement desired,
        JsonElement current,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        if (context == FieldContext.LabelsOrAnnotations && JsonFields.IsAnyOf(name, ignoredKeys))
            return;
        var (desiredValue, currentValue) = (JsonFields.Find(desired, name), JsonFields.Find(current, name));
        var isLeaf = ManagedFields.IsLeaf(owned.Value);
        var inner = context.Enter(name, _isOwnKind);
        var countBefore = deltas.Count;
        Compare(owned.Value, desiredValue, currentValue, isLeaf, inner, ref deltas);
        if (includesPodFieldParts && isLeaf && JsonFields.IsAnyOf(name, AtomicObjects.PodFields))
            AtomicObjects.CollectOmitted(desiredValue, currentValue, inner, ref deltas);
        if (deltas.Count > countBefore)
            deltas.Prefix(countBefore, PathText.Field(context, name));
    }

    private void WalkEntry(
        JsonProperty owned,
        JsonElement desired,
        JsonElement current,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        var (key, keys) = ManagedFields.ParseKey(owned.Name);
        var desiredEntry = JsonFields.FindEntry(desired, key, keys);
        var currentEntry = JsonFields.FindEntry(current, key, keys);
        var isAtomic = context == FieldContext.OwnerReferences && ManagedFields.IsLeaf(owned.Value);
        // An atomic entry, such as an image pull secret, is owned without any of its fields.
        var isAtomicInPod = includesPodFieldParts && owned.Value.IsEmpty();
        var isWhole = isAtomic || isAtomicInPod || ManagedFields.OwnsNodeItself(owned.Value);
        var countBefore = deltas.Count;
        Compare(owned.Value, desiredEntry, currentEntry, isWhole, context, ref deltas);
        if (isAtomic)
            AtomicObjects.CollectOmitted(desiredEntry, currentEntry, FieldContext.Plain, ref deltas);
        if (deltas.Count > countBefore)
            deltas.Prefix(countBefore, PathText.Entry(key, keys));
    }

    private void Compare(
        JsonElement owned,
        JsonElement desired,
        JsonElement current,
        bool isWhole,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        if (current.IsEmpty())
            return;
        if (isWhole && desired.IsMissing())
            deltas.Add(current, default);
        else
            Walk(owned, desired, current, context, ref deltas);
    }

    private static void WalkMember(
        JsonProperty owned,
        JsonElement desired,
        JsonElement current,
        ref DeltaCollector deltas
    )
    {
        var value = ManagedFields.ParseValue(owned.Name);
        if (JsonFields.Contains(current, value) && !JsonFields.Contains(desired, value))
            deltas.Add(value, default, PathText.Member(value));
    }
}
