using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Reconciler.Files;

/// <summary>The parsed manifests of a source, before the rules validate them.</summary>
/// <param name="Files">The plain files and one file for each successful render, ordered by name.</param>
/// <param name="Parsed">The number of files that were not in the cache.</param>
/// <param name="Errors">Problems with files, folders and renders. Any error rejects the revision.</param>
/// <param name="Renders">Every kustomization and chart that was to be rendered, including those that failed.</param>
internal sealed record SourceContent(
    IReadOnlyList<ManifestFile> Files,
    int Parsed,
    IReadOnlyList<ManifestError> Errors,
    IReadOnlyList<ManifestError> Warnings,
    IReadOnlyList<RenderedFolder> Renders
)
{
    /// <summary>The files and folders that were skipped. See <see cref="IgnoredFiles"/>.</summary>
    public IReadOnlyList<SkippedEntry> Ignored { get; init; } = [];

    /// <summary>
    /// Whether a render failed for a temporary reason, so that a retry can succeed without a new commit.
    /// </summary>
    public bool IsRetryable => Renders.Any(render => render.Result.IsRetryable);
}
