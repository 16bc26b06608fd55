namespace GitOpsKafka.Queries.Resources;

/// <summary>One configuration key. Values that may be secrets are redacted. Immutable.</summary>
/// <param name="Value">The value in the manifest; null if the manifest does not set the key.</param>
/// <param name="LiveValue">The value that Kafka reports; null if it reports none or was not queried.</param>
/// <param name="IsDifferent">Whether Kafka was queried and does not have the value of the manifest.</param>
public sealed record ConfigEntry(string Key, string? Value, string? LiveValue, bool IsDifferent)
{
    /// <summary>Returns the keys of both configurations, sorted by name.</summary>
    /// <param name="live">Null if it is unknown.</param>
    public static ImmutableArray<ConfigEntry> Of(
        IReadOnlyDictionary<string, ConfigValue> manifest,
        IReadOnlyDictionary<string, string>? live = null
    ) =>
        [
            .. from key in manifest.Keys.Union(live?.Keys ?? [], StringComparer.Ordinal).Order(StringComparer.Ordinal)
            let value = manifest.GetValueOrDefault(key)?.Text
            let liveValue = live?.GetValueOrDefault(key)
            select new ConfigEntry(
                key,
                Redact(key, value),
                Redact(key, liveValue),
                live is not null && value != liveValue
            ),
        ];

    private static string? Redact(string key, string? value) =>
        value is null ? null : RedactedManifest.Value(key, value);
}
