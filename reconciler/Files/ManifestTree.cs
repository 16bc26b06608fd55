using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// Finds the plain manifests, kustomizations and charts under a folder. It skips names that begin with a dot and
/// whatever <c>.sourceignore</c> excludes, and does not descend into a kustomization or chart. Entries are counted,
/// because a few bytes of Git data can describe a folder that contains another twice, which contains a third twice, and
/// so on.
/// </summary>
internal sealed class ManifestTree
{
    public const int MaxDepth = 64;

    /// <summary>The limit on folders and on files that are not manifests. The Linux kernel has 100,000.</summary>
    private const int MaxOtherEntries = 1_000_000;

    /// <summary>The number of errors, and of warnings, that are kept.</summary>
    private const int MaxProblems = 1_000;

    private readonly JsonFiles _json;
    private readonly int _maxFiles;
    private readonly long _maxEntries;
    private readonly List<RepositoryEntry> _files = [];
    private readonly List<RepositoryEntry> _markers = [];
    private readonly List<RepositoryEntry> _unrendered = [];
    private readonly List<SkippedEntry> _ignored = [];
    private readonly List<ManifestError> _errors = [];
    private readonly List<ManifestError> _warnings = [];
    private long _entries;
    private int _otherFiles;

    private ManifestTree(JsonFiles json, int maxFiles, int maxOtherEntries)
    {
        _json = json;
        _maxFiles = maxFiles;
        _maxEntries = (long)maxFiles + maxOtherEntries;
    }

    /// <summary>The plain manifest files.</summary>
    public IReadOnlyList<RepositoryEntry> Files => _files;

    /// <summary>The kustomization files and <c>Chart.yaml</c> files. See <see cref="RenderMarker"/>.</summary>
    public IReadOnlyList<RepositoryEntry> Markers => _markers;

    /// <summary>The files named <c>Kustomization</c> whose folders were read as plain manifests.</summary>
    public IReadOnlyList<RepositoryEntry> Unrendered => _unrendered;

    /// <summary>Everything that is not in <see cref="Files"/>. A folder stands for its content.</summary>
    public IReadOnlyList<SkippedEntry> Ignored => _ignored;

    public IReadOnlyList<ManifestError> Errors => _errors;

    public IReadOnlyList<ManifestError> Warnings => _warnings;

    private int Count => _files.Count + _markers.Count;

    /// <summary>A walk that ends early always reports an error, so that nothing unread is treated as deleted.</summary>
    private bool IsWithinLimits => Count <= _maxFiles && _entries <= _maxEntries && _errors.Count < MaxProblems;

    public static ManifestTree Walk(
        RepositoryEntry folder,
        JsonFiles json,
        int maxFiles,
        int maxOtherEntries = MaxOtherEntries
    )
    {
        var tree = new ManifestTree(json, maxFiles, maxOtherEntries);
        tree.Walk(folder, IgnoreRules.Inherited(folder, tree._errors), 0);
        tree.Finish(folder);
        return tree;
    }

    /// <summary>Ignores case: a file that is renamed to Orders.YAML must not look deleted.</summary>
    public static bool IsYaml(string name) =>
        name.EndsWith(".yaml", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".yml", StringComparison.OrdinalIgnoreCase);

    public static bool IsJson(string name) => name.EndsWith(".json", StringComparison.OrdinalIgnoreCase);

    private void Walk(RepositoryEntry folder, IgnoreRules inherited, int depth)
    {
        if (depth > MaxDepth)
        {
            var message = $"folders are nested deeper than {MaxDepth}: move the manifests up";
            _errors.Add(GitRule.At(folder.DisplayPath + "/", GitRule.TooDeep, message));
            return;
        }

        var rules = inherited.Enter(folder, _errors);
        if (rules.IsIgnored && !rules.MayIncludeChildren)
        {
            Skip(folder, SkipCause.SourceIgnore);
            return;
        }

        var children = folder.Children();
        _entries += children.Count;
        if (RenderMarker.Find(children) is { } marker)
        {
            // The other files are patches or templates, so ignoring the marker ignores the whole folder.
            var isIgnored = rules.For(marker).IsIgnored;
            Skip(folder, isIgnored ? SkipCause.SourceIgnore : SkipCause.NotRendered);
            if (!isIgnored)
                _markers.Add(marker);
            return;
        }

        foreach (var entry in children.TakeWhile(_ => IsWithinLimits))
            Visit(entry, rules.For(entry), depth);
    }

