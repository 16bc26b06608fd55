using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates the feature levels of a cluster. A new cluster starts with the levels of its first broker and with a
/// dynamic quorum. Guarded by the cluster's lock.
/// </summary>
internal sealed class SimulatedFeatures
{
    private static readonly ImmutableSortedDictionary<string, int> None = ImmutableSortedDictionary.Create<string, int>(
        StringComparer.Ordinal
    );

    /// <summary>The last registration of each dedicated controller, which outlives the controller.</summary>
    private readonly SortedDictionary<int, KafkaNode> _controllers = [];

    private ImmutableSortedDictionary<string, int> _levels = None;

    /// <summary>
    /// Whether eligible leader replicas are enabled: a replica that leaves the ISR and takes it below the minimum can
    /// still become the leader. Source: KIP-966.
    /// </summary>
    public bool HasEligibleLeaders => _levels.GetValueOrDefault("eligible.leader.replicas.version") > 0;

    public ImmutableSortedDictionary<string, int> Levels => _levels;

    public FeaturesView View(ImmutableArray<KafkaNode> brokers) =>
        new(_levels, brokers.ToImmutableSortedDictionary(broker => broker.Id, SupportedFeatures));

    public void OnBrokerStarted(KafkaNode node)
    {
        if (_levels.IsEmpty)
            _levels = LevelsOf(node).SetItem("kraft.version", 1);
    }

    public void OnControllerStarted(KafkaNode node) => _controllers[node.Id] = node;

    public ImmutableArray<int> RefreshControllersExcept(ImmutableArray<int> current)
    {
        ImmutableArray<int> removed = [.. _controllers.Keys.Except(current)];
        foreach (var id in removed)
            _controllers[id] = _controllers[current[0]] with { Id = id };
        return removed;
    }

    /// <summary>Discards the state when the cluster and its metadata are deleted.</summary>
    public void Reset()
    {
        _levels = None;
        _controllers.Clear();
    }

    public void Upgrade(IReadOnlyDictionary<string, int> levels, bool validateOnly, ImmutableArray<KafkaNode> nodes)
    {
        nodes = nodes.AddRange(_controllers.Values);
        foreach (var (name, level) in levels)
        {
            if (!KafkaVersions.Newest.Features.ContainsKey(name))
                throw TopicRules.Rejection(
                    $"Invalid update version for feature {name}: the controller does not support it"
                );
            if (level < _levels.GetValueOrDefault(name))
                throw TopicRules.Rejection(
                    $"Invalid update version {level} for feature {name}: it is at {_levels[name]}"
                );
            if (nodes.FirstOrDefault(node => LevelsOf(node).GetValueOrDefault(name) < level) is { } outdated)
                throw new ServerApiException(
                    isRejection: false,
                    $"Invalid update version {level} for feature {name}: "
                        + $"node {outdated.Id} only supports versions up to "
                        + $"{LevelsOf(outdated).GetValueOrDefault(name)}"
                )
                {
                    Code = IKafkaFeatures.UnsupportedLevel,
                };
        }

        if (!validateOnly)
            _levels = _levels.SetItems(levels);
    }

    private static Observed<ImmutableSortedDictionary<string, FeatureLevels>> SupportedFeatures(KafkaNode broker) =>
        new Observed<ImmutableSortedDictionary<string, FeatureLevels>>.Known(
            LevelsOf(broker)
                .ToImmutableSortedDictionary(
                    level => level.Key,
                    level => new FeatureLevels(level.Key == MetadataVersions.Feature ? 1 : 0, level.Value),
                    StringComparer.Ordinal
                )
        );

    /// <summary>
    /// A release without a catalog is simulated as one that adds a metadata version per minor release.
    /// </summary>
    private static ImmutableSortedDictionary<string, int> LevelsOf(KafkaNode node)
    {
        const int MinorsPerMajor = 100;
        var version = KafkaVersions.Find(node.Version) ?? KafkaVersions.Newest;
        if (version.IsKnown)
            return version.Features;
        var (line, catalog) = (Version.Parse(version.Line), Version.Parse(version.Minor));
        var added = ((line.Major - catalog.Major) * MinorsPerMajor) + line.Minor - catalog.Minor;
        return version.Features.SetItem(MetadataVersions.Feature, version.MetadataLevel + added);
    }
}
