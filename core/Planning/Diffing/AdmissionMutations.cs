namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Tracks the changes that mutating admission makes to generated objects, such as an image rewritten to a mirror.
/// The API server attributes such a value to our field manager, so it is indistinguishable from an outdated rendering.
/// The worker therefore records, in an annotation, each field that differs in the response to its own apply. The
/// planner accepts a recorded difference until the rendered value or the live value changes. Pure.
/// </summary>
public static class AdmissionMutations
{
    /// <summary>Annotation with one line per mutated field: a hash of both values, a space, and the path.</summary>
    public const string Annotation = MetadataKeys.Prefix + "admission-mutations";

    private const int HashLength = 16;

    /// <summary>Returns the applied object with an updated annotation, or null if it needs no update.</summary>
    /// <param name="applied">The object that was sent to the API server.</param>
    /// <param name="response">The object that the API server returned for it.</param>
    public static KubeObject? Record(KubeObject applied, KubeObject response)
    {
        var lines = ObjectDiff
            .Between(applied, response, MetadataKeys.FieldManager, MetadataKeys.Provenance)
            .Where(delta => FieldPattern.TryParse(delta.Path) is not { } path || !ProtectedFields.Contain(path))
            .Select(Line);
        var record = string.Join('\n', lines);
        return record == (applied.Annotation(Annotation) ?? "") ? null : Annotated(applied, record);
    }

    /// <summary>Adds the live annotation to the rendered object, so that the next apply does not remove it.</summary>
    internal static KubeObject KeepRecord(KubeObject rendered, KubeObject live) =>
        live.Annotation(Annotation) is { Length: > 0 } record ? Annotated(rendered, record) : rendered;

    /// <summary>Removes the differences that the live object records as mutations.</summary>
    internal static ImmutableArray<FieldDelta> Except(ImmutableArray<FieldDelta> deltas, KubeObject live)
    {
        if (deltas.IsEmpty || live.Annotation(Annotation) is not { } record)
            return deltas;
        var lines = record.Split('\n').ToHashSet(StringComparer.Ordinal);
        return deltas.RemoveAll(delta => lines.Contains(Line(delta)));
    }

    private static string Line(FieldDelta delta)
    {
        JsonElement?[] values = [delta.Before, delta.After];
        return $"{CanonicalJson.Hash(JsonSerializer.SerializeToElement(values))[..HashLength]} {delta.Path}";
    }

    private static KubeObject Annotated(KubeObject rendered, string record)
    {
        var json = rendered.ToNode();
        var metadata = json["metadata"]!.AsObject();
        var annotations = (metadata["annotations"] ??= new JsonObject()).AsObject();
        if (record.Length > 0)
            annotations[Annotation] = record;
        else
            annotations.Remove(Annotation);
        if (annotations.Count == 0)
            metadata.Remove("annotations");
        return KubeObject.Of(rendered.Key.Type, json);
    }
}
