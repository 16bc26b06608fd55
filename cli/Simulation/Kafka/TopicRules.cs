using System.Text.RegularExpressions;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Validates topics as Kafka does, with Kafka's error messages. Source:
/// https://kafka.apache.org/documentation/#topicconfigs and org.apache.kafka.common.internals.Topic.
/// </summary>
internal static partial class TopicRules
{
    /// <summary>
    /// The topics that Kafka marks as internal, and the canary topic. Other names that start with two underscores are
    /// ordinary.
    /// </summary>
    public static bool IsInternal(string name) =>
        name is "__consumer_offsets" or "__transaction_state" or "__share_group_state" or CanaryTopic.Name;

    public static void CheckName(string name)
    {
        if (name is "." or ".." || !NamePattern().IsMatch(name))
            throw Rejection(
                $"Topic name is invalid: '{name}' contains one or more characters other than ASCII "
                    + "alphanumerics, '.', '_' and '-', or has not 1 to 249 of them"
            );
    }

    /// <summary>Rejects a topic config that no known Kafka version accepts.</summary>
    public static void CheckConfig(string key, string value)
    {
        var definitions = KafkaVersions
            .All.Select(version => SettingTable.Find(SettingScope.Topic, version, key))
            .OfType<SettingDefinition>()
            .ToList();
        if (definitions.Count == 0)
            throw Rejection($"Unknown topic config name: {key}");
        if (!definitions.Exists(definition => Accepts(definition, value.Trim())))
            throw Rejection($"Invalid value {value} for configuration {key}");
    }

    public static void CheckReplicationFactor(int replicationFactor, int brokerCount)
    {
        if (replicationFactor < 1)
            throw Rejection("Replication factor must be larger than 0, or -1 to use the default value.");
        if (replicationFactor > brokerCount)
            throw new ServerApiException(
                isRejection: false,
                $"Unable to replicate the partition {replicationFactor} time(s): "
                    + $"The target replication factor of {replicationFactor} cannot be reached because only "
                    + $"{brokerCount} broker(s) are registered."
            );
    }

    public static ServerApiException Rejection(string message) => new(isRejection: true, message);

    public static ServerApiException AlreadyExists(string name) =>
        new(isRejection: true, $"Topic '{name}' already exists.") { Code = TopicRequests.AlreadyExistsError };

    public static ServerApiException InvalidPartitions(string message) =>
        new(isRejection: true, message) { Code = TopicRequests.InvalidPartitionsError };

    /// <summary>Parses the value like Kafka's <c>ConfigDef.parseType</c>, and checks its range.</summary>
    private static bool Accepts(SettingDefinition definition, string value)
    {
        var comparer = definition.IgnoresCase ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        const StringSplitOptions ListItems = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        return definition.Type switch
        {
            SettingType.Boolean => bool.TryParse(value, out _),
            SettingType.Int or SettingType.Short or SettingType.Long => IsInRange(NumberStyles.AllowLeadingSign),
            SettingType.Double => IsInRange(NumberStyles.Float),
            SettingType.List => value.Split(',', ListItems).All(IsAllowed),
            _ => IsAllowed(value),
        };

        bool IsAllowed(string item) => definition.Values.IsEmpty || definition.Values.Contains(item, comparer);

        bool IsInRange(NumberStyles style) =>
            decimal.TryParse(value, style, CultureInfo.InvariantCulture, out var number)
            && number >= (definition.Min ?? decimal.MinValue)
            && number <= (definition.Max ?? decimal.MaxValue);
    }

    [GeneratedRegex("^[a-zA-Z0-9._-]{1,249}$")]
    private static partial Regex NamePattern();
}
