using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Names the fields that cause a restart. A pod reveals only that its configuration is outdated, so the setting names
/// come from the change. Pure.
/// </summary>
public static class RestartReasons
{
    private const string ConfigPath = "spec.config";

    /// <summary>For a longer value, the name of the setting alone is more readable.</summary>
    private const int MaxValueLength = 60;

    /// <param name="reasons">The reasons from <see cref="ClusterEffect.RestartNodes"/>.</param>
    /// <param name="deltas">The deltas of the change as events contain them, with secrets redacted.</param>
    public static ImmutableArray<string> Of(
        KafkaCluster cluster,
        ImmutableArray<string> reasons,
        ImmutableArray<FieldDelta> deltas
    )
    {
        ImmutableArray<string> settings =
        [
            .. deltas.Where(delta => NeedsRestart(cluster, delta.Path)).Select(Describe),
            .. deltas.Select(FindConversion).OfType<string>().Distinct(StringComparer.Ordinal),
        ];
        return settings.IsEmpty
            ? reasons
            : [.. reasons.SelectMany(reason => reason == ConfigPath ? settings : [reason])];
    }

    /// <summary>Returns the field of a conversion, which changes the nodes' settings although the config is the same.</summary>
    private static string? FindConversion(FieldDelta delta) =>
        delta.Path.Split('.', '[') switch
        {
            ["spec", ("internalTls" or "authorization") and var field, ..] => $"spec.{field}",
            ["spec", "controllers", "replicas"] when delta.Before is null => "spec.controllers",
            _ => null,
        };

    private static bool NeedsRestart(KafkaCluster cluster, string path) =>
        path == FinalizePlanning.Path
            ? cluster.Spec.Zookeeper is not null
            : path.StartsWith($"{ConfigPath}[", StringComparison.Ordinal)
                && !cluster.HasDynamicSetting(path[(ConfigPath.Length + 1)..^1]);

    private static string Describe(FieldDelta delta)
    {
        var (before, after) = (Text(delta.Before), Text(delta.After));
        var name = delta.Path == FinalizePlanning.Path ? MetadataVersions.ProtocolSetting : delta.Path;
        return Math.Max(before.Length, after.Length) <= MaxValueLength ? $"{name} {before} → {after}" : name;
    }

    private static string Text(JsonElement? value) =>
        value switch
        {
            null => "<default>",
            { ValueKind: JsonValueKind.String } text => text.GetString()!,
            { } other => other.GetRawText(),
        };
}
