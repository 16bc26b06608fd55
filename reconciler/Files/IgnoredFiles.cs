using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// Lists the manifests in the skipped parts of a source, so that their resources are not pruned. It reports no errors
/// and runs no tool: whatever it cannot inspect is assumed to describe any resource. A file is parsed again only if its
/// content changed. Not thread-safe.
/// </summary>
internal sealed class IgnoredFiles(GitSourceOptions options)
{
    /// <summary>The number of files that are inspected although their names do not suggest manifests.</summary>
    public const int MaxOtherFiles = 20_000;

    private const long MaxOtherFileBytes = 4 << 20;
    private const long MaxOtherBytes = 64 << 20;
    private const int MaxEntries = 200_000;
    private const int MaxKustomizations = 1_000;

    /// <summary>Most ignored files belong to other tools and are only searched, not parsed.</summary>
    private const long MaxSearchedBytes = 256 << 20;

    private readonly List<IgnoredManifest> _found = [];
    private readonly HashSet<(string Path, SkipCause Cause)> _visited = [];
    private Dictionary<string, IgnoredFile> _previous = [];
    private Dictionary<string, IgnoredFile> _current = [];
    private HashSet<string> _renderInputs = [];
    private string? _affixes;
    private bool _usesKustomize;
    private long _entries;
    private long _kustomizations;
    private long _searchedBytes;
    private long _parsedBytes;
    private long _otherFiles;
    private long _otherBytes;

    /// <summary>The paths in a working tree that Git ignores, and that the reconciler therefore never sees.</summary>
    public IReadOnlySet<string> Untracked { get; init; } = ImmutableHashSet<string>.Empty;

    private bool IsWithinLimits =>
        _entries <= MaxEntries
        && _kustomizations <= MaxKustomizations
        && _searchedBytes <= MaxSearchedBytes
        && _parsedBytes <= options.MaxTotalBytes;

    /// <param name="skipped">The skipped files and folders of one revision.</param>
    /// <param name="documents">The manifests in the skipped documents of the files that were read.</param>
    public ImmutableArray<IgnoredManifest> Scan(
        IEnumerable<SkippedEntry> skipped,
        IReadOnlyList<RenderedFolder> renders,
        IEnumerable<IgnoredManifest> documents
    )
    {
        _previous = _current;
        _current = [];
        _found.Clear();
        _visited.Clear();
        _entries = _kustomizations = _searchedBytes = _parsedBytes = _otherFiles = _otherBytes = 0;
        // A script in a rendered ConfigMap must not block every deletion.
        var outputs = renders.Select(render => render.Name).ToHashSet(StringComparer.Ordinal);
        _found.AddRange(documents.Where(manifest => manifest.Kind is not null || !outputs.Contains(manifest.File)));
        var included = AddRenderInputs([.. renders.Select(render => render.Job)]);
        // The causes that accept no evidence come first, so that other content does not use up the limits.
        foreach (var (entry, cause) in skipped.Concat(included).OrderBy(entry => entry.Cause))
        {
            if (IsWithinLimits)
                Visit(entry, cause, 0);
            if (!IsWithinLimits && (entry.Kind != EntryKind.File || FileNames.SuggestsManifests(entry.Name)))
                AddUnknown(entry, cause);
        }

        // The history can exempt single files, unless a pattern hides them.
        return
        [
            .. _found.DistinctBy(found => found.Cause == SkipCause.SourceIgnore ? found with { File = "" } : found),
        ];
    }

