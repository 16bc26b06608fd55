using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// Decides which folders are rendered and which files are read as they are. Whatever a kustomization or chart includes
/// takes effect only through that kustomization or chart.
/// </summary>
internal sealed record RenderSelection(
    IReadOnlyList<RenderJob> Jobs,
    IReadOnlyList<RepositoryEntry> PlainFiles,
    IReadOnlyList<ManifestError> Warnings
)
{
    private const int MaxJobs = 1_000;

    public static RenderSelection Of(IReadOnlyList<ManifestTree> trees, GitSourceOptions options)
    {
        var markers = trees
            .SelectMany(tree => tree.Markers.Where(marker => IsStandalone(marker, tree)))
            .DistinctBy(marker => marker.Path)
            .ToList();
        var jobs = markers.Take(MaxJobs).Select(marker => Scan(marker, options)).ToList();
        if (markers.Count > MaxJobs)
        {
            jobs[0]
                .Reject(
                    markers[MaxJobs],
                    GitRule.RenderLimit,
                    $"the source has more than {MaxJobs} kustomizations and charts: "
                        + "set Path to a part of the repository"
                );
        }

        // A job with errors is always kept. Kustomizations that include each other would otherwise vanish silently.
        var included = jobs.SelectMany(job => job.IncludedFolders.Where(path => path != job.Folder.Path)).ToHashSet();
        var roots = jobs.Where(job => job.Errors.Count > 0 || !included.Contains(job.Folder.Path)).ToList();
        var inputs = jobs.SelectMany(job => job.Inputs.Keys).ToHashSet();
        var files = trees is [var only]
            ? only.Files
            : [.. trees.SelectMany(tree => tree.Files).DistinctBy(file => file.Path)];
        var plain = jobs.Count == 0 ? files : [.. files.Where(IsUnused)];
        var warnings = trees
            .SelectMany(tree => tree.Unrendered)
            .Where(IsUnused)
            .Take(MaxJobs)
            .Select(Unrendered)
            .ToList();
        if (options.Helm.IsSet && !roots.Exists(job => job.Tool == RenderJob.Helm))
        {
            warnings.Add(
                GitRule.At(
                    ".",
                    GitRule.NotRendered,
                    "the Helm options have no effect, because no chart is rendered directly: remove them, "
                        + "or set the path to a chart"
                )
            );
        }

        return new RenderSelection(roots, plain, warnings);

        bool IsUnused(RepositoryEntry file) => !inputs.Contains(file.Path) && !included.Contains(file.Parent!.Path);
    }

    public static RenderJob Scan(RepositoryEntry marker, GitSourceOptions options) =>
        marker.Name == RenderMarker.Chart ? ChartScan.Of(marker, options) : KustomizeScan.Of(marker, options);

    /// <summary>
    /// Returns whether a folder is rendered on its own. Components and library charts exist only to be included. If a
    /// source has nothing else, the tool runs anyway and reports the error, because an empty result would prune every
    /// resource.
    /// </summary>
    private static bool IsStandalone(RepositoryEntry marker, ManifestTree tree)
    {
        if (tree.Markers.Count == 1 && tree.Files.Count == 0)
            return true;
        var content = RenderMarker.Content(marker);
        return marker.Name == RenderMarker.Chart
            ? content.Text("type") != "library"
            : content.Text("kind") != "Component";
    }

    private static ManifestError Unrendered(RepositoryEntry file) =>
        GitRule.At(
            file.DisplayPath,
            GitRule.NotRendered,
            "was not rendered, and the folder is read as plain manifests: "
                + "rename the file to kustomization.yaml to render it"
        );
}
