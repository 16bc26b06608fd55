using System.Text.Json;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Planning.Diffing;

/// <summary>
/// Compares the objects that an apply replaces as a whole: an owner reference and the selector of a Service. Neither
/// has server defaults. Thread-safe. Source: the structType and mapType markers of k8s.io/api and k8s.io/apimachinery.
/// </summary>
internal static class AtomicObjects
{
    /// <summary>Collects the keys that an apply removes from a Service's selector, regardless of their owner.</summary>
    public static void CollectSelectorKeys(KubeObject desired, KubeObject live, ref DeltaCollector deltas)
    {
        if (live.Key.Type != ResourceType.Services)
            return;
        var countBefore = deltas.Count;
        CollectOmittedFields(SelectorOf(desired), SelectorOf(live), ref deltas);
        deltas.Prefix(countBefore, ".spec.selector");
    }

    /// <summary>Collects the fields that only the live object has. It does nothing unless both objects exist.</summary>
    public static void CollectOmittedFields(JsonElement desired, JsonElement live, ref DeltaCollector deltas)
    {
        if (desired.ValueKind != JsonValueKind.Object || live.ValueKind != JsonValueKind.Object)
            return;
        foreach (var field in live.EnumerateObject())
        {
            var name = JsonFields.Name(field);
            if (field.Value.IsMissing() || !JsonFields.Find(desired, name).IsMissing())
                continue;
            deltas.Add(field.Value, default);
            deltas.Prefix(deltas.Count - 1, PathText.Field(FieldContext.Plain, name));
        }
    }

    private static JsonElement SelectorOf(KubeObject service) =>
        JsonFields.Find(JsonFields.Find(service.Json, "spec"u8), "selector"u8);
}
