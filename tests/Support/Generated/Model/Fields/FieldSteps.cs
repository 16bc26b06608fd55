namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

internal static class FieldSteps
{
    /// <summary>
    /// Returns the commit for an edit. It lists no edit if both values mean the same, because no effect is then due.
    /// </summary>
    public static HistoryStep Of(
        SpecField field,
        ResourceKey subject,
        JsonNode? before,
        JsonNode? after,
        ManifestSet result
    )
    {
        var edit = new FieldEdit(subject, field.Path, before?.ToJsonString(), after?.ToJsonString());
        var description = edit switch
        {
            { After: null } => $"Remove {field.Path} from {subject}",
            { Before: null } => $"Set {field.Path} of {subject} to {edit.After}",
            _ => $"Change {field.Path} of {subject} to {edit.After}",
        };
        return new HistoryStep(description, result.ToFiles())
        {
            Edits = field.MeansTheSame(before, after) ? [] : [edit],
        };
    }

    /// <summary>Returns the empty value of a map, a list or an object, or null for a scalar.</summary>
    public static JsonNode? EmptyValueOf(SpecField field) =>
        field.Shape switch
        {
            FieldShape.Scalar => null,
            FieldShape.List or FieldShape.ObjectList => new JsonArray(),
            _ => new JsonObject(),
        };
}
