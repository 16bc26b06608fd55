using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// The <c>.sourceignore</c> patterns that apply to one entry. As in Flux, the last pattern that matches the entry or
/// one of its folders decides. Unlike Git, <c>!/apps/kafka/</c> therefore works after <c>/*</c>. Immutable.
/// </summary>
internal sealed class IgnoreRules(ImmutableArray<IgnorePattern> patterns, int lastMatch)
{
    public const string FileName = ".sourceignore";

    private const int MaxBytes = 64 << 10;

    /// <summary>
    /// Limits the cost of matching, because every entry is compared with every pattern of its parent folders.
    /// </summary>
    private const int MaxPatterns = 1_000;

    public bool IsIgnored => lastMatch >= 0 && !patterns[lastMatch].IsNegated;

    /// <summary>Whether a later negated pattern could include something below an ignored folder.</summary>
    public bool MayIncludeChildren => patterns.Skip(lastMatch + 1).Any(pattern => pattern.IsNegated);

    /// <summary>
    /// Returns the rules that a source's path inherits from its parent folders. The path itself is never ignored:
    /// repositories often exclude the Kafka folder so that Flux does not apply it.
    /// </summary>
    public static IgnoreRules Inherited(RepositoryEntry folder, List<ManifestError> errors)
    {
        if (folder.Parent is not { } parent)
            return new IgnoreRules([], -1);
        var rules = Inherited(parent, errors).Enter(parent, errors).For(folder);
        return rules.IsIgnored ? rules.WithoutMatch() : rules;
    }

    /// <summary>Adds the patterns of the folder's own file, if it has one.</summary>
    public IgnoreRules Enter(RepositoryEntry folder, List<ManifestError> errors)
    {
        if (folder.Child(FileName) is not { Kind: EntryKind.File or EntryKind.Link } entry)
            return this;
        if (PathLookup.Of(entry).Entry is not { Kind: EntryKind.File } file)
            return Reject(
                "is a symbolic link that does not resolve to a file in the repository: put the file itself here"
            );
        if (file.Size > MaxBytes)
            return Reject($"is larger than {MaxBytes} bytes: use fewer patterns");
        if (TextFile.Decode(file.Read()) is not { } text)
            return Reject("is not valid UTF-8: save it as UTF-8");

        var depth = RepositoryPath.Split(folder.Path).Length;
        var ownPatterns = text.Split('\n').Select(line => IgnorePattern.Parse(line, depth)).OfType<IgnorePattern>();
        var combined = patterns.AddRange(ownPatterns);
        return combined.Length > MaxPatterns
            ? Reject($"more than {MaxPatterns} patterns apply to this folder: use fewer patterns")
            : new IgnoreRules(combined, lastMatch);

        IgnoreRules Reject(string message)
        {
            errors.Add(GitRule.At(entry.DisplayPath, GitRule.Ignore, message));
            return this;
        }
    }

    /// <summary>Returns the rules for an entry of the folder that these rules belong to.</summary>
    public IgnoreRules For(RepositoryEntry entry)
    {
        if (patterns.IsEmpty)
            return this;
        var path = entry.Path.Split('/');
        for (var index = patterns.Length - 1; index > lastMatch; index--)
        {
            if (patterns[index].Matches(path, entry.Kind is EntryKind.Folder or EntryKind.Submodule))
                return new IgnoreRules(patterns, index);
        }

        return this;
    }

    private IgnoreRules WithoutMatch() => new(patterns, -1);
}
