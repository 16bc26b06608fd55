namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>Stores the configuration of the groups of one cluster. Guarded by the cluster's lock.</summary>
internal sealed class SimulatedGroupConfigs
{
    private static readonly ImmutableSortedDictionary<string, string> None = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    private static readonly string[] Prefixes = ["consumer.", "share.", "streams."];

    private readonly Dictionary<string, ImmutableSortedDictionary<string, string>> _configs = [];

    /// <summary>The groups that have overrides.</summary>
    public IReadOnlyDictionary<string, ImmutableSortedDictionary<string, string>> All => _configs;

    public static bool Validate(IReadOnlyDictionary<string, string?> changes)
    {
        var unknown = changes.FirstOrDefault(change =>
            change.Value is not null && !Prefixes.Any(prefix => change.Key.StartsWith(prefix, StringComparison.Ordinal))
        );
        return unknown.Key is null
            ? true
            : throw new ServerApiException(
                isRejection: true,
                $"InvalidConfig: Unknown group config name: {unknown.Key}"
            );
    }

    public ImmutableSortedDictionary<string, string> ConfigOf(string group) => _configs.GetValueOrDefault(group, None);

    public bool Configure(string group, IReadOnlyDictionary<string, string?> changes)
    {
        Validate(changes);
        var config = SimulatedSettings.ApplyChanges(ConfigOf(group), changes);

        _configs.Remove(group);
        return config.IsEmpty || _configs.TryAdd(group, config);
    }
}
