namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Reads the resources of a YAML or JSON file as kubectl does, and skips the documents that belong to other tools.
/// It lists every error in the text (<see cref="YamlRules"/>) and the structure (<see cref="CrdSchemas.SchemaRules"/>)
/// with its position. An error in one document leaves the others readable. Pure; thread-safe.
/// </summary>
public static class ManifestParser
{
    /// <param name="file">
    /// The path in the repository, for errors and locations. A <c>.json</c> file that cannot be parsed is an error only
    /// if it names our API group or one of our kinds.
    /// </param>
    public static ManifestFile Parse(string file, ReadOnlyMemory<byte> content, ManifestLimits limits) =>
        content.Length > limits.MaxFileBytes
            ? ManifestFile.TooLarge(file, content.Length, limits)
            : new FileReader(file, limits).Read(content.Span);
}
