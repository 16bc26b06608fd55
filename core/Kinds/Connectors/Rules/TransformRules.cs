using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>
/// CT-08: validates the transforms and predicates of a connector. Source:
/// https://kafka.apache.org/documentation/#connect_transforms.
/// </summary>
internal static class TransformRules
{
    private const string TransformsKey = "transforms";
    private const string PredicatesKey = "predicates";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>(
            "CT-08",
            Severity.Deny,
            "Transforms and predicates are both listed and configured",
            "Connect rejects an alias that is listed without a type, "
                + "and ignores the configuration of an alias that is not listed.",
            (connector, _) =>
                [
                    .. CheckAliasesHaveTypes(connector, TransformsKey),
                    .. CheckAliasesHaveTypes(connector, PredicatesKey),
                    .. CheckAliasesAreListed(connector, TransformsKey),
                    .. CheckAliasesAreListed(connector, PredicatesKey),
                    .. CheckPredicateReferences(connector),
                ]
        ),
    ];

    private static IEnumerable<Finding> CheckAliasesHaveTypes(KafkaConnector connector, string listKey) =>
        AliasesIn(connector, listKey)
            .Where(alias => !connector.Settings().IsSet($"{listKey}.{alias}.type"))
            .Select(alias =>
                Finding.Invalid(
                    Settings.Path(listKey),
                    Print.Value(connector.Settings().Text(listKey)!),
                    $"{listKey}.{alias}.type is not set"
                )
            );

    /// <summary>
    /// Finds aliases that are configured but not listed. It reports one finding per alias, not one per key.
    /// </summary>
    private static IEnumerable<Finding> CheckAliasesAreListed(KafkaConnector connector, string listKey)
    {
        var aliases = AliasesIn(connector, listKey);
        return connector
            .Spec.Config.Keys.Where(key =>
                key.StartsWith($"{listKey}.", StringComparison.Ordinal)
                && !Array.Exists(aliases, alias => BelongsToAlias(alias, key.AsSpan(listKey.Length + 1)))
            )
            .Order(StringComparer.Ordinal)
            .DistinctBy(key => key.Split('.')[1])
            .Select(key =>
                Finding.Forbidden(
                    Settings.Path(key),
                    $"{Print.Value(key.Split('.')[1])} is not listed in {listKey}, so it has no effect"
                )
            );
    }

    /// <summary>
    /// Returns whether a key configures the alias. It does not allocate, because it runs for every pair of key and
    /// alias.
    /// </summary>
    /// <param name="setting">The key without its prefix <c>transforms.</c> or <c>predicates.</c>.</param>
    private static bool BelongsToAlias(string alias, ReadOnlySpan<char> setting) =>
        setting.Length > alias.Length
        && setting[alias.Length] == '.'
        && setting.StartsWith(alias, StringComparison.Ordinal);

    private static IEnumerable<Finding> CheckPredicateReferences(KafkaConnector connector)
    {
        var predicates = AliasesIn(connector, PredicatesKey);
        return from alias in AliasesIn(connector, TransformsKey)
            let setting = $"{TransformsKey}.{alias}.predicate"
            let predicate = connector.Settings().Text(setting) ?? ""
            where predicate.Length > 0 && !predicates.Contains(predicate)
            select Finding.Invalid(Settings.Path(setting), Print.Value(predicate), $"is not listed in {PredicatesKey}");
    }

    private static string[] AliasesIn(KafkaConnector connector, string listKey) =>
        [.. (connector.Settings().Items(listKey) ?? []).Distinct(StringComparer.Ordinal)];
}
