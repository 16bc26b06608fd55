using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Sla;
using GitOpsKafka.Queries.Sources;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Queries.Overview;

/// <summary>Summarizes all clusters and sources that a viewer may read. Thread-safe.</summary>
public sealed class OverviewQuery(LiveResources resources, AttentionScanner scanner, SlaQuery sla, AuditIndex audit)
{
    public const string SourcePageParameter = "sourcePage";

    private const int PageSize = 12;
    private const int MaxListItems = 5;

    public OverviewView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var (items, problems) = scanner.Scan(viewer);
        var attention = items.FindAll(item => item.Type != AttentionType.InProgress);
        var attentionByResource = attention.ToDictionary(item => item.Resource);
        var clusters = PageOf(resources.ListClusters(viewer), "page");
        var sources = PageOf(resources.List(viewer, GitSource.KindName), SourcePageParameter);
        var topicCounts = resources
            .List(viewer, KafkaTopic.KindName)
            .Select(topic => topic.Parent)
            .OfType<ResourceKey>();
        var topicsByCluster = topicCounts.CountBy(cluster => cluster).ToDictionary();
        var managedCounts = CountBySourceLabel(viewer);
        var open = new ChangeFilter { States = ChangeStates.Open };
        var openChanges = audit.Changes(viewer, open with { IsSortedByAttention = true }, 0, MaxListItems);

        return new OverviewView(
            CountByKind(viewer),
            clusters.Map(entry =>
                DescribeCluster(viewer, entry, topicsByCluster, attentionByResource.GetValueOrDefault(entry.Key))
            ),
            sources.Map(entry => DescribeSource(entry, managedCounts)),
            new Slice<AttentionItem>([.. attention.Take(MaxListItems)], attention.Count),
            audit.ProblemFor(viewer) is null ? openChanges : null,
            audit.Commits(viewer, new CommitFilter(), 0, MaxListItems).Items,
            problems
        )
        {
            InProgress = items.Count - attention.Count,
            GrantedClusters = resources.ScopesOf(viewer).Count(scope => !scope.IsWhole),
        };

        PagedList<ResourceEntry> PageOf(IEnumerable<ResourceEntry> entries, string parameter) =>
            request.PageOf<ResourceEntry>(
                parameter,
                [.. entries.OrderBy(entry => !attentionByResource.ContainsKey(entry.Key))],
                PageSize
            );
    }

    private ImmutableArray<KindCount> CountByKind(Viewer viewer) =>
        [
            .. from kind in ResourceKinds.All
            let entries = resources.List(viewer, kind.Name).ToList()
            where entries.Count > 0 || resources.ProblemOf(kind.Name) is null
            select KindCount.Of(kind.Name, entries),
        ];

    private Dictionary<string, int> CountBySourceLabel(Viewer viewer) =>
        ResourceKinds
            .All.SelectMany(kind => resources.List(viewer, kind.Name))
            .Select(entry => entry.SourceLabel)
            .OfType<string>()
            .CountBy(label => label, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);

    private ClusterOverview DescribeCluster(
        Viewer viewer,
        ResourceEntry entry,
        Dictionary<ResourceKey, int> topicsByCluster,
        AttentionItem? attention
    )
    {
        var cluster = entry.Resource as KafkaCluster;
        var external = entry.Resource as ExternalKafkaCluster;
        var status = cluster?.Status ?? new KafkaClusterStatus();
        var nodes = status.Nodes.Select(node => new NodeOverview(
            node.Pod,
            IsBroker: node.Role is "broker" or "combined",
            node.Rack,
            node.State
        ));
        var hasAllTopics = resources.IsComplete(viewer, KafkaTopic.KindName, entry.Key.Namespace);
        var changes = new ChangeFilter { Resource = entry.Key };
        var change = audit.Changes(viewer, changes with { States = ChangeStates.Open }, 0, 1).Items.FirstOrDefault()
            ?? audit.Changes(viewer, changes with { States = [ChangeState.Applied] }, 0, 1).Items.FirstOrDefault();
        return new ClusterOverview(
            entry.Key,
            entry.State,
            status.Version,
            status.ReadyBrokers,
            cluster?.BrokerCount() ?? external?.Status?.Brokers ?? 0,
            [.. nodes],
            hasAllTopics ? topicsByCluster.GetValueOrDefault(entry.Key) : null,
            attention,
            sla.Summarize(viewer, entry.Key),
            change
        )
        {
            ExternalMode = external?.Spec.Mode,
        };
    }

    private static SourceOverview DescribeSource(ResourceEntry entry, Dictionary<string, int> managedCounts)
    {
        var source = entry.Resource as GitSource;
        var settings = source is null ? null : SourceSettings.Of(source.Spec);
        return new SourceOverview(
            entry.Key,
            entry.State,
            settings?.Url,
            settings?.Revision ?? settings?.Branch,
            source?.Status?.Commit,
            managedCounts.GetValueOrDefault(MetadataKeys.SourceLabelOf(entry.Key))
        );
    }
}
