using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates the producers and the consumer groups of one cluster. The offsets of a topic with traffic are computed
/// from a constant write rate, and the others come from <see cref="StoredRecords"/>.
/// Guarded by the cluster's lock.
/// </summary>
internal sealed class SimulatedGroups(SimulatedTopics topics, BrokerSet brokers)
{
    private static readonly TimeSpan DefaultRetention = TimeSpan.FromDays(7);

    private readonly SortedDictionary<string, SimulatedGroup> _groups = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Traffic> _traffic = new(StringComparer.Ordinal);

    /// <summary>The metadata of a stored offset, which counts until another offset replaces that one.</summary>
    private readonly Dictionary<(string Group, PartitionId Partition), StoredOffset> _lastSet = [];

    public SimulatedGroupConfigs Configs { get; } = new();

    public void SetTraffic(string topic, double recordsPerSecond, DateTimeOffset since) =>
        _traffic[topic] = new Traffic(recordsPerSecond, since);

    public void Set(SimulatedGroup group) => _groups[group.Id] = group;

    public void Delete(string id) => _groups.Remove(id);

    public GroupPosition PositionOf(string id, DateTimeOffset now)
    {
        var offsets = new Dictionary<PartitionId, StoredOffset>();
        if (
            _groups.TryGetValue(id, out var group)
            && ViewOf(group, now).Offsets is Observed<IReadOnlyDictionary<PartitionId, long>>.Known computed
        )
        {
            foreach (var (partition, offset) in computed.Value)
                offsets[partition] = new StoredOffset(offset, null);
        }

        foreach (
            var (partition, offset) in StoredOffsets().Where(stored => stored.Key == id).SelectMany(stored => stored)
        )
        {
            var set = _lastSet.GetValueOrDefault((id, partition));
            offsets[partition] = set?.Offset == offset ? set : new StoredOffset(offset, null);
        }
        return new GroupPosition(group?.Members > 0, offsets);
    }

    /// <returns>False if the group has members.</returns>
    public bool TrySetOffsets(string id, IReadOnlyDictionary<PartitionId, StoredOffset> offsets)
    {
        if (_groups.GetValueOrDefault(id)?.Members > 0)
            return false;

        _groups.Remove(id);
        foreach (var (key, offset) in offsets)
        {
            if (topics.FindPartition(key) is { } partition)
                (partition.Records.Committed[id], _lastSet[(id, key)]) = (offset.Offset, offset);
        }
        return true;
    }

    /// <summary>Lists the groups, except those whose coordinator does not respond.</summary>
    public ConsumerGroupsView Describe(NameSelection selection, DateTimeOffset now)
    {
        var live = brokers.Live;
        var listed = _groups
            .Values.Where(group => selection.Matches(group.Id))
            .Where(group => brokers.IsResponsive(live[group.Id.Sum(character => character) % live.Length].Id));
        var unresponsive = live.FirstOrDefault(broker => !brokers.IsResponsive(broker.Id));
        return new ConsumerGroupsView(
            [
                .. listed
                    .Select(group => ViewOf(group, now))
                    .Concat(StoredOffsets().Where(group => selection.Matches(group.Key)).Select(ViewOfStored))
                    .OrderBy(group => group.Id, StringComparer.Ordinal),
            ],
            unresponsive is null ? null : $"list groups: broker {unresponsive.Id}: no response"
        );
    }

    public IReadOnlyDictionary<PartitionId, Observed<OffsetRange>> ListOffsets(
        IEnumerable<PartitionId> partitions,
        DateTimeOffset now
    ) => ReadFromLeaders(partitions, partition => RangeOf(partition, now));

    public IReadOnlyDictionary<PartitionId, Observed<TimedOffset?>> FindOffsets(
        IEnumerable<PartitionId> partitions,
        DateTimeOffset time,
        DateTimeOffset now
    ) => ReadFromLeaders(partitions, partition => FirstRecordAfter(partition, time, now));

    public IReadOnlyDictionary<string, RetentionLimits> DescribeRetention(IEnumerable<string> names) =>
        names
            .Where(name => topics.Find(name) is not null)
            .ToImmutableDictionary(
                name => name,
                name => new RetentionLimits(RetentionOf(name), SizeLimitOf(name), Compacts(name)),
                StringComparer.Ordinal
            );

    /// <summary>Returns the positions that were committed in stored records, by group.</summary>
    public IEnumerable<IGrouping<string, KeyValuePair<PartitionId, long>>> StoredOffsets() =>
        from entry in topics.Partitions
        from committed in entry.Partition.Records.Committed
        group KeyValuePair.Create(entry.Partition.Key, committed.Value) by committed.Key;

