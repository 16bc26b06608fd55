namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Converts the fields that a <c>managedFields</c> entry owns to paths in the format of <see cref="ObjectDiff"/>.
/// Thread-safe.
/// </summary>
internal static class OwnedPaths
{
    /// <summary>Returns whether the entry owns the field, a part of it, or a value that contains it.</summary>
    public static bool Overlap(JsonElement entry, ResourceType type, string path) =>
        Of(entry, type).Any(owned => PathText.IsWithin(owned, path) || PathText.IsWithin(path, owned));

    /// <summary>Returns the paths of the values that the entry owns without naming any of their parts.</summary>
    public static IEnumerable<string> Of(JsonElement entry, ResourceType type) =>
        LeafPaths(ManagedFields.OwnedFields(entry), "", FieldContext.Root, type.Group == ResourceKinds.Group)
            .Select(PathText.Complete);

    private static IEnumerable<string> LeafPaths(JsonElement owned, string path, FieldContext context, bool isOwnKind)
    {
        foreach (var child in owned.ValueKind == JsonValueKind.Object ? owned.EnumerateObject() : default)
        {
            var (step, next) = ParseStep(child.Name, context, isOwnKind);
            if (step is null)
                continue;
            // A patch that creates the map of annotations keeps it after losing its keys, and owns no other key.
            if (ManagedFields.IsLeaf(child.Value) && next != FieldContext.LabelsOrAnnotations)
                yield return path + step;
            foreach (var leaf in LeafPaths(child.Value, path + step, next, isOwnKind))
                yield return leaf;
        }
    }

    private static (string? ParseStep, FieldContext Next) ParseStep(
        string name,
        FieldContext context,
        bool isOwnKind
    ) =>
        name switch
        {
            ['f', ':', ..] => FieldStep(System.Text.Encoding.UTF8.GetBytes(name[2..]), context, isOwnKind),
            ['k', ':', ..] => ManagedFields.ParseKey(name) is var (key, keys)
                ? (PathText.Entry(key, keys), context)
                : default,
            ['v', ':', ..] => (PathText.Member(ManagedFields.ParseValue(name)), context),
            _ => (null, context),
        };

    private static (string? ParseStep, FieldContext Next) FieldStep(
        byte[] name,
        FieldContext context,
        bool isOwnKind
    ) => (PathText.Field(context, name), context.Enter(name, isOwnKind));
}
