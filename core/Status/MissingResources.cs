using System.ComponentModel;

namespace GitOpsKafka.Core.Status;

/// <summary>
/// The resources of one kind and namespace that Git declares and that are missing for the same reason. Immutable.
/// </summary>
public sealed record MissingResources
{
    /// <summary>The condition of a source that reports whether its resources exist.</summary>
    public const string ConditionType = "ResourcesHealthy";

    /// <summary>The reason of the conditions of a source while it has missing resources.</summary>
    public const string ConditionReason = "ResourcesMissing";

    /// <summary>The reason of a resource that existed and has not been recreated.</summary>
    public const string Deleted = "ResourceDeleted";

    /// <summary>The reason of a new resource that no worker has created in time.</summary>
    public const string NotCreated = "ResourceNotCreated";

    /// <summary>With <see cref="MaxNames"/>, this keeps a status below 100 kB, even with the longest names.</summary>
    private const int MaxGroups = 100;

    private const int MaxNames = 200;

    [Description("The namespace of the resources.")]
    public string Namespace { get; init; } = "";

    [Description("The kind of the resources.")]
    public string Kind { get; init; } = "";

    [Description("ResourceDeleted, ResourceNotCreated, or the reason why the creation is blocked.")]
    public string Reason { get; init; } = "";

    [Description("Time since which the first of the resources is known to be missing.")]
    public DateTimeOffset? Since { get; init; }

    [Description("Number of the resources.")]
    public int Count { get; init; }

    [Description("The first names in alphabetical order. All groups together list at most 200 names.")]
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Returns the groups in the status of a source.</summary>
    public static IReadOnlyList<MissingResources> ReportedBy(KubeObject source) =>
        source.Status.Read<List<MissingResources>>("missing") ?? [];

    /// <summary>Returns the number of missing resources in the status of a source, including unlisted ones.</summary>
    public static int CountReportedBy(KubeObject source) => source.Status.Number("missingCount") ?? 0;

    /// <summary>Returns the part of the groups that fits into a status. Each group keeps at least one name.</summary>
    internal static List<MissingResources> Truncate(IEnumerable<MissingResources> groups)
    {
        var kept = groups.Take(MaxGroups).ToList();
        var namesPerGroup = MaxNames;
        while (kept.Sum(group => Math.Min(group.Names.Count, namesPerGroup)) > MaxNames)
            namesPerGroup--;
        return kept.ConvertAll(group => group with { Names = [.. group.Names.Take(namesPerGroup)] });
    }

    /// <summary>Compares the names by value, which the equality of a record does not.</summary>
    internal static bool AreEqual(IReadOnlyList<MissingResources> left, IReadOnlyList<MissingResources> right) =>
        left.Count == right.Count
        && left.Zip(right)
            .All(pair =>
                pair.First == pair.Second with { Names = pair.First.Names }
                && pair.First.Names.SequenceEqual(pair.Second.Names, StringComparer.Ordinal)
            );

    /// <summary>Returns whether the group names the resource, or has unnamed resources that it can be one of.</summary>
    public bool MayContain(ResourceKey key) =>
        key.Kind == Kind
        && key.Namespace == Namespace
        && (Count > Names.Count || Names.Contains(key.Name, StringComparer.Ordinal));
}