    private static ConsumerGroupView ViewOfStored(IGrouping<string, KeyValuePair<PartitionId, long>> offsets) =>
        new(
            offsets.Key,
            RebalanceProtocol.Classic,
            "Empty",
            new Observed<ImmutableArray<GroupMember>>.Known([]),
            new Observed<IReadOnlyDictionary<PartitionId, long>>.Known(offsets.ToDictionary())
        );

    private ConsumerGroupView ViewOf(SimulatedGroup group, DateTimeOffset now)
    {
        var partitions = group
            .Topics.SelectMany(name => topics.Find(name)?.Partitions ?? [])
            .Select(partition => partition.Key)
            .ToList();
        var members = Enumerable
            .Range(0, group.Members)
            .Select(member => new GroupMember(
                $"{group.Id}-{member}-member",
                null,
                $"{group.Id}-{member}",
                $"/10.244.0.{10 + member}",
                [.. partitions.Where((_, index) => index % group.Members == member)]
            ));
        var readUpTo = now - group.Delay(now);
        var offsets = partitions.ToDictionary(partition => partition, partition => EndAt(partition, readUpTo));
        return new ConsumerGroupView(
            group.Id,
            group.Protocol,
            group.Members == 0 ? "Empty" : "Stable",
            new Observed<ImmutableArray<GroupMember>>.Known([.. members]),
            new Observed<IReadOnlyDictionary<PartitionId, long>>.Known(offsets)
        );
    }

    private Dictionary<PartitionId, Observed<T>> ReadFromLeaders<T>(
        IEnumerable<PartitionId> partitions,
        Func<PartitionId, T> read
    )
    {
        var results = new Dictionary<PartitionId, Observed<T>>();
        foreach (var id in partitions)
        {
            if (topics.FindPartition(id) is not { } partition)
                continue;
            results[id] =
                partition.View.Leader is { } leader && brokers.IsResponsive(leader)
                    ? new Observed<T>.Known(read(id))
                    : new Observed<T>.Unknown($"list the offsets of {id}: it has no leader");
        }

        return results;
    }

    private OffsetRange RangeOf(PartitionId partition, DateTimeOffset now)
    {
        if (!_traffic.ContainsKey(partition.Topic))
        {
            var records = topics.FindPartition(partition)!.Records;
            return new OffsetRange(records.StartOffset, records.EndOffset);
        }

        var start = RetentionOf(partition.Topic) is { } retention ? EndAt(partition, now - retention) : 0;
        return new OffsetRange(start, EndAt(partition, now));
    }

    private TimedOffset? FirstRecordAfter(PartitionId partition, DateTimeOffset time, DateTimeOffset now)
    {
        var range = RangeOf(partition, now);
        var offset = Math.Max(EndAt(partition, time), range.Start);
        if (offset >= range.End)
            return null;
        if (!_traffic.TryGetValue(partition.Topic, out var traffic))
            return time <= now - StoredRecords.Age ? new TimedOffset(offset, now - StoredRecords.Age) : null;
        return new TimedOffset(offset, traffic.Since + TimeSpan.FromSeconds((offset + 1) / RateOf(partition)));
    }

    private long EndAt(PartitionId partition, DateTimeOffset time) =>
        _traffic.TryGetValue(partition.Topic, out var traffic) && time > traffic.Since
            ? (long)((time - traffic.Since).TotalSeconds * RateOf(partition))
            : 0;

    /// <summary>The rates of the partitions differ by up to 20%, as they do with real keys.</summary>
    private double RateOf(PartitionId partition) =>
        _traffic[partition.Topic].RecordsPerSecond * (1 + (partition.Number * 3 % 5 * 0.05));

    private TimeSpan? RetentionOf(string name)
    {
        if (topics.Find(name) is not { } topic || topic.Config.GetValueOrDefault("cleanup.policy") == "compact")
            return null;
        if (!long.TryParse(topic.Config.GetValueOrDefault("retention.ms"), CultureInfo.InvariantCulture, out var limit))
            return DefaultRetention;
        return limit < 0 || limit > TimeSpan.FromDays(36_500).TotalMilliseconds
            ? null
            : TimeSpan.FromMilliseconds(limit);
    }

    private bool Compacts(string name) =>
        topics.Find(name)!.Config.GetValueOrDefault("cleanup.policy")?.Contains("compact", StringComparison.Ordinal)
        == true;

    private long? SizeLimitOf(string name)
    {
        var config = topics.Find(name)!.Config;
        var text = config.GetValueOrDefault("retention.bytes") ?? topics.DefaultRetentionBytes;
        return
            config.GetValueOrDefault("cleanup.policy") != "compact"
            && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var limit)
            ? limit
            : null;
    }

    private sealed record Traffic(double RecordsPerSecond, DateTimeOffset Since);
}
