using System.Collections.Immutable;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// Lists the manifests that <c>.sourceignore</c> hides, so that their resources are not pruned. It reports no errors
/// and runs no tool: a file or folder that exceeds a limit is assumed to describe any resource. A file is parsed again
/// only if its content changed. Not thread-safe.
/// </summary>
internal sealed class IgnoredFiles(GitSourceOptions options)
{
    private const int MaxEntries = 200_000;
    private const int MaxKustomizations = 1_000;

    /// <summary>Most ignored files belong to other tools and are only searched, not parsed.</summary>
    private const long MaxSearchedBytes = 256 << 20;

    private readonly List<IgnoredManifest> _found = [];
    private Dictionary<string, IgnoredFile> _previous = [];
    private Dictionary<string, IgnoredFile> _current = [];
    private long _entries;
    private long _kustomizations;
    private long _searchedBytes;
    private long _parsedBytes;

    private bool IsWithinLimits =>
        _entries <= MaxEntries
        && _kustomizations <= MaxKustomizations
        && _searchedBytes <= MaxSearchedBytes
        && _parsedBytes <= options.MaxTotalBytes;

    /// <param name="ignored">The hidden files and folders of one revision.</param>
    public ImmutableArray<IgnoredManifest> Scan(IEnumerable<RepositoryEntry> ignored)
    {
        _previous = _current;
        _current = [];
        _found.Clear();
        _entries = _kustomizations = _searchedBytes = _parsedBytes = 0;
        foreach (var entry in ignored)
        {
            Visit(entry, 0);
            if (IsWithinLimits)
                continue;
            AddUnknown(entry);
            break;
        }

        return [.. _found.DistinctBy(manifest => (manifest.Kind, manifest.Namespace, manifest.Name))];
    }

    private void Visit(RepositoryEntry entry, int depth)
    {
        if (depth > ManifestTree.MaxDepth)
        {
            AddUnknown(entry);
        }
        else if (entry.Kind == EntryKind.Folder)
        {
            var children = entry.Children();
            _entries += children.Count;
            foreach (var child in children.Where(child => !child.Name.StartsWith('.')).TakeWhile(_ => IsWithinLimits))
                Visit(child, depth + 1);
            if (RenderMarker.Find(children) is { Name: not RenderMarker.Chart } kustomization)
                AddKustomization(kustomization);
        }
        else if (MayBeManifest(entry))
        {
            _found.AddRange(Read(entry).Manifests.Select(manifest => manifest with { File = entry.DisplayPath }));
        }
    }

    /// <summary>A kustomization can read files from other folders, and can change their namespaces and names.</summary>
    private void AddKustomization(RepositoryEntry marker)
    {
        _kustomizations++;
        if (!IsWithinLimits)
            return;
        var inputs = KustomizeScan.Of(marker, options).Inputs.Values.ToList();
        _entries += inputs.Count;
        var files = inputs.Where(MayBeManifest).TakeWhile(_ => IsWithinLimits).Select(Read).ToList();
        var renames = files.Exists(file => file.Renames);
        _found.AddRange(
            files
                .SelectMany(file => file.Manifests)
                .Select(manifest => new IgnoredManifest(
                    marker.DisplayPath,
                    manifest.Kind,
                    null,
                    renames ? null : manifest.Name
                ))
        );
    }

    private bool MayBeManifest(RepositoryEntry entry) =>
        entry.Kind == EntryKind.File
        && (ManifestTree.IsYaml(entry.Name) || (ManifestTree.IsJson(entry.Name) && entry.Size <= options.MaxFileBytes));

    private IgnoredFile Read(RepositoryEntry entry)
    {
        var key = entry.Id ?? entry.DisplayPath;
        if (_current.TryGetValue(key, out var file))
            return file;
        if (entry.Id is null || !_previous.TryGetValue(key, out file))
            file = IgnoredFile.Read(entry, options.MaxFileBytes);

        // Cached files count too, so that the result does not depend on the commits that were read before.
        _searchedBytes += file.SearchedBytes;
        _parsedBytes += file.ParsedBytes;
        return _current[key] = file;
    }

    private void AddUnknown(RepositoryEntry entry) =>
        _found.Add(new IgnoredManifest(entry.DisplayPath, null, null, null));
}
