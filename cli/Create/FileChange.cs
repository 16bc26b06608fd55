namespace GitOpsKafka.Cli.Create;

/// <summary>The new content of the file that has a manifest.</summary>
/// <param name="Fields">The part of the manifest that the command sets.</param>
/// <param name="Notes">One sentence for each choice that the user did not make.</param>
internal sealed record FileChange(string Path, string Text, JsonObject Fields, ImmutableArray<string> Notes)
{
    /// <summary>Returns whether the fields survive rendering. An overlay may change others, and extend lists.</summary>
    public bool TakesEffect(DesiredResource inFile, DesiredResource rendered)
    {
        var fields = Fields.DeepClone();
        var metadata = fields["metadata"]!.AsObject();
        metadata.Remove("name");
        metadata.Remove("namespace");
        return IsKept(fields, inFile.Manifest.ToNode(), rendered.Manifest.ToNode());
    }

    private static bool IsKept(JsonNode? field, JsonNode? written, JsonNode? rendered) =>
        (field, written, rendered) switch
        {
            (JsonObject fields, _, _) => fields.All(entry =>
                IsKept(entry.Value, (written as JsonObject)?[entry.Key], (rendered as JsonObject)?[entry.Key])
            ),
            (_, JsonArray items, JsonArray all) => items.All(item => all.Any(kept => JsonNode.DeepEquals(item, kept))),
            _ => JsonNode.DeepEquals(written, rendered),
        };
}
