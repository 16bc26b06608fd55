using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Queries.Clusters;

/// <summary>The pools, the automatic actions and the disk forecast of a KafkaCluster. Immutable.</summary>
/// <param name="Pools">Empty if <c>spec.brokers</c> is the only pool.</param>
public sealed record ClusterFacts(
    ImmutableArray<BrokerPoolRow> Pools,
    ImmutableArray<ActionSummary> Actions,
    DiskForecast? DiskForecast
)
{
    /// <summary>The threshold of the alert <c>KafkaDiskFillingUp</c>.</summary>
    private static readonly TimeSpan NearForecast = TimeSpan.FromHours(4);

    /// <returns>Null for another kind, and for a cluster that has none of these facts.</returns>
    public static ClusterFacts? Of(KubeObject live)
    {
        if (live.Key.Type.Kind != KafkaCluster.KindName || !ReadableClusters.Contains(live))
            return null;
        var cluster = ReadableClusters.Read(live);
        var facts = new ClusterFacts(
            PoolsOf(cluster),
            ActionSummary.Of(cluster.Status?.Automation),
            cluster.Status?.DiskForecast
        );
        return facts is { Pools.IsEmpty: true, Actions.IsEmpty: true, DiskForecast: null } ? null : facts;
    }

    /// <summary>
    /// Returns the actions that the worker does not take, and a volume that will soon be full. They are not among the
    /// <see cref="ResourceFindings"/>, because they do not explain the state of the cluster's topics and users.
    /// </summary>
    public static List<StatusFinding> FindingsOf(KubeObject live, DateTimeOffset now)
    {
        if (live.IsTerminating || Of(live) is not { } facts)
            return [];
        var key = ResourceKinds.ResourceOf(live.Key);
        var findings = facts.Actions.Where(NeedsAttention).Select(action => Describe(key, action)).ToList();
        if (facts.IsDiskNearlyFull(now))
        {
            const string Remedy =
                "Raise size or growth.maxSize of the volume, or reduce the retention of large topics.";
            var message = facts.DescribeForecast(now)!;
            findings.Add(
                new StatusFinding(key, StatusLevel.Warning, "DiskFillingUp", message)
                {
                    Remedy = Remedy,
                    Type = AttentionType.Advisory,
                }
            );
        }

        return findings;
    }

    public static bool NeedsAttention(ActionSummary action) =>
        action.State is nameof(ActionState.Waiting) or nameof(ActionState.Recommended);

    public bool IsDiskNearlyFull(DateTimeOffset now) => DiskForecast?.FullAt - now < NearForecast;

    /// <returns>Null if there is no forecast.</returns>
    public string? DescribeForecast(DateTimeOffset now)
    {
        if (DiskForecast is not { } forecast)
            return null;
        var when = forecast.FullAt > now ? $"in about {Durations.Format(forecast.FullAt - now)}" : "at any moment";
        return $"volume {forecast.Volume} of {forecast.Pod} will be full {when}";
    }

    private static StatusFinding Describe(ResourceKey key, ActionSummary action) =>
        new(
            key,
            StatusLevel.Warning,
            $"{action.Feature}{action.State}",
            $"{action.Action}, because {action.Reason}{(action.Detail is null ? "" : $"; {action.Detail}")}"
        )
        {
            Type = AttentionType.Advisory,
            Since = action.Since,
            Remedy =
                action.State == nameof(ActionState.Waiting)
                    ? "Resolve what the action waits for. It then continues automatically."
                    : "Take the action yourself, or commit the mode Apply for this feature.",
        };

    /// <summary>A pool that was removed from the spec is listed until its brokers are drained.</summary>
    private static ImmutableArray<BrokerPoolRow> PoolsOf(KafkaCluster cluster)
    {
        var prefix = $"{cluster.Metadata.Name}-brokers";
        var live = (cluster.Status?.Nodes ?? [])
            .Where(node =>
                node.Role is "broker" or "combined" && node.Pod.StartsWith($"{prefix}-", StringComparison.Ordinal)
            )
            .ToLookup(node => node.Pod[prefix.Length..node.Pod.LastIndexOf('-')].TrimStart('-'));
        var desired = cluster
            .Pools()
            .Prepend(cluster.Spec.Brokers)
            .ToLookup(role => (role as BrokerPoolSpec)?.Name ?? "");
        ImmutableArray<BrokerPoolRow> rows =
        [
            .. from name in desired.Select(pool => pool.Key).Union(live.Select(pool => pool.Key))
            let spec = desired[name].FirstOrDefault()
            select new BrokerPoolRow(
                name.Length == 0 ? "spec.brokers" : name,
                spec?.Replicas ?? 0,
                live[name].Count(node => node.State == "Ready"),
                [.. live[name].Select(node => node.Id)],
                spec is null ? null : DescribeStorage(spec.Storage)
            ),
        ];
        return rows.Length > 1 ? rows : [];
    }

    private static string DescribeStorage(Storage? storage) =>
        storage is null
            ? "ephemeral"
            : string.Join(" + ", storage.Volumes.Select(volume => $"{volume.Size} {volume.Class}".TrimEnd()));
}
