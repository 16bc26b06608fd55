namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Finds what an apply removes from the values that it replaces as a whole: an owner reference, the selector of a
/// Service and some fields of a pod, such as its <c>nodeSelector</c>. The managed fields do not name the parts of such
/// a value. None of them has server defaults. Thread-safe. Source: the listType, mapType and structType markers of
/// k8s.io/api and k8s.io/apimachinery.
/// </summary>
internal static class AtomicObjects
{
    /// <summary>
    /// The atomic values of a pod in which the API server sets no defaults, so that every live part was applied.
    /// </summary>
    public static readonly ImmutableArray<string> PodFields =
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

    /// <summary>Collects the keys that an apply removes from a Service's selector, regardless of their owner.</summary>
    public static void CollectSelectorKeys(KubeObject desired, KubeObject live, ref DeltaCollector deltas)
    {
        if (live.Key.Type != ResourceType.Services)
            return;
        var countBefore = deltas.Count;
        CollectOmitted(SelectorOf(desired), SelectorOf(live), FieldContext.Plain, ref deltas);
        deltas.Prefix(countBefore, ".spec.selector");
    }

    /// <summary>
    /// Collects the fields that only the live value has. A list is reported as a whole. It does nothing unless both
    /// values exist.
    /// </summary>
    public static void CollectOmitted(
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

    private static JsonElement SelectorOf(KubeObject service) => service.At("spec", "selector") ?? default;
}
