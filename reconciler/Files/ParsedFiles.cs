using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// Parses the manifests of one revision after another. A file is parsed again only if its content changed, or the
/// content of a schema file that it names. Files that the newest revision no longer has leave the cache. Not
/// thread-safe.
/// </summary>
internal sealed class ParsedFiles(ManifestReading reading, GitSourceOptions options)
{
    /// <summary>The files of the previous revision, sorted by name.</summary>
    private List<Entry> _cache = [];

    /// <param name="sources">Sorted by name.</param>
    /// <param name="errors">Receives the files that are too large.</param>
    public ParsedCommit Read(IReadOnlyList<ManifestSource> sources, List<ManifestError> errors)
    {
        var next = new List<Entry>(sources.Count);
        var position = 0;
        var files = new List<ManifestFile>(sources.Count);
        var schemas = new SchemaFileLoader(options.MaxTotalBytes);
        var parsedCount = 0;
        var totalBytes = 0L;
        var aliasNodes = 0L;
        foreach (var source in sources)
        {
            var entry = FindCached(source, ref position);
            var size = entry?.Size ?? source.Size;
            if (size > options.MaxFileBytes)
            {
                RejectTooLarge(source, size, files, errors);
                continue;
            }

            totalBytes += size;
            if (totalBytes > options.MaxTotalBytes)
            {
                errors.Add(
                    GitRule.At(
                        source.Name,
                        GitRule.TotalTooLarge,
                        $"the manifest files exceed the total limit of {options.MaxTotalBytes} bytes at this "
                            + "file: split the repository, set Path to a part of it, or raise MaxTotalBytes"
                    )
                );
                break;
            }

            if (entry is null || (entry.Schemas.Length > 0 && !HasSameSchemas(entry, source, schemas)))
            {
                entry = Parse(source, size, schemas);
                parsedCount++;
            }

            next.Add(entry);

            // Parsed files stay in memory, so reading stops at the limit instead of checking it afterward.
            aliasNodes += entry.File.AliasNodes;
            if (aliasNodes > ManifestLimits.Default.MaxAliasNodes)
            {
                RejectAliases(source, entry.File, files, errors);
                break;
            }

            files.Add(entry.File);
        }

        _cache = next;
        return new ParsedCommit(files, parsedCount);
    }

    /// <param name="position">The first cached file that may have the name. It moves past that name.</param>
    private Entry? FindCached(ManifestSource source, ref int position)
    {
        while (position < _cache.Count && string.CompareOrdinal(_cache[position].Name, source.Name) <= 0)
        {
            var cached = _cache[position++];
            if (cached.Name == source.Name)
                return cached.Id is not null && cached.Id == source.Id ? cached : null;
        }
        return null;
    }

    private void RejectTooLarge(ManifestSource source, long size, List<ManifestFile> files, List<ManifestError> errors)
    {
        if (reading.TooLarge is { } describe)
        {
            files.Add(describe(source.Name, size));
            return;
        }

        errors.Add(
            GitRule.At(
                source.Name,
                GitRule.FileTooLarge,
                $"is {size} bytes, which exceeds the limit of {options.MaxFileBytes}: split it, or raise MaxFileBytes"
            )
        );
    }

    private static void RejectAliases(
        ManifestSource source,
        ManifestFile file,
        List<ManifestFile> files,
        List<ManifestError> errors
    )
    {
        // A file that exceeds the limit by itself already has an error with the exact position.
        if (file.AliasNodes > ManifestLimits.Default.MaxAliasNodes)
            files.Add(file);
        else
            errors.Add(RevisionReader.AliasLimitError(source.Name));
    }

    private Entry Parse(ManifestSource source, long size, SchemaFileLoader schemas)
    {
        var uses = new List<SchemaUse>();
        var defaultNamespace = source.Render?.Namespace ?? options.DefaultNamespace;
        var limits = ManifestLimits.Default with
        {
            // The caller has checked the size against the source's own limit, which may be above the default.
            MaxFileBytes = int.MaxValue,
            DefaultNamespace = string.IsNullOrEmpty(defaultNamespace) ? null : defaultNamespace,
            SchemaFiles = Load,
        };
        return new Entry(source.Name, source.Id, size, reading.Parse(source.Name, source.Read(), limits), [.. uses]);

        SchemaFileContent Load(int line, string path)
        {
            var content = schemas.Load(source.FolderAt(line), path);
            uses.Add(new SchemaUse(line, path, content));
            return content;
        }
    }

    private static bool HasSameSchemas(Entry entry, ManifestSource source, SchemaFileLoader schemas)
    {
        var before = schemas.TotalBytes;
        if (entry.Schemas.All(use => schemas.Load(source.FolderAt(use.Line), use.Path) == use.Content))
            return true;
        // Parsing loads the files again, and they must count only once.
        schemas.TotalBytes = before;
        return false;
    }

    private sealed record Entry(string Name, string? Id, long Size, ManifestFile File, SchemaUse[] Schemas);

    private sealed record SchemaUse(int Line, string Path, SchemaFileContent Content);
}

/// <param name="Parsed">The number of files that were not in the cache.</param>
internal sealed record ParsedCommit(IReadOnlyList<ManifestFile> Files, int Parsed);
