using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Usage;

namespace GitOpsKafka.Cli.Report;

/// <summary>Formats usage reports as tables or as CSV. Pure.</summary>
internal static class ReportOutput
{
    private const string Unknown = "unknown";
    private const string NotSet = "-";

    public static string TeamsAsCsv(IEnumerable<ClusterUsage> clusters) =>
        Csv.Of(
            from usage in clusters
            from team in usage.Teams
            select (usage.Cluster, Usage: team),
            ("cluster", row => row.Cluster),
            ("team", row => row.Usage.Team),
            ("topics", row => row.Usage.Topics),
            ("partitions", row => row.Usage.Partitions),
            ("maxPartitions", row => row.Usage.MaxPartitions),
            ("bytes", row => row.Usage.Bytes),
            ("reservedBytes", row => row.Usage.ReservedBytes),
            ("budgetBytes", row => row.Usage.BudgetBytes),
            ("recordsPerSecond", row => row.Usage.RecordsPerSecond),
            ("unusedTopics", row => row.Usage.UnusedTopics)
        );

    public static string TopicsAsCsv(IEnumerable<ClusterUsage> clusters) =>
        Csv.Of(
            from usage in clusters
            from topic in usage.Topics
            select (usage.Cluster, Usage: topic),
            ("cluster", row => row.Cluster),
            ("topic", row => row.Usage.Topic),
            ("team", row => row.Usage.Team),
            ("owner", row => row.Usage.Owner),
            ("type", row => row.Usage.Type),
            ("activity", row => row.Usage.Activity),
            ("partitions", row => row.Usage.Partitions),
            ("bytes", row => row.Usage.Bytes),
            ("recordsPerSecond", row => row.Usage.RecordsPerSecond)
        );

    /// <param name="listsAllTopics">Whether to list every topic instead of only unused and missing ones.</param>
    public static IEnumerable<StyledLine> Tables(ClusterUsage usage, bool listsAllTopics)
    {
        var teams = TextTable.Of(
            usage.Teams,
            ("team", team => team.Team),
            ("topics", team => Count(team.Topics)),
            ("partitions", team => Count(team.Partitions)),
            ("limit", team => Count(team.MaxPartitions, NotSet)),
            ("storage", team => Bytes(team.Bytes)),
            ("reserved", team => Bytes(team.ReservedBytes, NotSet)),
            ("budget", team => Bytes(team.BudgetBytes, NotSet)),
            ("records/s", team => Rate(team.RecordsPerSecond)),
            ("unused", team => Count(team.UnusedTopics))
        );
        var shared = usage
            .Budgets.Where(budget => budget.Team is null)
            .Select(budget =>
                StyledLine.Plain(
                    $"policy {budget.Policy}: all teams reserve {Bytes(budget.ReservedBytes)} of "
                        + $"{Bytes(budget.BudgetBytes)}"
                )
            );
        var topics = usage
            .Topics.Where(topic => listsAllTopics || topic.Activity is TopicUsage.Unused or TopicUsage.Missing)
            .Select(RowOf)
            .ToList();
        return
        [
            StyledLine.Of((usage.Cluster.ToString(), Tone.Strong)),
            .. teams,
            .. shared,
            .. topics.Count == 0
                ? []
                : new TextTable("topic", "team", "owner", "type", "activity", "partitions", "storage", "records/s")
                    .Lines(topics)
                    .Prepend(StyledLine.Empty),
        ];
    }

    private static ImmutableArray<StyledText> RowOf(TopicUsage topic)
    {
        StyledText[] values =
            topic.Activity == TopicUsage.Missing
                ? [NotSet, NotSet, NotSet]
                : [Count(topic.Partitions), Bytes(topic.Bytes), Rate(topic.RecordsPerSecond)];
        return [topic.Topic, topic.Team, topic.Owner ?? NotSet, topic.Type, topic.Activity, .. values];
    }

    private static string Count(int? count, string absent = Unknown) =>
        count?.ToString(CultureInfo.InvariantCulture) ?? absent;

    private static string Bytes(long? bytes, string absent = Unknown) =>
        bytes is null ? absent : GitOpsKafka.Ui.Format.Bytes(bytes);

    private static string Rate(double? rate) =>
        rate is > 0 and < 0.01 ? "<0.01" : rate?.ToString("0.##", CultureInfo.InvariantCulture) ?? Unknown;
}
