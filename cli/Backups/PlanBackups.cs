using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Cli.Backups;

/// <summary>
/// What <c>plan</c> adds to a change about backups: the coverage of the topics that it deletes, or the preview of the
/// restore that it creates. Immutable.
/// </summary>
/// <param name="observed">Null if no cluster was observed, so that the coverage is unknown.</param>
internal sealed class PlanBackups(ObservedState? observed, IReadOnlyDictionary<ResourceKey, RestorePreview> previews)
{
    /// <summary>The maximum number of names in one line of text. The JSON form has all of them.</summary>
    private const int MaxListedNames = 10;

    /// <returns>Null if the change deletes no known topic.</returns>
    public IReadOnlyList<TopicCoverage>? CoverageOf(Change change) =>
        observed is not null && BackupCoverage.Of(change, observed) is { IsEmpty: false } coverage ? coverage : null;

    /// <returns>Null unless the change creates a restore.</returns>
    public RestorePreview? PreviewOf(Change change) => previews.GetValueOrDefault(change.Key);

    /// <summary>Returns the lines that follow a change in the text form. May be empty.</summary>
    public IEnumerable<string> Describe(Change change)
    {
        foreach (var group in (CoverageOf(change) ?? []).GroupBy(topic => topic.Summary, topic => topic.Topic))
            yield return $"backup of {(group.Count() == 1 ? "topic" : "topics")} {List([.. group])}: {group.Key}";
        if (observed is not null && BackupCoverage.HasUnknownTopics(change, observed))
            yield return "backup of the topics without a manifest: unknown; add --with-kafka to list them";
        foreach (var line in PreviewOf(change)?.Describe() ?? [])
            yield return line;
    }

    /// <summary>Joins names, and only counts those that exceed the limit.</summary>
    public static string List(IReadOnlyList<string> names) => Print.List(names, MaxListedNames);
}
