namespace GitOpsKafka.Core.Manifests;

/// <summary>The limits of the parser, and the default namespace. docs/limits.md lists them. Immutable.</summary>
public sealed record ManifestLimits
{
    /// <summary>The maximum size of a resource in bytes of JSON, including an inlined schema file.</summary>
    public const int MaxResourceBytes = 600_000;

    public static ManifestLimits Default { get; } = new();

    /// <summary>The maximum size of a file in bytes. Default 32 MiB.</summary>
    public int MaxFileBytes { get; init; } = 32 << 20;

    /// <summary>The maximum number of documents in one file. Default 200,000.</summary>
    public int MaxDocuments { get; init; } = 200_000;

    /// <summary>
    /// The maximum number of values written in one document, which may be a list of resources. Default 1,000,000.
    /// </summary>
    public int MaxDocumentNodes { get; init; } = 1_000_000;

    /// <summary>The maximum number of values in one resource after its aliases are expanded. Default 50,000.</summary>
    public int MaxNodes { get; init; } = 50_000;

    /// <summary>
    /// The maximum number of characters in the keys and strings of one resource after its aliases are expanded. Default
    /// 4,194,304.
    /// </summary>
    public int MaxResourceCharacters { get; init; } = 4 << 20;

    /// <summary>
    /// The maximum number of values that aliases add to one file, and to all files of a revision. Default 1,000,000.
    /// </summary>
    public int MaxAliasNodes { get; init; } = 1_000_000;

    /// <summary>The maximum nesting depth of objects and lists. Default 64.</summary>
    public int MaxDepth { get; init; } = 64;

    /// <summary>
    /// The maximum number of errors that are kept for one file, and for a revision. The rest are only counted. Default
    /// 1,000.
    /// </summary>
    public int MaxErrors { get; init; } = 1_000;

    /// <summary>
    /// The namespace for manifests that do not specify one. Default null: every manifest must specify a namespace.
    /// </summary>
    public string? DefaultNamespace { get; init; }

    /// <summary>
    /// Loads the files that Schemas reference. Default null: <c>spec.schemaFile</c> is not resolved, and a rule denies
    /// it.
    /// </summary>
    public SchemaFileResolver? SchemaFiles { get; init; }
}
