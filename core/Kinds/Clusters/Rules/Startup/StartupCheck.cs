using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>One condition that a Kafka node needs in order to start. Immutable.</summary>
/// <param name="Names">The check runs if the cluster sets one of these settings. Kafka's defaults always pass.</param>
/// <param name="Find">Returns the problem, or null if the condition holds.</param>
internal sealed record StartupCheck(string[] Names, Func<BrokerConfig, Finding?> Find)
{
    /// <summary>
    /// The releases that perform the check. The default is all releases. A check never applies to a release that lacks
    /// its settings, so a range is needed only if the check was added or removed independently of them.
    /// </summary>
    public ReleaseRange Releases { get; init; }

    /// <summary>Requires <paramref name="low"/> to be less than or equal to <paramref name="high"/>.</summary>
    public static StartupCheck AtMost(string low, string high) =>
        new([low, high], config =>
            config.Number(low) > config.Number(high) ? Conflict(config, low, "at most", high, "at least") : null
        );

    /// <summary>Requires <paramref name="low"/> to be less than <paramref name="high"/>.</summary>
    public static StartupCheck Below(string low, string high) =>
        new([low, high], config =>
            config.Number(low) >= config.Number(high) ? Conflict(config, low, "less than", high, "greater than") : null
        );

    /// <summary>Requires a minimum, inclusive, that the catalog does not have.</summary>
    public static StartupCheck Minimum(string name, long minimum) =>
        new([name], config =>
            config.Number(name) < minimum ? config.Invalid(name, $"must be at least {minimum}") : null
        );

    /// <summary>Requires the value of one setting to pass a test.</summary>
    /// <param name="name">The setting.</param>
    /// <param name="problem">Returns what is wrong with the value, or null.</param>
    public static StartupCheck Value(string name, Func<string, string?> problem) =>
        new([name], config =>
            config.Text(name) is { } text && problem(text) is { } detail ? config.Invalid(name, detail) : null
        );

    /// <summary>Returns a copy of the check that runs only for clusters that meet the condition.</summary>
    public StartupCheck When(Func<BrokerConfig, bool> condition) =>
        this with
        {
            Find = config => condition(config) ? Find(config) : null,
        };

    /// <summary>Reports the conflict at a setting that the manifest has, so that the error has a position.</summary>
    private static Finding Conflict(BrokerConfig config, string low, string lowLimit, string high, string highLimit) =>
        config.IsSet(low)
            ? config.Invalid(low, $"must be {lowLimit} {config.Describe(high)}; change one of the two")
            : config.Invalid(high, $"must be {highLimit} {config.Describe(low)}; change one of the two");
}
