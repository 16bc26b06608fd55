using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>
/// A manifest that is, or may be, in a part of the source that the reader skips. Its resource is neither applied nor
/// pruned. A null kind, namespace or name is unknown, and matches every resource. Immutable.
/// </summary>
public sealed record IgnoredManifest(string File, string? Kind, string? Namespace, string? Name)
{
    /// <summary>The reason of the blocked deletion.</summary>
    public const string Code = "ManifestIgnored";

    /// <summary>The <see cref="File"/> of a former base in a part of the repository that was not searched.</summary>
    public const string Unsearched = ".";

    public SkipCause Cause { get; init; }

    /// <summary>The comma-separated prefixes and suffixes that Kustomize may add to the name; null for none.</summary>
    public string? Affixes { get; init; }

    /// <summary>Exempts the resources that were removed from other files; null if it exempts none.</summary>
    public RemovalEvidence? Evidence { get; init; }

    /// <summary>
    /// Whether the age of the file can exempt a resource. A pattern or a kustomization hides a file without a change.
    /// </summary>
    public bool AcceptsEvidence => !IsCertain && Cause is not (SkipCause.SourceIgnore or SkipCause.NotRendered);

    /// <summary>Whether the file is known to contain a manifest.</summary>
    private bool IsCertain => Name is not null || (Cause == SkipCause.Encrypted && Kind is not null);

    /// <summary>
    /// Adds the blocks that files of other sources cause to a plan that has not read those sources. Only the status
    /// shows them, after the reconciler has planned the deletion.
    /// </summary>
    public static Plan AddReportedBlocks(Plan plan, ObservedState observed)
    {
        return plan with { Changes = [.. plan.Changes.Select(AddBlock)] };

        Change AddBlock(Change change) =>
            change.Operation == ChangeOperation.Delete
            && (change.Blocked is null or { Code: NeededApproval.Code } || change.IsScheduled)
            && observed.Find(change.Key) is { } live
            && ReportedBlock.Of(live)?.Reason is { Code: Code, Details.OtherSource: not null } block
                ? change with
                {
                    Blocked = block,
                    Delay = null,
                }
                : change;
    }

    /// <summary>Returns the reason for each resource that an ignored manifest describes or may describe.</summary>
    /// <param name="resources">Live resources that the revision does not contain.</param>
    internal static Dictionary<ResourceKey, BlockReason> FindBlocks(
        Revision revision,
        List<ResourceKey> resources,
        ObservedState observed
    )
    {
        var blocks = new Dictionary<ResourceKey, BlockReason>();
        if (resources.Count == 0)
            return blocks;
        var own = ByName(revision.Ignored);
        // A manifest can move to another source. Its unknown content must not block the deletions of every source.
        var others = observed
            .Others.Revisions.Select(other =>
                (other.Commit.Source, Manifests: ByName(other.Ignored.Where(manifest => manifest.IsCertain)))
            )
            .ToList();
        foreach (var key in resources)
        {
            var live = observed.Find(key)!;
            if (Find(own, live) is { } found)
                blocks[key] = found.ToBlock(otherSource: null);
            foreach (var (source, manifests) in others)
            {
                var isInScope = OtherSources.IsInScope(key, source, observed.Others.ReconcilerNamespace);
                if (isInScope && Find(manifests, live) is { } moved)
                    blocks.TryAdd(key, moved.ToBlock(source));
            }
        }

        return blocks;
    }

    internal bool Matches(ResourceKey key) =>
        (Kind is null || Kind == key.Kind)
        && (Namespace is null || Namespace == key.Namespace)
        && MayHaveName(key.Name);

    private static ILookup<string?, IgnoredManifest> ByName(IEnumerable<IgnoredManifest> manifests) =>
        manifests.ToLookup(manifest => manifest.Affixes is null ? manifest.Name : null, StringComparer.Ordinal);

    /// <summary>Returns the most likely cause: the most specific match, and then the one that changed last.</summary>
    private static IgnoredManifest? Find(ILookup<string?, IgnoredManifest> byName, KubeObject live)
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        return byName[key.Name]
            .Concat(byName[null])
            .Where(manifest => manifest.Matches(key) && !manifest.Exempts(live))
            .MinBy(manifest => (manifest.Name is null, manifest.Kind is null, manifest.Evidence?.Commits.Count));
    }

    private bool Exempts(KubeObject live)
    {
        // The commit that shows a removal can leave the history during the deletion delay.
        var allowsDelayed = Evidence?.AllowsDelayedDeletions ?? (Cause == SkipCause.NotRendered);
        return (allowsDelayed && DeletionDelays.IsReported(live)) || Evidence?.ShowsRemovalOf(live) == true;
    }

    private bool MayHaveName(string name)
    {
        if (Name is null || Name == name)
            return true;
        if (Affixes is null || !name.Contains(Name, StringComparison.Ordinal))
            return false;
        // A slash stands for either end of the name.
        var bounds = $"/,{Affixes}".Split(',');
        return bounds.Any(prefix => $"/{name}".Contains(prefix + Name, StringComparison.Ordinal))
            && bounds.Any(suffix => $"{name}/".Contains(Name + suffix, StringComparison.Ordinal));
    }

    private BlockReason ToBlock(ResourceKey? otherSource) =>
        new(Code, otherSource is null ? Explain() : $"in {otherSource}, {Explain()}")
        {
            Details = new BlockDetails { File = Evidence?.Path ?? File, OtherSource = otherSource?.ToString() },
        };

    private string Explain()
    {
        if (Cause == SkipCause.FormerBase)
        {
            var place =
                File == Unsearched
                    ? "a part of the repository is missing or too large to inspect"
                    : $"{File} is a submodule, encrypted, ignored or unreadable";
            return $"{place}, and the fetched history does not rule out that it was the base of this resource; "
                + "commit a readable manifest to any source to manage the resource, or "
                + "delete it with 'gitopskafka operations approve'";
        }

        var (problem, remedy) = DescribeCause();
        if (Name is not null && Affixes is null)
        {
            return $"{File} still describes this resource, but {problem}; "
                + $"remove the manifest from it to delete the resource, or {remedy} to manage it";
        }

        return $"{File} may describe this resource, but {problem}; {remedy} to manage the resource, or "
            + "delete it with 'gitopskafka operations approve'";
    }

    private (string Problem, string Remedy) DescribeCause() =>
        Cause switch
        {
            SkipCause.SourceIgnore => (".sourceignore hides it", "negate the pattern"),
            SkipCause.NotRendered => ("no kustomization or chart renders it", "include the file in one"),
            SkipCause.OtherApiGroup => ("with another API group", $"set apiVersion to {ResourceKinds.ApiVersion}"),
            SkipCause.DotName => ("names that begin with a dot are skipped", "rename the file or folder"),
            SkipCause.Extension => ("its extension is not .yaml, .yml or .json", "commit a plain YAML file"),
            SkipCause.Submodule => ("submodules are not fetched", "track that repository with a GitSource"),
            SkipCause.SymbolicLink => ("symbolic links are not followed", "replace the link with its target"),
            SkipCause.Encrypted => ("it is encrypted with SOPS", "move the manifest to an unencrypted file"),
            SkipCause.Embedded => ("only inside another document", "move the manifest to its own document"),
            _ => (
                "it is binary, encrypted, a Git LFS pointer, malformed or above a size limit",
                "commit a plain YAML file"
            ),
        };
}
