using GitOpsKafka.Ui;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>One URL of the console. Immutable.</summary>
/// <param name="Expected">Text that the page contains only if it has its data.</param>
/// <param name="IsVisibleToDeveloper">False for a view that the limited user may not open.</param>
internal sealed record MeasuredView(string Name, string Url, string Expected, bool IsVisibleToDeveloper = true)
{
    private const string AnEvent = "/audit/events/";
    private const string LastPage = "page=999999";
    private const string NoMatch = "q=no-such-text";

    /// <summary>Returns every view that has data, and the most expensive variants of the lists.</summary>
    /// <param name="oldestEvent">The id of the event that a search finds last.</param>
    public static List<MeasuredView> All(PlatformSize size, EventHistory history, string oldestEvent)
    {
        var busiest = EventHistory.BusiestTopic;
        var name = busiest.Name;
        var lastTopic = EventHistory.TopicOf(size.Topics - 1).Name;
        var cluster = Links.Resource(EventHistory.Cluster);
        var source = Links.Resource(Workload.Commit.Source);
        var commit = Links.Commit(history.LastCommit.Sha);
        var group = KafkaWorkload.GroupOf(0);
        return
        [
            new("overview", Links.Overview, cluster),
            new("needs attention", Links.Attention, "Kafka rejected the value."),
            new("search", $"{Links.Search}?q=orders", name),
            new("search, no match", $"{Links.Search}?{NoMatch}", "no-such-text"),
            new("cluster", cluster, "orders"),
            new("cluster, 30 days", $"{cluster}?range=30d", "orders"),
            new("source", source, "platform", IsVisibleToDeveloper: false),
            new("topics", Links.Topics, name),
            new("topics, last page", $"{Links.Topics}?{LastPage}", lastTopic),
            new("topics by size", $"{Links.Topics}?sort=-size", "orders-"),
            new("topics by lag", $"{Links.Topics}?sort=-lag", "orders-"),
            new("topics, no match", $"{Links.Topics}?{NoMatch}", "no-such-text"),
            new("topic with the longest history", Links.Resource(busiest), group),
            new("resources of a kind", $"/resources/KafkaTopic?{LastPage}", lastTopic),
            new("resource", Links.GenericResource(busiest), name),
            new("consumer groups", Links.Groups, "billing-"),
            new("consumer group", Links.Group(EventHistory.Cluster, group), name),
            new("users", Links.Users, name),
            new("user", $"{Links.Users}/{busiest.Namespace}/{name}", name),
            new("connectors", Links.Connectors, name),
            new("connector", $"{Links.Connectors}/{busiest.Namespace}/{name}", "JdbcSourceConnector"),
            new("schemas", Links.Schemas, name),
            new("schema", $"{Links.Schemas}/{busiest.Namespace}/{name}-value", "shipTo"),
            new("backups", Links.Backups, "orders"),
            new("backup", $"{Links.Backups}/{busiest.Namespace}/orders", "kafka-backups"),
            new("commits", Links.Commits, "the retention"),
            new("commits, last page", $"{Links.Commits}?{LastPage}", "Add the topics"),
            new("commits, no match", $"{Links.Commits}?{NoMatch}", "No commits found"),
            new("commit that changes every topic", commit, "retention.ms"),
            new("commit, last page", $"{commit}?{LastPage}", "retention.ms"),
            new("commit that has not arrived", Links.Commit(new string('0', 40)), "Waiting for this commit"),
            new("changes", Links.Changes, "orders-"),
            new("changes, last page", $"{Links.Changes}?{LastPage}", name),
            new("changes, no match", $"{Links.Changes}?{NoMatch}", "No changes found"),
            new("change", Links.Change(history.LastRestartId), "restart node 6"),
            new("audit log", Links.Audit, AnEvent),
            new("audit log, last page", $"{Links.Audit}?{LastPage}", AnEvent),
            new("audit log, no match", $"{Links.Audit}?{NoMatch}", "No events found"),
            new("audit log by person and time", $"{Links.Audit}?person=grace&from=200d&to=100d", "Grace Hopper"),
            new("audit log by resource", Links.AuditOf(busiest), AnEvent),
            new("audit log by commit", $"{Links.Audit}?commit={history.LastCommit.ShortSha}", AnEvent),
            new("oldest event", Links.Event(oldestEvent), "Add the topics"),
            new("past state, all resources", Links.PastState(), "orders-000"),
            new("past state, longest history", Links.PastState(busiest), "retention.ms"),
            new("verification", Links.Verification, "The audit log is intact"),
        ];
    }
}
