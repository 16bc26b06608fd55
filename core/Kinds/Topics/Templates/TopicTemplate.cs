using GitOpsKafka.Core.Kinds.Topics.Policies;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Topics.Templates;

/// <summary>The values that the author of a topic has given. Immutable.</summary>
public sealed record TopicTemplate(string Name)
{
    /// <summary>Kafka's own defaults for the other keys that the size of a topic depends on.</summary>
    private static readonly (string Key, string Value)[] KafkaDefaults =
    [
        ("cleanup.policy", "delete"),
        ("segment.bytes", "1Gi"),
    ];

    public int? Partitions { get; init; }

    public int? ReplicationFactor { get; init; }

    /// <summary>The topic configuration. Milliseconds and bytes can have a unit, such as 7d or 10Gi.</summary>
    public IReadOnlyDictionary<string, string> Config { get; init; } = new Dictionary<string, string>();

    /// <summary>Returns the given fields of the spec, with the units converted.</summary>
    public JsonObject ToSpec()
    {
        var spec = new JsonObject();
        if (Partitions is not null)
            spec["partitions"] = Partitions;
        if (ReplicationFactor is not null)
            spec["replicationFactor"] = ReplicationFactor;
        if (Config.Count > 0)
            spec["config"] = new JsonObject(
                Config
                    .OrderBy(setting => setting.Key, StringComparer.Ordinal)
                    .Select(setting => KeyValuePair.Create(setting.Key, ToJson(setting.Key, setting.Value)))
            );
        return spec;
    }

    /// <summary>
    /// Returns the manifest of a new topic. If the author omits a value whose default a policy does not allow, the
    /// topic gets the nearest allowed one. A given value is never changed.
    /// </summary>
    public Draft<JsonObject> ToManifest(DraftTarget target)
    {
        var notes = new List<string>();
        var template = this;
        if (
            target.Cluster is { } cluster
            && ResourceJson.TryRead<KafkaTopic>(JsonSerializer.SerializeToElement(Render(target))) is { } topic
        )
        {
            // The ranges come first, because a budget only fills in the defaults.
            foreach (var policy in target.PoliciesFor(topic).OrderBy(found => found.Topics?.StorageBudget is not null))
            {
                if (TopicPolicyRules.For(topic, policy) is { } requirements)
                    template = template.Complete(
                        requirements,
                        new EffectiveTopic(topic, cluster),
                        policy.Policy.Name,
                        notes
                    );
            }

            if (template.Partitions is null && TenantPartitions.AreLimited(topic, cluster))
                template = template with { Partitions = (int?)new EffectiveTopic(topic, cluster).Partitions };
        }
        return new(template.Render(target), [.. notes]);
    }

    /// <summary>Only numbers that every YAML parser reads exactly are written without quotes.</summary>
    private static JsonNode? ToJson(string key, string value)
    {
        const long MaxExactNumber = 1L << 53;
        var hasUnit = value.Length > 0 && char.IsAsciiLetter(value[^1]);
        var text =
            hasUnit && PolicyValues.Parse(key, value) is { } converted
                ? converted.ToString("0", CultureInfo.InvariantCulture)
                : value;
        return
            long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number is > -MaxExactNumber and < MaxExactNumber
            ? number
            : text;
    }

    /// <returns>Null if the range allows the default.</returns>
    private static string? FindAllowed(ValueRange? range, string key, string? fallback)
    {
        if (range is null || (fallback is not null && PolicyValues.FindRequirement(range, key, fallback) is null))
            return null;

        var isAbove = PolicyValues.Parse(key, fallback) > PolicyValues.Parse(key, range.Max?.Text);
        return (
            range.Values is [var first, ..] ? first
            : isAbove ? range.Max
            : range.Min ?? range.Max
        )?.Text;
    }

    private JsonObject Render(DraftTarget target)
    {
        var manifest = target.Begin(KafkaTopic.KindName, Name, "topicName");
        foreach (var (field, value) in ToSpec())
            manifest["spec"]![field] = value?.DeepClone();
        return manifest;
    }

    private TopicTemplate Complete(TopicPolicy policy, EffectiveTopic defaults, string policyName, List<string> notes)
    {
        var config = Config.ToDictionary(StringComparer.Ordinal);
        foreach (var (key, range) in policy.Config ?? new Dictionary<string, ValueRange>())
        {
            if (!config.ContainsKey(key) && Choose(key, key, range, defaults.Config(key)) is { } value)
                config[key] = value;
        }

        // A storage budget counts only a size that the manifest states.
        var isBudgeted = policy.StorageBudget is not null;
        foreach (var (key, value) in isBudgeted && config.ContainsKey("retention.bytes") ? KafkaDefaults : [])
        {
            if (defaults.Config(key) is null && config.TryAdd(key, value))
                notes.Add($"{key} is {value}, because a storage budget needs it and the cluster's default is unknown");
        }

        return this with
        {
            Config = config,
            Partitions = Partitions
                ?? ChooseCount("partitions", policy.Partitions, defaults.Partitions)
                ?? (isBudgeted ? (int?)defaults.Partitions : null),
            ReplicationFactor = ReplicationFactor
                ?? ChooseCount("replicationFactor", policy.ReplicationFactor, defaults.ReplicationFactor)
                ?? (isBudgeted ? (int?)defaults.ReplicationFactor : null),
        };

        int? ChooseCount(string field, ValueRange? range, long? fallback) =>
            int.TryParse(
                Choose(field, "", range, fallback?.ToString(CultureInfo.InvariantCulture)),
                CultureInfo.InvariantCulture,
                out var count
            )
                ? count
                : null;

        string? Choose(string name, string key, ValueRange? range, string? fallback)
        {
            var value = FindAllowed(range, key, fallback);
            if (value is not null)
                notes.Add($"{name} is {value}, because policy {Print.Value(policyName)} does not allow the default");
            return value;
        }
    }
}
