namespace GitOpsKafka.Reconciler.Files;

/// <summary>Checks whether the entries of one commit or working tree can hide a base. Not thread-safe.</summary>
/// <param name="paths">The folders of the source, from the repository root.</param>
internal sealed class HiddenEntries(IReadOnlyList<string> paths, long maxParsedBytes)
{
    private readonly Dictionary<string, IgnoreRules> _rules = new(StringComparer.Ordinal);

    /// <summary>Returns whether the entry is a submodule, cannot be read or is an ignored manifest.</summary>
    public bool IsHidden(RepositoryEntry entry)
    {
        if (entry.Kind != EntryKind.File)
            return PathLookup.Of(entry).Entry is null;
        return FileNames.SuggestsManifests(entry.Name)
            && IgnoredFile.MayHideBase(entry, RulesFor(entry).IsIgnored, maxParsedBytes);
    }

    /// <summary>Errors are dropped, because the reader reports those of the patterns that the source uses.</summary>
    private IgnoreRules RulesFor(RepositoryEntry entry)
    {
        if (entry.Parent is not { } folder || paths.Any(path => RepositoryPath.IsWithin(path, entry.Path)))
            return IgnoreRules.Inherited(entry, []);
        if (!_rules.TryGetValue(folder.Path, out var rules))
            _rules[folder.Path] = rules = RulesFor(folder).Enter(folder, []);
        return rules.For(entry);
    }
}
