using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Policies;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Queries.Usage;

/// <summary>Attributes the topics of a cluster to teams, and compares them with their budgets. Pure.</summary>
public static partial class UsageReport
{
    public const string OwnerLabel = "owner";

    private const string Internal = "internal";

    /// <param name="declared">The live KafkaTopics of the cluster, in all namespaces.</param>
    public static ClusterUsage Of(
        ClusterScope scope,
        IEnumerable<ResourceEntry> declared,
        UsageFacts facts,
        UsageRequest request,
        Viewer viewer
    )
    {
        var cluster = scope.Cluster;
        var tenants = ClusterScope.TenantsOf(cluster);
        var entries = declared.Where(entry => entry.Resource is KafkaTopic topic && IsEntitled(topic)).ToList();
        var byName = entries
            .OrderBy(entry => entry.Key.Namespace != cluster.Key.Namespace)
            .ToLookup(entry => ((KafkaTopic)entry.Resource!).TopicName, StringComparer.Ordinal);
        var topics = byName
            .Select(names => names.Key)
            .Union(facts.Topics?.Keys ?? [], StringComparer.Ordinal)
            .Where(name =>
                scope.HasTopic(name)
                && (scope.IsWhole || byName[name].FirstOrDefault()?.Key.Namespace != cluster.Key.Namespace)
            )
            .Order(StringComparer.Ordinal)
            .Select(name =>
                Describe(name, byName[name].FirstOrDefault(entry => viewer.CanRead(entry.Key)), tenants, facts, request)
            )
            .ToImmutableArray();

        var budgets = BudgetsOf(scope, entries, request.Now);
        var visible =
            request.Label is not null ? []
            : scope.IsWhole ? tenants
            : scope.Tenants;
        var byTeam = topics.ToLookup(topic => topic.Team, StringComparer.Ordinal);
        var teams =
            from team in byTeam
                .Select(rows => rows.Key)
                .Union(visible.Select(NameOf), StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
            let tenant = visible.FirstOrDefault(candidate => NameOf(candidate) == team)
            let budget = tenant is null
                ? null
                : budgets.Where(entry => entry.Team == team).MinBy(entry => entry.BudgetBytes - entry.ReservedBytes)
            let existing = byTeam[team].Where(topic => topic.Activity != TopicUsage.Missing)
            select WithoutUnknown(Summarize(team, [.. existing], tenant, budget), facts);
        var problem = scope.IsWhole || facts.Problem is null ? facts.Problem : TenantViews.HiddenFailure;
        return new ClusterUsage(cluster.Key, problem, [.. teams], budgets, topics);

        bool IsEntitled(KafkaTopic topic) =>
            topic.Metadata.Namespace == cluster.Key.Namespace
            || TenantOf(topic.TopicName, tenants)?.Namespaces.Contains(topic.Metadata.Namespace) == true;
    }

    private static TopicUsage Describe(
        string name,
        ResourceEntry? entry,
        IReadOnlyList<Tenant> tenants,
        UsageFacts facts,
        UsageRequest request
    )
    {
        var found = facts.Topics?.GetValueOrDefault(name);
        var type =
            InternalRegex().IsMatch(name) ? Internal
            : DeadLetterRegex().IsMatch(name) ? "dead-letter"
            : TopicUsage.Application;
        var owner = entry?.Live.Label(request.Label ?? OwnerLabel);
        var tenant =
            TenantOf(name, tenants) is { } granted
            && (entry is null || granted.Namespaces.Contains(entry.Key.Namespace))
                ? NameOf(granted)
                : null;
        var team = request.Label is null ? tenant ?? entry?.Key.Namespace : owner;
        var activity = found switch
        {
            null when facts.Topics is not null => TopicUsage.Missing,
            { IsWritten: true } or { IsRead: true } => "in use",

            // A new topic can be empty, or be filled with records that have old timestamps.
            { IsWritten: false, IsRead: false }
                when (entry is null ? found.Bytes > 0 : !(entry.CreatedAt > request.Now - request.Idle)) =>
                TopicUsage.Unused,
            _ => "unknown",
        };
        return new TopicUsage(
            name,
            team ?? (entry is null && type == Internal ? "(internal)" : "(no owner)"),
            owner,
            entry?.Key,
            type,
            found?.Partitions ?? (facts.Topics is null ? entry?.Live.Status.Partitions : null),
            found?.Bytes,
            found?.RecordsPerSecond,
            activity
        );
    }

    /// <summary>Without Kafka, the topics that have no resource are missing from each sum.</summary>
    private static TeamUsage WithoutUnknown(TeamUsage team, UsageFacts facts) =>
        facts switch
        {
            { Topics: null } => team with
            {
                Topics = null,
                Partitions = null,
                Bytes = null,
                RecordsPerSecond = null,
                UnusedTopics = null,
            },
            { Problem: not null } => team with { UnusedTopics = null },
            _ => team,
        };

    /// <summary>A sum is unknown if one of its parts is.</summary>
    private static TeamUsage Summarize(string team, List<TopicUsage> topics, Tenant? tenant, BudgetUsage? budget) =>
        new(
            team,
            topics.Count,
            topics.Exists(topic => topic.Partitions is null) ? null : topics.Sum(topic => topic.Partitions),
            tenant?.MaxPartitions,
            topics.Exists(topic => topic.Bytes is null) ? null : topics.Sum(topic => topic.Bytes),
            budget?.ReservedBytes,
            budget?.BudgetBytes,
            topics.Exists(topic => topic.RecordsPerSecond is null) ? null : topics.Sum(topic => topic.RecordsPerSecond),
            topics.Count(topic => topic is { Type: TopicUsage.Application, Activity: TopicUsage.Unused })
        );

    /// <summary>A tenant does not see a shared budget, whose usage includes the topics of others.</summary>
    private static ImmutableArray<BudgetUsage> BudgetsOf(
        ClusterScope scope,
        List<ResourceEntry> topics,
        DateTimeOffset now
    )
    {
        if (scope.Cluster.Resource is not { } cluster || StorageBudgets.Of(cluster) is not { } budgets)
            return [];

        var usage = StorageUsage.Of(
            budgets,
            new RelatedResourceSet(topics.Select(entry => entry.Resource!), isComplete: true),
            now
        );
        IEnumerable<Tenant?> tenants = scope.IsWhole ? ClusterScope.TenantsOf(scope.Cluster) : scope.Tenants;
        return
        [
            .. from budget in budgets.All
            from tenant in budget.IsPerTenant ? tenants
            : scope.IsWhole ? [null]
            : []
            where AppliedPolicy.Covers(budget.Policy.Policy, tenant)
            select new BudgetUsage(
                budget.Policy.Policy.Name,
                tenant is null ? null : NameOf(tenant),
                long.CreateSaturating(usage.ReservedOf(budget, tenant)),
                long.CreateSaturating(budget.Bytes)
            ),
        ];
    }

    private static Tenant? TenantOf(string topic, IReadOnlyList<Tenant> tenants) =>
        tenants.FirstOrDefault(tenant => ClusterScope.Covers(tenant.TopicPrefixes, topic));

    private static string NameOf(Tenant tenant) => tenant.Namespaces is [var first, ..] ? first : "";

    /// <summary>
    /// Matches the topics of Kafka, GitOpsKafka, schema registries, Streams, Connect and MirrorMaker.
    /// </summary>
    [GeneratedRegex(
        @"^_|-(changelog|repartition)$|-(subscription-(registration|response)|KTABLE-FK-JOIN-.*)-topic$|"
            + @"\.internal$|(^|\.)heartbeats$|^gitopskafka\.|"
            + @"(^|[-._])connect([-._].*)?[-._](configs?|offsets?|status)$",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex InternalRegex();

    [GeneratedRegex(
        "(^|[-._])(dlq|dlt|dead[-._]?letters?)($|[-._])",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex DeadLetterRegex();
}
