namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>One simulated topic. Guarded by the cluster's lock.</summary>
internal sealed class SimulatedTopic(
    string name,
    ImmutableArray<SimulatedPartition> partitions,
    ImmutableSortedDictionary<string, string> config
)
{
    private const string MinInSyncKey = "min.insync.replicas";

    public string Name => name;

    /// <summary>The topic id, which differs from that of an earlier topic with the same name.</summary>
    public Guid Id { get; init; }

    public ImmutableArray<SimulatedPartition> Partitions { get; set; } = partitions;

    public ImmutableSortedDictionary<string, string> Config { get; private set; } = config;

    /// <summary>Whether MirrorMaker writes to the topic.</summary>
    public bool IsMirrored { get; set; }

    public int ReplicationFactor => Partitions[0].View.Replicas.Length;

    public TopicView View => new(name, [.. Partitions.Select(partition => partition.View)], Config) { Id = Id };

    /// <summary>
    /// Alters the configuration. Like Kafka, it clears the eligible leader replicas when <c>min.insync.replicas</c>
    /// changes. Source: <c>ConfigurationControlManager.createClearElrRecordsAsNeeded</c>.
    /// </summary>
    /// <param name="changes">The new values by key. A null value removes the topic's override.</param>
    public void Alter(IReadOnlyDictionary<string, string?> changes)
    {
        var before = Config;
        Config = SimulatedSettings.ApplyChanges(Config, changes);
        if (Config.GetValueOrDefault(MinInSyncKey) != before.GetValueOrDefault(MinInSyncKey))
            ClearEligibleLeaders();
    }

    /// <inheritdoc cref="SimulatedPartition.ClearEligibleLeaders"/>
    public void ClearEligibleLeaders()
    {
        foreach (var partition in Partitions)
            partition.ClearEligibleLeaders();
    }

    /// <summary>
    /// Returns the health of each partition. As with a real cluster, <c>min.insync.replicas</c> is included only while
    /// the topic is under-replicated.
    /// </summary>
    public IEnumerable<PartitionHealth> Health(int clusterDefault)
    {
        var isInSync = Partitions.All(partition =>
            partition.View is var view && view.InSyncReplicas.Length == view.Replicas.Length
        );
        return Partitions.Select(partition => new PartitionHealth(
            name,
            partition.View,
            isInSync ? null : MinimumInSync(clusterDefault)
        ));
    }

    public int MinimumInSync(int clusterDefault) =>
        Config.TryGetValue(MinInSyncKey, out var text) && int.TryParse(text, out var minimum)
            ? minimum
            : clusterDefault;
}
