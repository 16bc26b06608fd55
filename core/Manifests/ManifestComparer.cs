namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Finds the resources that one commit added, changed or removed. It parses only the documents whose text differs.
/// Comments, formatting and a move to another file are no change. Not thread-safe.
/// </summary>
/// <param name="maxCharacters">The length of the documents that may be parsed.</param>
public sealed class ManifestComparer(string? defaultNamespace, int maxCharacters)
{
    private readonly ManifestLimits _limits = ManifestLimits.Default with { DefaultNamespace = defaultNamespace };
    private readonly List<Version> _before = [];
    private readonly List<Version> _after = [];

    /// <summary>The length of the documents that were parsed.</summary>
    public int ParsedCharacters { get; private set; }

    /// <summary>Adds both versions of a changed file. A missing version is empty.</summary>
    /// <returns>False if a differing document is no valid resource, or if the limit is reached.</returns>
    public bool TryAdd(string file, string before, string after)
    {
        var oldDocuments = DocumentsOf(before);
        var newDocuments = DocumentsOf(after);
        var removed = oldDocuments.Except(newDocuments, StringComparer.Ordinal).ToList();
        var added = newDocuments.Except(oldDocuments, StringComparer.Ordinal).ToList();
        var length = removed.Concat(added).Sum(document => document.Length);
        if (length > maxCharacters - ParsedCharacters)
            return false;
        ParsedCharacters += length;
        if (Parse(file, removed) is not { } oldVersions || Parse(file, added) is not { } newVersions)
            return false;
        _before.AddRange(oldVersions);
        _after.AddRange(newVersions);
        return true;
    }

    /// <summary>Returns the resources that differ, each with its file.</summary>
    public ImmutableDictionary<ResourceKey, string> FindEdits() =>
        Missing(_after, _before)
            .Concat(Missing(_before, _after))
            .DistinctBy(version => version.Key)
            .ToImmutableDictionary(version => version.Key, version => version.File);

    private static IEnumerable<Version> Missing(List<Version> versions, List<Version> others) =>
        versions.ExceptBy(others.Select(other => (other.Key, other.Hash)), version => (version.Key, version.Hash));

    private static List<string> DocumentsOf(string text) =>
        [.. YamlDocuments.Split(text).Select(document => document.Text)];

    private List<Version>? Parse(string file, List<string> documents)
    {
        var versions = new List<Version>();
        foreach (var document in documents)
        {
            var parsed = ManifestParser.Parse(file, Encoding.UTF8.GetBytes(document), _limits);
            // Another kind of document, such as a kustomization, can change what is rendered.
            if (!parsed.Errors.IsEmpty || !parsed.Skipped.IsEmpty || (parsed.Resources.IsEmpty && HasContent(document)))
                return null;
            versions.AddRange(parsed.Resources.Select(desired => new Version(desired.Key, desired.Hash, file)));
        }

        return versions;
    }

    private static bool HasContent(string document) =>
        document.Split('\n').Any(line => line.Trim() is not ("" or "---" or ['#', ..]));

    private sealed record Version(ResourceKey Key, string Hash, string File);
}
