using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Planning.Diffing;

/// <summary>
/// Finds what an apply removes from the atomic values of a StatefulSet, such as one key of its <c>nodeSelector</c>. The
/// managed fields do not name the parts of such a value, so <see cref="ReleasedFields"/> cannot find them. The managed
/// fields show which values are atomic. Thread-safe. Source: the listType,
/// mapType and structType markers of k8s.io/api/core/v1/types.go.
/// </summary>
internal static class AtomicPodFields
{
    /// <summary>The values in which the API server sets no defaults, so that every live part was applied.</summary>
    private static readonly ImmutableArray<string> WithoutDefaults =
    [
        "nodeSelector",
        "tolerations",
        "nodeSelectorTerms",
        "requiredDuringSchedulingIgnoredDuringExecution",
        "preferredDuringSchedulingIgnoredDuringExecution",
        "labelSelector",
        "envFrom",
        "secretKeyRef",
        "configMapKeyRef",
    ];

    /// <summary>Returns the removals, sorted by path (ordinal). Empty for objects of other types.</summary>
    public static ImmutableArray<FieldDelta> RemovalsOf(KubeObject desired, KubeObject live, string fieldManager)
    {
        if (live.Key.Type != ResourceType.StatefulSets)
            return [];
        var deltas = default(DeltaCollector);
        foreach (var entry in ManagedFields.Of(live))
        {
            if (ManagedFields.IsAppliedBy(entry, fieldManager))
                Walk(
                    JsonFields.Find(JsonFields.Find(ManagedFields.OwnedFields(entry), "f:spec"u8), "f:template"u8),
                    desired.At("spec", "template") ?? default,
                    live.At("spec", "template") ?? default,
                    ref deltas
                );
        }

        deltas.Prefix(0, ".spec.template");
        return deltas.Count == 0 ? [] : WithoutShared(deltas.SortedByPath(), live, fieldManager);
    }

    private static ImmutableArray<FieldDelta> WithoutShared(
        ImmutableArray<FieldDelta> deltas,
        KubeObject live,
        string fieldManager
    ) => deltas.RemoveAll(delta => FieldOwners.IsSharedBy(live, delta.Path, fieldManager));

    private static void Walk(JsonElement owned, JsonElement desired, JsonElement live, ref DeltaCollector deltas)
    {
        if (owned.ValueKind != JsonValueKind.Object || live.IsMissing())
            return;
        foreach (var child in owned.EnumerateObject())
        {
            var name = JsonFields.Name(child);
            if (name.StartsWith("f:"u8))
                WalkField(name[2..], child.Value, desired, live, ref deltas);
            else if (name.StartsWith("k:"u8))
                WalkEntry(child, desired, live, ref deltas);
        }
    }

    private static void WalkField(
        ReadOnlySpan<byte> name,
        JsonElement owned,
        JsonElement desiredParent,
        JsonElement liveParent,
        ref DeltaCollector deltas
    )
    {
        var (desired, live) = (JsonFields.Find(desiredParent, name), JsonFields.Find(liveParent, name));
        var countBefore = deltas.Count;
        if (!ManagedFields.IsLeaf(owned))
            Walk(owned, desired, live, ref deltas);
        else if (JsonFields.IsAnyOf(name, WithoutDefaults))
            CollectOmitted(desired, live, FieldContext.Spec.Enter(name, isOwnKind: false), ref deltas);
        if (deltas.Count > countBefore)
            deltas.Prefix(countBefore, PathText.Field(FieldContext.Plain, name));
    }

    /// <summary>An atomic entry, such as an image pull secret, is owned without any of its fields.</summary>
    private static void WalkEntry(
        JsonProperty owned,
        JsonElement desiredList,
        JsonElement liveList,
        ref DeltaCollector deltas
    )
    {
        var (key, keys) = ManagedFields.ParseKey(owned.Name);
        var (desired, live) = (JsonFields.FindEntry(desiredList, key, keys), JsonFields.FindEntry(liveList, key, keys));
        var countBefore = deltas.Count;
        if (!desired.IsMissing())
            Walk(owned.Value, desired, live, ref deltas);
        else if (owned.Value.IsEmpty() && !live.IsMissing())
            deltas.Add(live, default);
        if (deltas.Count > countBefore)
            deltas.Prefix(countBefore, PathText.Entry(key, keys));
    }

    /// <summary>Collects the fields that only the live value has. A list is reported as a whole.</summary>
    private static void CollectOmitted(
        JsonElement desired,
        JsonElement live,
        FieldContext context,
        ref DeltaCollector deltas
    )
    {
        if (desired.ValueKind == JsonValueKind.Array && live.ValueKind == JsonValueKind.Array)
        {
            var nested = default(DeltaCollector);
            foreach (var (desiredEntry, liveEntry) in desired.EnumerateArray().Zip(live.EnumerateArray()))
                CollectOmitted(desiredEntry, liveEntry, FieldContext.Spec, ref nested);
            if (nested.Count > 0)
                deltas.Add(live, desired);
        }

        if (desired.ValueKind != JsonValueKind.Object || live.ValueKind != JsonValueKind.Object)
            return;
        foreach (var field in live.EnumerateObject())
        {
            var name = JsonFields.Name(field);
            var countBefore = deltas.Count;
            var value = JsonFields.Find(desired, name);
            if (!value.IsMissing())
                CollectOmitted(value, field.Value, context.Enter(name, isOwnKind: false), ref deltas);
            else if (!field.Value.IsEmpty())
                deltas.Add(field.Value, default);
            if (deltas.Count > countBefore)
                deltas.Prefix(countBefore, PathText.Field(context, name));
        }
    }
}
