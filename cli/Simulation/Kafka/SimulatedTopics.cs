namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Stores the topics of one cluster, and handles requests to change them as Kafka does. Guarded by the cluster's lock.
/// </summary>
internal sealed class SimulatedTopics(BrokerSet brokers)
{
    private readonly SortedDictionary<string, SimulatedTopic> _topics = new(StringComparer.Ordinal);
    private int _nextStartIndex;
    private int _createdTopics;

    /// <summary>The <c>min.insync.replicas</c> of topics that do not override it.</summary>
    public int DefaultMinimumInSync { get; set; } = 1;

    /// <summary>The cluster's <c>num.partitions</c>.</summary>
    public int DefaultPartitions { get; set; } = 1;

    public string? DefaultRetentionBytes { get; set; }

    /// <summary>The cluster's <c>default.replication.factor</c>.</summary>
    public int DefaultReplicationFactor { get; set; } = 1;

    public IEnumerable<SimulatedTopic> All => _topics.Values;

    public IEnumerable<(SimulatedTopic Topic, SimulatedPartition Partition)> Partitions =>
        _topics.Values.SelectMany(topic => topic.Partitions.Select(partition => (topic, partition)));

    public ImmutableArray<PartitionHealth> Health =>
        [.. _topics.Values.SelectMany(topic => topic.Health(DefaultMinimumInSync))];

    /// <param name="names">Null for all topics except internal ones.</param>
    public ImmutableSortedDictionary<string, TopicView> View(IReadOnlyCollection<string>? names) =>
        _topics
            .Values.Where(topic => names?.Contains(topic.Name) ?? !TopicRules.IsInternal(topic.Name))
            .ToImmutableSortedDictionary(topic => topic.Name, topic => topic.View, StringComparer.Ordinal);

    public SimulatedTopic? Find(string name) => _topics.GetValueOrDefault(name);

    public SimulatedPartition? FindPartition(PartitionId id) =>
        Find(id.Topic)?.Partitions.ElementAtOrDefault(id.Number);

    /// <returns>The size that the topic would have, with the cluster's defaults.</returns>
    public (int Partitions, int ReplicationFactor) CheckCreation(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config
    )
    {
        TopicRules.CheckName(name);
        if (_topics.ContainsKey(name))
            throw TopicRules.AlreadyExists(name);
        if (_topics.Keys.FirstOrDefault(other => other.Replace('.', '_') == name.Replace('.', '_')) is { } colliding)
            throw TopicRules.Rejection($"Topic '{name}' collides with existing topic: {colliding}");
        if (partitions == TopicRequests.ClusterDefault)
            partitions = DefaultPartitions;
        if (replicationFactor == TopicRequests.ClusterDefault)
            replicationFactor = DefaultReplicationFactor;
        if (TopicRequests.MetadataRecords(partitions, config.Count) > TopicRequests.MaxMetadataRecords)
            throw TopicRules.Rejection("Unable to perform excessively large batch operation.");
        if (partitions < 1)
            throw TopicRules.Rejection("Number of partitions was set to an invalid non-positive value.");
        TopicRules.CheckReplicationFactor(replicationFactor, brokers.Live.Length);
        foreach (var (key, value) in config)
            TopicRules.CheckConfig(key, value);
        return (partitions, replicationFactor);
    }

    public SimulatedTopic Create(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config
    )
    {
        (partitions, replicationFactor) = CheckCreation(name, partitions, replicationFactor, config);
        return _topics[name] = new SimulatedTopic(
            name,
            AssignReplicas(name, 0, partitions, replicationFactor),
            config.ToImmutableSortedDictionary(StringComparer.Ordinal)
        )
        {
            Id = new Guid(++_createdTopics, 0, 0, new byte[8]),
        };
    }

    public SimulatedTopic CheckConfig(string name, IReadOnlyDictionary<string, string?> changes)
    {
        var topic = Get(name);
        foreach (var (key, value) in changes.Where(change => change.Value is not null))
            TopicRules.CheckConfig(key, value!);
        return topic;
    }

    public SimulatedTopic AlterConfig(string name, IReadOnlyDictionary<string, string?> changes)
    {
        var topic = CheckConfig(name, changes);
        topic.Alter(changes);
        return topic;
    }

    /// <summary>
    /// Clears the eligible leader replicas of all topics after the cluster-wide <c>min.insync.replicas</c> was set.
    /// Unlike for a single topic, Kafka does this even if the value is unchanged. Source:
    /// <c>ConfigurationControlManager.incrementalAlterConfigResource</c>.
    /// </summary>
    public void ClearEligibleLeaders()
    {
        foreach (var topic in _topics.Values)
            topic.ClearEligibleLeaders();
    }

    /// <param name="count">The new total number of partitions.</param>
    public SimulatedTopic IncreasePartitions(string name, int count)
    {
        var topic = Get(name);
        var current = topic.Partitions.Length;
        if (count == current)
            throw TopicRules.InvalidPartitions($"Topic already has {current} partition(s).");
        if (count < current)
            throw TopicRules.InvalidPartitions(
                $"The topic {name} currently has {current} partition(s); {count} would not be an increase."
            );
        TopicRules.CheckReplicationFactor(topic.ReplicationFactor, brokers.Live.Length);
        topic.Partitions = [.. topic.Partitions, .. AssignReplicas(name, current, count, topic.ReplicationFactor)];
        return topic;
    }

    /// <returns>False if the topic did not exist.</returns>
    public bool Delete(string name) => _topics.Remove(name);

    public void Clear() => _topics.Clear();

    private SimulatedTopic Get(string name) =>
        Find(name) ?? throw TopicRules.Rejection($"This server does not host this topic-partition: {name}");

    /// <summary>Assigns replicas round robin over the live brokers. Each call starts one broker further.</summary>
    private ImmutableArray<SimulatedPartition> AssignReplicas(string topic, int first, int end, int replicationFactor)
    {
        var live = brokers.Live;
        var start = _nextStartIndex++;
        return
        [
            .. from id in Enumerable.Range(first, end - first)
            let replicas = Enumerable.Range(start + id, replicationFactor).Select(index => live[index % live.Length].Id)
            select new SimulatedPartition(new PartitionId(topic, id), [.. replicas], brokers),
        ];
    }
}
