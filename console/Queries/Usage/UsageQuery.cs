using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Queries.Usage;

/// <summary>The use of one cluster. Immutable.</summary>
/// <param name="Clusters">The clusters that the viewer can choose, as <c>namespace/name</c>.</param>
/// <param name="Usage">
/// Null if the viewer may see no cluster. Its topics are in <paramref name="Topics"/> instead.
/// </param>
public sealed record UsageView(
    ImmutableArray<string> Clusters,
    string Idle,
    ClusterUsage? Usage,
    PagedList<TopicUsage> Topics
);

/// <summary>
/// Reports the use of a cluster. It reads Kafka when a page requests it, and reuses the result for a minute.
/// Thread-safe.
/// </summary>
public sealed class UsageQuery(
    LiveResources resources,
    KafkaStatePoller kafka,
    IKafkaAdminProvider admins,
    TimeProvider time
)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    private readonly Dictionary<(string Uid, string Idle), (DateTimeOffset At, Task<UsageFacts> Facts)> _reads = [];

    /// <summary>The idle times are a fixed list, which limits the requests that viewers can cause.</summary>
    public static ImmutableArray<string> IdleTimes { get; } = ["1d", "7d", "30d", "90d"];

    public static ImmutableArray<string> Activities { get; } =
    ["in use", TopicUsage.Unused, TopicUsage.Missing, "unknown"];

    /// <returns>Null if the viewer may not see the requested cluster.</returns>
    /// <exception cref="InvalidQueryException">The idle time is not one of <see cref="IdleTimes"/>.</exception>
    public async Task<UsageView?> RunAsync(ViewRequest request)
    {
        var viewer = request.Viewer;
        var list = request.List;
        var cluster = request.Query("cluster");
        var idle = request.Choice("idle", IdleTimes) ?? "30d";

        var scopes = resources.ScopesOf(viewer).Where(scope => scope.IsWhole || !scope.Tenants.IsEmpty).ToList();
        var names = scopes
            .Select(scope => $"{scope.Cluster.Key.Namespace}/{scope.Cluster.Key.Name}")
            .ToImmutableArray();
        if (scopes.ElementAtOrDefault(cluster is null ? 0 : names.IndexOf(cluster)) is not { } chosen)
            return cluster is null ? new UsageView([], idle, null, list.PageOf<TopicUsage>([])) : null;

        var parameters = new UsageRequest(DurationText.Parse(idle), request.Query("label"), time.GetUtcNow());
        var declared = resources
            .List(Viewer.Unrestricted, KafkaTopic.KindName)
            .Where(entry => entry.Parent == chosen.Cluster.Key);
        var facts = await ReadAsync(chosen.Cluster, idle, request.CancellationToken);
        var usage = UsageReport.Of(chosen, declared, facts, parameters, viewer);
        var topics = usage.Topics.Where(topic =>
            list.MatchesSearch(topic.Topic, topic.Team) && request.Matches("activity", topic.Activity)
        );
        return new UsageView(
            names,
            idle,
            usage with
            {
                Topics = [],
            },
            list.PageOf([.. topics.OrderByDescending(topic => topic.Bytes)])
        );
    }

    private async Task<UsageFacts> ReadAsync(ResourceEntry cluster, string idle, CancellationToken cancellationToken)
    {
        // The poller has checked that the address leads to this cluster.
        if (kafka.StateOf(Viewer.Unrestricted, cluster.Key).Layout is not { Value: not null, Error: null })
            return new UsageFacts(null, "the console has no connection to Kafka");

        try
        {
            return await FindOrStartRead(cluster, idle).WaitAsync(MaxWait, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            return new UsageFacts(null, "Kafka has not responded yet");
        }
    }

    private Task<UsageFacts> FindOrStartRead(ResourceEntry cluster, string idle)
    {
        var now = time.GetUtcNow();
        lock (_reads)
        {
            foreach (
                var (key, _) in _reads
                    .Where(read => read.Value.Facts.IsCompleted && now - read.Value.At > MaxAge)
                    .ToList()
            )
                _reads.Remove(key);

            // Viewers share the read, so none of them can cancel it. Each request to Kafka has its own timeout.
            if (!_reads.TryGetValue((cluster.Live.Uid, idle), out var current))
            {
                var reader = new UsageReader(admins.For(cluster.Key));
                current = _reads[(cluster.Live.Uid, idle)] = (
                    now,
                    reader.ReadAsync(DurationText.Parse(idle), now, CancellationToken.None)
                );
            }
            return current.Facts;
        }
    }
}
