namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>
/// Shows that a resource is unrelated to a file or submodule whose content is unknown: the source still declared the
/// resource after that entry was hidden. Without evidence the deletion stays blocked, so a short or rewritten history
/// is safe. Immutable.
/// </summary>
/// <param name="Path">The path of the skipped file or submodule from the repository root.</param>
/// <param name="Commits">The SHAs of the commits since the entry could last have received a manifest.</param>
/// <param name="Declared">The resources that one of these commits declared.</param>
public sealed record RemovalEvidence(
    string Path,
    ImmutableHashSet<string> Commits,
    ImmutableHashSet<ResourceKey> Declared
)
{
    /// <summary>Whether <see cref="Declared"/> counts only because the entry is old. Age lifts no block.</summary>
    public bool DependsOnAge { get; init; }

    /// <summary>Whether a deletion whose delay has started needs no evidence, because it has passed before.</summary>
    public bool AllowsDelayedDeletions { get; init; }

    internal bool ShowsRemovalOf(KubeObject live)
    {
        // The file may be in this entry, because a restore can lose its record, and a crash can leave the previous one.
        var applied = live.Annotation(MetadataKeys.Commit);
        if (applied is not null && AppliedManifest.Of(live) is null)
            return false;

        // Earlier releases recorded no file, and the record of a move can be late, so another path proves nothing.
        var origin = ManifestOrigin.Of(live);
        if (origin is not null && $"{origin.Path}/".StartsWith($"{Path}/", StringComparison.Ordinal))
            return false;
        if (Commits.Contains(applied ?? "") || Commits.Contains(origin?.Sha ?? ""))
            return true;
        var keepsBlock =
            DependsOnAge
            && Removals.BlockOf(live)?.Reason.Code == IgnoredManifest.Code
            // Without the details, any entry may be the cause.
            && (ReportedBlock.Of(live)?.Reason.Details?.File ?? Path) == Path;
        return !keepsBlock && Declared.Contains(ResourceKinds.ResourceOf(live.Key));
    }
}
