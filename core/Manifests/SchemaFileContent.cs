namespace GitOpsKafka.Core.Manifests;

/// <summary>Loads the file that <c>spec.schemaFile</c> names in the document that starts at a line.</summary>
public delegate SchemaFileContent SchemaFileResolver(int line, string path);

/// <summary>The text of a schema file, or the reason why there is none. Immutable.</summary>
public sealed record SchemaFileContent(string? Text, string? Problem)
{
    public static SchemaFileContent Failed(string problem) => new(null, problem);
}
