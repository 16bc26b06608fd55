namespace GitOpsKafka.Core.Manifests;

/// <summary>The result of parsing one file: its structurally valid resources and all its errors. Immutable.</summary>
public sealed class ManifestFile
{
    internal ManifestFile(string file, ImmutableArray<ManifestDocument> documents, ManifestErrorList errors)
    {
        (File, Documents) = (file, documents);
        Resources = [.. documents.Select(document => document.Desired).OfType<DesiredResource>()];
        (Errors, OmittedErrors) = (errors.ToSorted(), errors.OmittedCount);
    }

    /// <summary>The path of the file in the repository.</summary>
    public string File { get; }

    /// <summary>The documents in file order, without empty and skipped documents.</summary>
    public ImmutableArray<ManifestDocument> Documents { get; }

    /// <summary>The resources in document order. The same key may occur more than once.</summary>
    public ImmutableArray<DesiredResource> Resources { get; }

    /// <summary>
    /// The errors in the text and the structure, sorted by line and column. There are at most
    /// <see cref="ManifestLimits.MaxErrors"/>.
    /// </summary>
    public ImmutableArray<ManifestError> Errors { get; }

    /// <summary>The number of errors beyond that limit.</summary>
    public int OmittedErrors { get; }

    /// <summary>Warnings about the text, sorted and limited like <see cref="Errors"/>.</summary>
    public ImmutableArray<ManifestError> Warnings { get; internal init; } = [];

    /// <summary>The number of warnings beyond that limit.</summary>
    public int OmittedWarnings { get; internal init; }

    /// <summary>The documents that belong to other tools, in order.</summary>
    public ImmutableArray<SkippedDocument> Skipped { get; internal init; } = [];

    /// <summary>The resources that the skipped documents may describe.</summary>
    public ImmutableArray<IgnoredManifest> Hidden { get; internal init; } = [];

    /// <summary>The number of values that aliases add. See <see cref="ManifestLimits.MaxAliasNodes"/>.</summary>
    public long AliasNodes { get; internal init; }

    /// <summary>Returns the result for a file that was not read because it exceeds the size limit.</summary>
    /// <param name="bytes">The size of the file in bytes.</param>
    public static ManifestFile TooLarge(string file, long bytes, ManifestLimits limits)
    {
        var errors = new ManifestErrorList(file, limits.MaxErrors);
        errors.Add(
            default,
            YamlRules.FileTooLarge,
            $"the file has {bytes} bytes, which exceeds the limit of {limits.MaxFileBytes}; split it"
        );
        return new ManifestFile(file, [], errors);
    }
}
