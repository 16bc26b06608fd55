using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-10: configuration keys that a later Kafka version removes.</summary>
internal static class DeprecationRules
{
    private const string Title = "Configuration keys also exist in later Kafka versions";
    private const string Why =
        "The key fails validation once the cluster uses that version, so remove it before you upgrade.";

    /// <summary>Returns the rule for a kind that has Kafka configuration in <c>spec.config</c>.</summary>
    /// <param name="versionOf">Returns the current version, or null if the resource is not checked.</param>
    /// <param name="keysOf">Returns the configuration keys.</param>
    public static Rule For<T>(
        SettingScope scope,
        Func<T, RuleInput, KafkaVersion?> versionOf,
        Func<T, IEnumerable<string>> keysOf
    )
        where T : Resource =>
        Rule.State<T>("GEN-10", Severity.Warn, Title, Why, (resource, input) =>
            versionOf(resource, input) is { } version ? CheckUpcomingRemovals(version, scope, keysOf(resource)) : []
        );

    private static IEnumerable<Finding> CheckUpcomingRemovals(
        KafkaVersion version,
        SettingScope scope,
        IEnumerable<string> names
    )
    {
        foreach (var name in names)
        {
            if (SettingTable.Find(scope, version, name) is { RemovedIn: { } release, IsManaged: false })
                yield return Finding.FieldRemark(
                    Settings.Path(name),
                    $"is removed in Kafka {release}; remove it before you upgrade"
                );
        }
    }
}
