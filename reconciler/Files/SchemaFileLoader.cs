namespace GitOpsKafka.Reconciler.Files;

/// <summary>Loads the files that Schemas name in <c>spec.schemaFile</c>, for one revision. Not thread-safe.</summary>
/// <param name="maxTotalBytes">The limit for all Schemas together. A file counts once for each Schema.</param>
internal sealed class SchemaFileLoader(long maxTotalBytes)
{
    /// <summary>
    /// The largest file that is loaded. A smaller one that exceeds the size of a resource blocks only its own Schema.
    /// </summary>
    private const int MaxBytes = 1_000_000;

    private static readonly string[] Extensions = [".avsc", ".proto", ".json"];

    /// <summary>The bytes loaded so far.</summary>
    public long TotalBytes { get; set; }

    /// <param name="folder">The folder that a relative path starts from.</param>
    /// <param name="path">The value of the field. A leading slash stands for the repository root.</param>
    public SchemaFileContent Load(RepositoryEntry folder, string path)
    {
        if (!Extensions.Contains(Path.GetExtension(path), StringComparer.OrdinalIgnoreCase))
            return SchemaFileContent.Failed("must name a .avsc, .proto or .json file");
        var start = path.StartsWith('/') ? folder.Root : folder;
        var lookup = PathLookup.Of(start, path.TrimStart('/'));
        if (lookup.Entry is not { } file)
        {
            return SchemaFileContent.Failed(
                $"{lookup.Problem}; the path is relative to {folder.DisplayPath}, "
                    + "or to the repository root if it starts with /"
            );
        }

        if (file.Kind != EntryKind.File)
            return SchemaFileContent.Failed("is a folder; name a file");
        var size = file.Size;
        if (size > MaxBytes)
        {
            return SchemaFileContent.Failed(
                $"has {size} bytes, and the limit is {ManifestLimits.MaxResourceBytes} for the whole Schema; "
                    + "split it with references"
            );
        }

        TotalBytes += size;
        if (TotalBytes > maxTotalBytes)
            return SchemaFileContent.Failed($"the schema files exceed {maxTotalBytes} bytes; raise MaxTotalBytes");

        var text = TextFile.Decode(file.Read());
        if (text is null)
            return SchemaFileContent.Failed("is not valid UTF-8; save it as UTF-8");
        return string.IsNullOrWhiteSpace(text)
            ? SchemaFileContent.Failed("is empty; add the schema to the file")
            : new SchemaFileContent(text, null);
    }
}
