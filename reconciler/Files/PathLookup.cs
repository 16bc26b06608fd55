namespace GitOpsKafka.Reconciler.Files;

/// <summary>The result of following a path through symbolic links without leaving the repository.</summary>
internal sealed class PathLookup
{
    /// <summary>The maximum number of links on one path, as in Linux. The limit also detects loops of links.</summary>
    private const int MaxLinks = 40;

    private readonly Dictionary<string, string> _links = new(StringComparer.Ordinal);
    private int _linkCount;

    private PathLookup() { }

    /// <summary>The file or folder at the end of the path; null if there is none in the repository.</summary>
    public RepositoryEntry? Entry { get; private set; }

    /// <summary>Whether the path, or a link on it, leaves the repository.</summary>
    public bool IsOutside { get; private set; }

    /// <summary>The path of each link that was followed, and the path of its final target.</summary>
    public IReadOnlyDictionary<string, string> Links => _links;

    /// <summary>Why <see cref="Entry"/> is null, as the end of a sentence about the path.</summary>
    public string Problem { get; private set; } = "does not exist";

    /// <summary>Looks up a reference that is relative to a folder.</summary>
    public static PathLookup Of(RepositoryEntry folder, string reference)
    {
        var lookup = new PathLookup();
        lookup.Entry = RepositoryPath.Combine(folder.Path, reference) is { } path
            ? lookup.Follow(folder.Root, path)
            : lookup.MarkOutside();
        return lookup;
    }

    /// <summary>Looks up the target of a link. Any other entry is its own target.</summary>
    public static PathLookup Of(RepositoryEntry entry)
    {
        var lookup = new PathLookup();
        lookup.Entry = lookup.ResolveTarget(entry);
        return lookup;
    }

    private RepositoryEntry? Follow(RepositoryEntry start, string path)
    {
        if (path.Any(character => character == '\\' || char.IsControl(character)))
        {
            Problem = "contains a backslash or a control character";
            return null;
        }

        var current = start;
        foreach (var part in RepositoryPath.Split(path))
        {
            var next = part == ".." ? current.Parent ?? MarkOutside() : current.Child(part);
            if (next is null || ResolveTarget(next) is not { } target)
                return null;
            current = target;
        }

        return current;
    }

    private RepositoryEntry? ResolveTarget(RepositoryEntry entry)
    {
        if (entry.Kind == EntryKind.Submodule)
        {
            Problem = $"is in the submodule {entry.DisplayPath}, and submodules are not fetched";
            return null;
        }

        if (entry.Kind != EntryKind.Link)
            return entry;
        if (++_linkCount > MaxLinks)
        {
            Problem = "is a loop of symbolic links";
            return null;
        }

        var text = entry.LinkTarget;
        var target = Path.IsPathRooted(text) ? MarkOutside() : Follow(entry.Parent!, text);
        if (target is not null)
            _links[entry.Path] = target.Path;
        return target;
    }

    private RepositoryEntry? MarkOutside()
    {
        IsOutside = true;
        Problem = _linkCount > 0 ? "leads out of the repository through a symbolic link" : "is outside the repository";
        return null;
    }
}
