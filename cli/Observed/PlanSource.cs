using GitOpsKafka.Cli.Install;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Cli.Observed;

/// <summary>
/// Finds the installed source that a plan stands for. The name of a checkout or its remote is often not that of the
/// source, and a plan for a source that does not exist has no deletions. Pure.
/// </summary>
internal static class PlanSource
{
    /// <summary>Returns the source that manages the revision's resources, or null if none is installed.</summary>
    /// <param name="prunes">Whether the revision counts as the whole source.</param>
    /// <exception cref="CommandException">
    /// The resources belong to several sources, or to one that is unknown.
    /// </exception>
    public static ResourceKey? Find(Revision revision, ObservedState observed, bool prunes)
    {
        var derived = revision.Commit.Source;
        var all = AllResources(observed);
        var sources = SourcesAmong(all);
        if (IsInstalled(derived, all))
            return derived;

        var labels = OwnerLabels(revision, observed);
        if (labels.Count == 0)
            return null;
        if (labels is [var label] && FindByLabel(label, sources, derived) is { } source)
        {
            // A new repository that adopts a few resources must not appear to delete the others of their source.
            var managed = all.FindAll(live => live.Label(MetadataKeys.Source) == label);
            var contained = managed.Count(live => revision.Resources.ContainsKey(ResourceKinds.ResourceOf(live.Key)));
            return !prunes || 2 * contained >= managed.Count ? source : null;
        }

        throw new CommandException(
            $"the live resources of these manifests are managed by {string.Join(" and ", labels.Select(ToArgument))}; "
                + "select the source to plan with --source"
        );
    }

    /// <summary>Returns the installed source that <c>--source</c> names, or null if it is not installed yet.</summary>
    /// <param name="argument">The value of <c>--source</c>.</param>
    /// <param name="prunes">Whether the revision counts as the whole source.</param>
    /// <exception cref="CommandException">The plan would miss the deletions of the real source.</exception>
    public static ResourceKey? Resolve(string argument, Revision revision, ObservedState observed, bool prunes)
    {
        var named = revision.Commit.Source;
        var all = AllResources(observed);
        if (IsInstalled(named, all))
            return named;

        var sources = SourcesAmong(all);
        if (sources.FindAll(source => source.Name == argument) is [var match])
            return match;
        if (!prunes || revision.Resources.ContainsKey(named))
            return null;

        var labels = OwnerLabels(revision, observed);
        if (labels.Count == 0)
        {
            // A commit that replaces every manifest looks like a new source.
            if (DescribeSources(observed, named) is not { } installed)
                return null;
            throw new CommandException(
                $"--source {argument}: no such source is installed, so its deletions are unknown; "
                    + $"use {installed}, or add --prune=false if the source is new"
            );
        }

        var owners = labels.Select(label => ToArgument(label, sources, named));
        throw new CommandException(
            $"--source {argument}: no such source is installed, and another source manages these resources; "
                + $"use --source {string.Join(" or --source ", owners)}, or add --prune=false if they move to a new "
                + "source"
        );
    }

    /// <summary>Returns the flags that select the sources with live resources, or null before the first commit.</summary>
    public static string? DescribeSources(ObservedState observed, ResourceKey derived)
    {
        var all = AllResources(observed);
        var sources = SourcesAmong(all);
        // The event cluster exists before the first commit, and is never pruned.
        var flags = all.Where(live => !ManagedEventCluster.Contains(live.Key, live.Key.Namespace))
            .Select(live => live.Label(MetadataKeys.Source))
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .Select(label => $"--source {ToArgument(label, sources, derived)}")
            .ToList();
        return flags.Count == 0 ? null : string.Join(" or ", flags);
    }

    private static List<KubeObject> AllResources(ObservedState observed) =>
        [.. ResourceKinds.All.SelectMany(kind => observed.OfType(kind.Type).Values)];

    private static List<ResourceKey> SourcesAmong(List<KubeObject> all) =>
        [.. all.Where(IsSource).Select(live => ResourceKinds.ResourceOf(live.Key))];

    /// <summary>The reconciler's own source has no resource, so it shows only in the labels.</summary>
    private static bool IsInstalled(ResourceKey source, List<KubeObject> all)
    {
        var label = MetadataKeys.SourceLabelOf(source);
        return SourcesAmong(all).Contains(source) || all.Exists(live => live.Label(MetadataKeys.Source) == label);
    }

    /// <summary>Returns the sorted labels of the sources that manage the revision's resources.</summary>
    private static List<string> OwnerLabels(Revision revision, ObservedState observed) =>
        [
            .. revision
                .Resources.Values.Select(desired => observed.Find(desired.Manifest.Key)?.Label(MetadataKeys.Source))
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    private static bool IsSource(KubeObject live) =>
        ResourceKinds.Get(live.Key.Type.Kind).Category == KindCategory.Source;

    /// <summary>The reconciler's own source has no resource, so its key is read from the label.</summary>
    private static ResourceKey? FindByLabel(string label, List<ResourceKey> sources, ResourceKey derived)
    {
        var parts = label.Split('_');
        var @namespace = parts.Length == 2 ? parts[0] : derived.Namespace;
        return sources.Find(source => MetadataKeys.SourceLabelOf(source) == label)
            ?? (ResourceKey.TryParse($"{derived.Kind}/{@namespace}/{parts[^1]}", out var key) ? key : null);
    }

    private static string ToArgument(string label) => label.Replace('_', '/');

    /// <summary>The label of a source with a long name is shortened, so the name comes from the key.</summary>
    private static string ToArgument(string label, List<ResourceKey> sources, ResourceKey derived)
    {
        if (FindByLabel(label, sources, derived) is not { } source)
            return ToArgument(label);
        return label.Contains('_') ? $"{source.Namespace}/{source.Name}" : source.Name;
    }
}
