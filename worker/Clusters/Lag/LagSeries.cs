using GitOpsKafka.Core.Lag;

namespace GitOpsKafka.Worker.Clusters.Lag;

/// <summary>
/// Converts the lag of one cluster into at most a given number of series. It spends that budget on the totals of all
/// groups before the partitions of any group. Unknown values are omitted. Not thread-safe.
/// </summary>
internal sealed class LagSeries(ResourceKey cluster, int maxSeries)
{
    /// <summary>Below this lag, groups are ordered by name, so that each poll selects the same groups.</summary>
    private const double BehindSeconds = 60;

    /// <summary>A group without members that is this far behind is probably no longer used.</summary>
    private const double AbandonedSeconds = 24 * 60 * 60;

    private readonly List<GaugeSample> _exported = [];
    private int _dropped;

    /// <summary>Returns the lag series, and the series about the poll, which do not count toward the limit.</summary>
    public static List<GaugeSample> Of(ResourceKey cluster, LagSnapshot snapshot, int maxSeries) =>
        new LagSeries(cluster, maxSeries).Convert(snapshot);

    private List<GaugeSample> Convert(LagSnapshot snapshot)
    {
        List<GaugeSample> status =
        [
            .. Sample(LagGauges.Up, snapshot.Problem is null ? 1 : 0),
            .. Sample(LagGauges.ObservedAt, snapshot.ObservedAt?.ToUnixTimeSeconds()),
        ];

        // The values of an earlier poll would look like a lag that has stopped growing.
        var groups = snapshot.IsStale ? [] : Rank(snapshot.Groups.Values);
        var droppedGroups = AddTotals(groups);
        AddPartitions(groups);
        var known = groups.Count(group => group.Records is not null);
        return
        [
            .. status,
            .. Sample(LagGauges.Groups, snapshot.ObservedAt is null ? null : snapshot.Groups.Count, "all"),
            .. Sample(LagGauges.Groups, snapshot.ObservedAt is null ? null : snapshot.Groups.Count - known, "unknown"),
            .. Sample(LagGauges.Groups, droppedGroups, "dropped"),
            .. Sample(LagGauges.Groups, snapshot.Denied.IsEmpty ? null : snapshot.Denied.Length, "denied"),
            .. Sample(LagGauges.Series, _exported.Count, "exported"),
            .. Sample(LagGauges.Series, _dropped, "dropped"),
            .. _exported,
        ];
    }

    /// <summary>Puts the groups that are furthest behind first, and abandoned groups last.</summary>
    private static List<GroupLag> Rank(IEnumerable<GroupLag> groups) =>
        [
            .. groups
                .OrderBy(group => group.Members is { IsEmpty: true } && group.Seconds >= AbandonedSeconds)
                .ThenByDescending(group => Urgency(group.Topics.Max(topic => topic.Seconds)))
                .ThenBy(group => group.Members is { IsEmpty: true }),
        ];

    private static double Urgency(double? seconds) => seconds >= BehindSeconds ? seconds.Value : 0;

    private static IEnumerable<TopicLag> CommittedTopics(GroupLag group) =>
        group
            .Topics.Where(topic => topic.Partitions.Any(partition => partition.Committed is not null))
            .OrderByDescending(topic => Urgency(topic.Seconds));

    /// <returns>The number of groups of which any total was dropped.</returns>
    private int AddTotals(List<GroupLag> groups)
    {
        var droppedGroups = 0;
        foreach (var group in groups)
        {
            var droppedBefore = _dropped;
            AddAllOrNone(Sample(LagGauges.Members, group.Members?.Length, group.Id));
            foreach (var topic in CommittedTopics(group))
            {
                var committed = topic.Partitions.Sum(partition => (double?)partition.Committed);
                AddAllOrNone([
                    .. Sample(LagGauges.LagSum, topic.Records, group.Id, topic.Topic),
                    .. Sample(LagGauges.MaxSeconds, topic.Seconds, group.Id, topic.Topic),
                    .. Sample(LagGauges.CommittedSum, committed, group.Id, topic.Topic),
                    .. Sample(LagGauges.RetentionMargin, topic.RetentionMarginSeconds, group.Id, topic.Topic),
                ]);
            }

            if (_dropped > droppedBefore)
                droppedGroups++;
        }

        return droppedGroups;
    }

    /// <summary>Adds all partitions of a group's topic or none, so that a sum over them is never too low.</summary>
    private void AddPartitions(List<GroupLag> groups)
    {
        var exportedLogs = new HashSet<(string Topic, int Number)>();
        var droppedLogs = new HashSet<(string Topic, int Number)>();
        var hasAllTotals = _dropped == 0;
        foreach (var group in groups)
        {
            foreach (var topic in CommittedTopics(group))
            {
                var own = topic.Partitions.SelectMany(partition => OfPartition(group, topic, partition)).ToList();

                // Several groups can consume a partition, and its offsets are exported once.
                var logs = topic
                    .Partitions.Where(log =>
                        log.Offsets is not null && !exportedLogs.Contains((topic.Topic, log.Number))
                    )
                    .ToList();
                var keys = logs.Select(log => (topic.Topic, log.Number));
                if (hasAllTotals && TryAdd([.. own, .. logs.SelectMany(log => OfLog(topic, log))]))
                {
                    exportedLogs.UnionWith(keys);
                }
                else
                {
                    _dropped += own.Count;
                    droppedLogs.UnionWith(keys);
                }
            }
        }

        _dropped += 2 * droppedLogs.Except(exportedLogs).Count();
    }

    private GaugeSample[] OfPartition(GroupLag group, TopicLag topic, PartitionLag partition)
    {
        var number = partition.Number.ToString(CultureInfo.InvariantCulture);
        return
        [
            .. Sample(LagGauges.Records, partition.Records, group.Id, topic.Topic, number),
            .. Sample(LagGauges.Seconds, partition.Seconds, group.Id, topic.Topic, number),
            .. Sample(LagGauges.Committed, partition.Committed, group.Id, topic.Topic, number),
        ];
    }

    private GaugeSample[] OfLog(TopicLag topic, PartitionLag partition)
    {
        var number = partition.Number.ToString(CultureInfo.InvariantCulture);
        return
        [
            .. Sample(LagGauges.End, partition.Offsets?.End, topic.Topic, number),
            .. Sample(LagGauges.Start, partition.Offsets?.Start, topic.Topic, number),
        ];
    }

    private void AddAllOrNone(GaugeSample[] samples)
    {
        // After the first drop, a smaller set of a less important group must not take the rest of the budget.
        if (_dropped > 0 || !TryAdd(samples))
            _dropped += samples.Length;
    }

    private bool TryAdd(GaugeSample[] samples)
    {
        if (_exported.Count + samples.Length > maxSeries)
            return false;
        _exported.AddRange(samples);
        return true;
    }

    /// <returns>No sample if the value is unknown.</returns>
    private GaugeSample[] Sample(GaugeFamily family, double? value, params ReadOnlySpan<string> labels) =>
        value is null ? [] : [new GaugeSample(family, value.Value, [cluster.Namespace, cluster.Name, .. labels])];
}