    /// <summary>Adds the files that the tools receive but do not render.</summary>
    /// <returns>The folders that the jobs include, which may be outside the path of the source.</returns>
    private List<SkippedEntry> AddRenderInputs(List<RenderJob> jobs)
    {
        var inputs = jobs.SelectMany(job => job.Inputs.Values).DistinctBy(file => file.Path).ToList();
        var markers = inputs.FindAll(file => RenderMarker.IsMarkerName(file.Name));
        _renderInputs = [.. inputs.Select(file => file.Path)];
        _affixes = IgnoredFile.JoinAffixes(markers.Select(file => Read(file).Affixes));
        _usesKustomize = jobs.Exists(job => job.Tool == RenderJob.Kustomize);
        var templates = new ChartTemplates();
        var listed = jobs.SelectMany(job => job.Manifests).Select(file => file.Path);
        foreach (var file in inputs.ExceptBy(listed, file => file.Path).Where(MayBeManifest))
        {
            var content = Read(file);
            var encrypted = content.Hidden.Where(manifest =>
                manifest is { Cause: SkipCause.Encrypted, Kind: not null }
            );
            Add(file, SkipCause.Encrypted, encrypted);
            if (content.Manifests.Count == 0)
                continue;
            // Values decide what a template renders, and they can contain manifests that other values override.
            if (ChartTemplates.ChartOf(file) is not { } chart || file.Name == "NOTES.txt")
                Add(
                    file,
                    SkipCause.NotRendered,
                    content.Manifests.Where(manifest => IsTemplateOrNamed(file, manifest))
                );
            else if (templates.IsLeftOut(file, chart, content))
                Add(file, SkipCause.NotRendered, content.Manifests);
        }

        return markers.ConvertAll(marker => new SkippedEntry(marker.Parent!, SkipCause.NotRendered));
    }

    /// <summary>A chart can evaluate the templates in its folder <c>files</c>, depending on its values.</summary>
    private static bool IsTemplateOrNamed(RepositoryEntry file, IgnoredManifest manifest) =>
        manifest.Name is not null
        || (ManifestTree.IsYaml(file.Name) && !$"/{file.Path}".Contains("/files/", StringComparison.Ordinal));

    private void Visit(RepositoryEntry entry, SkipCause cause, int depth)
    {
        if (entry.Name == ".git" || Untracked.Contains(entry.Path))
            return;
        if (depth > ManifestTree.MaxDepth)
            AddUnknown(entry, cause);
        else if (entry.Kind == EntryKind.Folder)
            VisitFolder(entry, cause, depth);
        else if (entry.Kind == EntryKind.Submodule)
            AddUnknown(entry, SkipCause.Submodule);
        else if (entry.Kind == EntryKind.Link)
            VisitLink(entry);
        else if (cause == SkipCause.SourceIgnore || !_renderInputs.Contains(entry.Path))
            AddFile(entry, entry, cause);
    }

    private void VisitFolder(RepositoryEntry folder, SkipCause cause, int depth)
    {
        if (!_visited.Add((folder.DisplayPath, cause)))
            return;
        var children = folder.Children();
        _entries += children.Count;
        foreach (var child in children.TakeWhile(_ => IsWithinLimits))
            Visit(child, child.Name.StartsWith('.') ? SkipCause.DotName : cause, depth + 1);
        if (
            (cause == SkipCause.SourceIgnore || !children.Any(IsRenderedMarker))
            && RenderMarker.Find(children) is { Name: not RenderMarker.Chart } kustomization
        )
            AddKustomization(kustomization, cause);

        bool IsRenderedMarker(RepositoryEntry file) =>
            RenderMarker.IsMarkerName(file.Name) && _renderInputs.Contains(file.Path);
    }

    private void VisitLink(RepositoryEntry link)
    {
        var target = PathLookup.Of(link).Entry;
        if (target is not null && IsRendered(target))
            return;
        if (target is { Kind: EntryKind.File })
            AddFile(link, target, SkipCause.SymbolicLink);
        else
            AddUnknown(link, SkipCause.SymbolicLink);

        bool IsRendered(RepositoryEntry entry) =>
            entry.Kind == EntryKind.File
                ? _renderInputs.Contains(entry.Path)
                : _renderInputs.Any(path => path.StartsWith($"{entry.Path}/", StringComparison.Ordinal));
    }

