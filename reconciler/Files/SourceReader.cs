using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>
/// Turns folders of a repository into parsed manifests: it finds files, renders kustomizations and charts, and inlines
/// schema files. The reconciler and the CLI both use it, so that they agree. Not thread-safe.
/// </summary>
internal sealed class SourceReader(GitSourceOptions options, ManifestReading reading)
{
    private readonly ParsedFiles _parsed = new(reading, options);
    private readonly Renderer _renderer = new(options);
    private readonly JsonFiles _json = new();

    /// <param name="folders">Folders of one repository. They may overlap.</param>
    /// <param name="isTrusted">False for a commit without an accepted signature, on which no tool runs.</param>
    public SourceContent Read(IEnumerable<RepositoryEntry> folders, bool isTrusted, CancellationToken cancellationToken)
    {
        var trees = folders.Select(folder => ManifestTree.Walk(folder, _json, options.MaxFiles)).ToList();
        List<ManifestError> errors = [.. trees.SelectMany(tree => tree.Errors)];
        var selection = RenderSelection.Of(trees, options);
        var renders = isTrusted ? _renderer.Render(selection.Jobs, cancellationToken) : [];
        errors.AddRange(renders.SelectMany(render => render.Result.Errors.Concat(render.Result.Rewritten)));

        var outputs = renders.Where(render => render.Result.Errors.Count == 0);
        var sources = selection
            .PlainFiles.Select(file => new ManifestSource(file))
            .Concat(outputs.Select(render => new ManifestSource(render.Job.Marker, render)))
            .ToList();
        // A well-formed Git tree lists plain files in this order already.
        if (sources.Skip(1).Where((source, previous) => CompareNames(sources[previous], source) >= 0).Any())
        {
            errors.AddRange(FindDuplicates(sources.Select(source => source.Name)));
            sources =
            [
                .. sources.DistinctBy(source => source.Name).OrderBy(source => source.Name, StringComparer.Ordinal),
            ];
        }
        errors.AddRange(trees.SelectMany(tree => FindDuplicates(tree.Markers.Select(marker => marker.DisplayPath))));
        var parsed = _parsed.Read(sources, errors);
        List<ManifestError> warnings = [.. trees.SelectMany(tree => tree.Warnings), .. selection.Warnings];
        return new SourceContent(parsed.Files, parsed.Parsed, [.. errors.Distinct()], warnings, renders)
        {
            Ignored = [.. trees.SelectMany(tree => tree.Ignored)],
        };
    }

    /// <summary>Renders one kustomization or chart without parsing its output.</summary>
    public RenderedFolder Render(RepositoryEntry marker, CancellationToken cancellationToken) =>
        _renderer.Render([RenderSelection.Scan(marker, options)], cancellationToken)[0];

    /// <summary>Removes the cached renders that were not used since the last call.</summary>
    public void EvictUnusedRenders() => _renderer.EvictUnused();

    private static int CompareNames(ManifestSource first, ManifestSource second) =>
        string.CompareOrdinal(first.Name, second.Name);

    /// <summary>Names that are not UTF-8 can decode to the same text. Skipping one would prune its resources.</summary>
    private static IEnumerable<ManifestError> FindDuplicates(IEnumerable<string> names) =>
        names
            .CountBy(name => name)
            .Where(name => name.Value > 1)
            .Select(name => GitRule.At(name.Key, GitRule.DuplicateName, "names two files: rename them in UTF-8"));
}