    private void Visit(RepositoryEntry entry, IgnoreRules rules, int depth)
    {
        if (entry.Name.StartsWith('.'))
        {
            Skip(entry, SkipCause.DotName);
        }
        else if (entry.Kind == EntryKind.Folder)
        {
            Walk(entry, rules, depth + 1);
        }
        else if (rules.IsIgnored)
        {
            Skip(entry, IsYaml(entry.Name) || IsJson(entry.Name) ? SkipCause.SourceIgnore : SkipCause.Extension);
        }
        else if (entry.Kind == EntryKind.Submodule)
        {
            Skip(entry, SkipCause.Submodule);
            Warn(
                entry,
                GitRule.Submodule,
                "is a submodule and was ignored: track its repository with a separate source"
            );
        }
        else if (entry.Kind == EntryKind.Link)
        {
            const string Message = "is a symbolic link, which may lead out of the repository: put the file itself here";
            if (MayLeadToManifests(entry))
                _errors.Add(GitRule.At(entry.DisplayPath, GitRule.SymbolicLink, Message));
            else
                Skip(entry, SkipCause.SymbolicLink);
        }
        else if (entry.Name == RenderMarker.BareKustomization)
        {
            _unrendered.Add(entry);
            Skip(entry, SkipCause.Extension);
        }
        else if (IsYaml(entry.Name) || IsJsonManifest(entry))
        {
            _files.Add(entry);
        }
        else
        {
            Skip(entry, IsJson(entry.Name) ? SkipCause.Unreadable : SkipCause.Extension);
        }
    }

    private void Skip(RepositoryEntry entry, SkipCause cause)
    {
        var isOtherFile = entry.Kind == EntryKind.File && !FileNames.SuggestsManifests(entry.Name);
        if (!isOtherFile || ++_otherFiles <= IgnoredFiles.MaxOtherFiles)
            _ignored.Add(new SkippedEntry(entry, cause));
    }

    /// <summary>Skipping a link that replaced a manifest or a folder would prune its resources.</summary>
    private bool MayLeadToManifests(RepositoryEntry link)
    {
        if (IsYaml(link.Name))
            return true;
        if (PathLookup.Of(link).Entry is not { } target)
            return IsJson(link.Name) || !Path.HasExtension(link.Name);
        return target.Kind == EntryKind.Folder || (IsJson(link.Name) && IsJsonManifest(target));
    }

    private bool IsJsonManifest(RepositoryEntry file)
    {
        if (!IsJson(file.Name))
            return false;
        if (file.Size <= JsonFiles.MaxBytes)
            return _json.IsManifest(file);
        Warn(
            file,
            GitRule.FileTooLarge,
            $"is larger than {JsonFiles.MaxBytes} bytes and was not read: add it to {IgnoreRules.FileName}"
        );
        return false;
    }

    private void Finish(RepositoryEntry folder)
    {
        if (Count > _maxFiles)
        {
            Reject(
                GitRule.TooManyFiles,
                $"more than {_maxFiles} manifest files: "
                    + "split the repository, set Path to a part of it, or raise MaxFiles"
            );
        }
        else if (_entries > _maxEntries)
        {
            Reject(
                GitRule.TooManyFiles,
                $"more than {_maxEntries} files and folders: set Path to the folder that holds the manifests"
            );
        }
        else if (Count == 0 && _unrendered.Find(file => file.Parent == folder) is { } marker)
        {
            // The folder has no plain manifests, so rendering it cannot change what an earlier release applied.
            _markers.Add(marker);
            _unrendered.Clear();
        }
        else if (Count == 0 && _ignored.Exists(skipped => skipped.Cause == SkipCause.SourceIgnore))
        {
            Reject(
                GitRule.Ignore,
                $"{IgnoreRules.FileName} excludes every manifest in this folder: "
                    + "narrow the pattern, or add a negated pattern such as !*.yaml"
            );
        }

        void Reject(string rule, string message) => _errors.Add(GitRule.At(folder.DisplayPath, rule, message));
    }

    private void Warn(RepositoryEntry entry, string rule, string message)
    {
        if (_warnings.Count < MaxProblems)
            _warnings.Add(GitRule.At(entry.DisplayPath, rule, message));
    }
}