    /// <param name="entry">The file, or a link to it.</param>
    private void AddFile(RepositoryEntry entry, RepositoryEntry file, SkipCause cause)
    {
        // A kustomization under this name is not rendered, and its bases may be outside the source's path.
        if (file.Name == RenderMarker.BareKustomization)
            AddKustomization(file, SkipCause.NotRendered);
        if (!MayBeManifest(file))
            return;
        var content = Read(file);
        var hasExtension = ManifestTree.IsYaml(file.Name) || ManifestTree.IsJson(file.Name);
        var isLikely = FileNames.SuggestsManifests(file.Name);
        // The examples in a README, an unlisted sample with placeholders and a partial were never applied.
        var mayBeTemplate = isLikely && content.Manifests.Count > 0;
        if (mayBeTemplate && cause == SkipCause.NotRendered)
            mayBeTemplate = !file.Name.StartsWith('_') && ChartTemplates.ChartOf(file) is not null;
        Add(
            entry,
            cause == SkipCause.SourceIgnore && !hasExtension ? SkipCause.Extension : cause,
            content.Manifests.Where(manifest => mayBeTemplate || manifest.Name is not null)
        );
        _found.AddRange(
            content
                .Hidden.Where(manifest => isLikely || manifest.Kind is not null)
                .Select(manifest => manifest with { File = entry.DisplayPath })
        );
    }

    private void Add(RepositoryEntry entry, SkipCause cause, IEnumerable<IgnoredManifest> manifests)
    {
        // The file may have been part of a kustomization, which can change namespaces and names.
        var mayBeTransformed = cause != SkipCause.SourceIgnore && _usesKustomize;
        _found.AddRange(
            manifests.Select(manifest =>
                manifest with
                {
                    File = entry.DisplayPath,
                    Cause = cause,
                    Namespace = mayBeTransformed ? null : manifest.Namespace,
                    Affixes = mayBeTransformed ? _affixes : null,
                }
            )
        );
    }

    /// <summary>A kustomization can read files from other folders, and can change their namespaces and names.</summary>
    private void AddKustomization(RepositoryEntry marker, SkipCause cause)
    {
        _kustomizations++;
        if (!IsWithinLimits)
            return;
        var inputs = KustomizeScan.Of(marker, options).Inputs.Values.ToList();
        _entries += inputs.Count;
        var files = inputs
            .Where(file => ManifestTree.IsYaml(file.Name) || ManifestTree.IsJson(file.Name))
            .TakeWhile(_ => IsWithinLimits)
            .Select(Read)
            .ToList();
        var affixes = IgnoredFile.JoinAffixes(files.Select(file => file.Affixes));
        _found.AddRange(
            files
                .SelectMany(file => file.Manifests)
                .Select(manifest =>
                    manifest with
                    {
                        File = marker.DisplayPath,
                        Cause = cause,
                        Namespace = null,
                        Affixes = affixes,
                    }
                )
        );
    }

    /// <summary>Source code and images have their own limits, so that a large repository blocks nothing.</summary>
    private bool MayBeManifest(RepositoryEntry file)
    {
        if (FileNames.SuggestsManifests(file.Name) || _current.ContainsKey(KeyOf(file)))
            return true;
        if (++_otherFiles > MaxOtherFiles)
            return false;
        var size = _previous.TryGetValue(KeyOf(file), out var known) ? known.SearchedBytes : file.Size;
        if (size > MaxOtherFileBytes || _otherBytes + size > MaxOtherBytes)
            return false;
        _otherBytes += size;
        return true;
    }

    private IgnoredFile Read(RepositoryEntry entry)
    {
        var key = KeyOf(entry);
        if (_current.TryGetValue(key, out var file))
            return file;
        if (entry.Id is null || !_previous.TryGetValue(key, out file))
            file = IgnoredFile.Read(entry, options.MaxFileBytes);

        // Cached files count too, so that the result does not depend on the commits that were read before.
        _searchedBytes += file.SearchedBytes;
        _parsedBytes += file.ParsedBytes;
        return _current[key] = file;
    }

    private static string KeyOf(RepositoryEntry file) => file.Id ?? file.DisplayPath;

    private void AddUnknown(RepositoryEntry entry, SkipCause cause) =>
        _found.Add(new IgnoredManifest(entry.DisplayPath, null, null, null) { Cause = cause });
}
