using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-03, CN-04, CN-10 and CN-11: validates the configuration of Connect workers.</summary>
internal static class WorkerSettingRules
{
    private const string ExactlyOnceKey = "exactly.once.source.support";

    private static readonly string[] ReplicationFactorKeys =
    [
        "config.storage.replication.factor",
        "offset.storage.replication.factor",
        "status.storage.replication.factor",
    ];

    private static readonly string[] ConverterKeys = ["key.converter", "value.converter"];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnect>(
            "CN-03",
            Severity.Deny,
            "Replication factors of storage topics do not exceed the broker count",
            "Kafka could not create the topics, so no Connect worker would start.",
            (connect, input) =>
                ReplicationFactorKeys
                    .Select(name =>
                        CheckReplicationFactor(
                            new Settings(connect.Spec.Config),
                            name,
                            input.Related.ClusterOf(connect)
                        )
                    )
                    .OfType<Finding>()
        ),
        Rule.State<KafkaConnect>(
            "CN-04",
            Severity.Deny,
            "Configuration keys that GitOpsKafka manages are not set",
            "Your value would conflict with the generated one, "
                + "and Connect workers might not reach Kafka or each other.",
            (connect, _) =>
                connect
                    .Spec.Config.Keys.Where(ManagedWorkerSettings.IsManaged)
                    .Select(name =>
                        Finding.Forbidden(
                            Settings.Path(name),
                            "managed by GitOpsKafka; "
                                + $"{(ManagedWorkerSettings.SpecFieldOf(name) is { } field ? $"use spec.{field}" : "remove it")}"
                        )
                    )
        ),
        Rule.State<KafkaConnect>(
            "CN-10",
            Severity.Warn,
            "With a schema registry, converters do not write schemaless JSON",
            "Consumers that look up schemas in the registry cannot read such records.",
            CheckConvertersUseSchemas
        ),
        Rule.State<KafkaConnect>(
            "CN-11",
            Severity.Deny,
            "Exactly-once source support requires Kafka 3.3 or newer",
            "Older Connect workers ignore the key, so records can be duplicated after a failure.",
            CheckExactlyOnceIsSupported
        ),
    ];

    /// <summary>
    /// Validates the replication factor of a storage topic. The value -1 selects the broker default (KIP-605).
    /// </summary>
    private static Finding? CheckReplicationFactor(Settings settings, string name, KafkaCluster? cluster) =>
        settings.Number(name) switch
        {
            null => settings.Text(name) is { } text
                ? Finding.Invalid(Settings.Path(name), Print.Value(text), "must be an integer")
                : null,
            { } factor when factor is 0 or < -1 => Finding.Invalid(
                Settings.Path(name),
                $"{factor}",
                "must be at least 1, or -1 for the broker default"
            ),
            { } factor when cluster is not null && factor > cluster.BrokerCount() => Finding.Invalid(
                Settings.Path(name),
                $"{factor}",
                $"cluster {Print.Value(cluster.Metadata.Name)} has " + $"{Print.Count(cluster.BrokerCount(), "broker")}"
            ),
            _ => null,
        };

    private static IEnumerable<Finding> CheckConvertersUseSchemas(KafkaConnect connect, RuleInput input)
    {
        var settings = new Settings(connect.Spec.Config);
        return connect.Spec.SchemaRegistryRef is null
            ? []
            : ConverterKeys
                .Where(name =>
                    settings.Text(name)?.Trim() == "org.apache.kafka.connect.json.JsonConverter"
                    && settings.IsFalse($"{name}.schemas.enable")
                )
                .Select(name =>
                    Finding.Remark(
                        Settings.Path(name),
                        $"{name} writes JSON without schemas, although schemaRegistryRef is set"
                    )
                );
    }

    private static IEnumerable<Finding> CheckExactlyOnceIsSupported(KafkaConnect connect, RuleInput input)
    {
        var mode = new Settings(connect.Spec.Config).Text(ExactlyOnceKey)?.Trim();
        if (
            mode is not null
            && !mode.Equals("disabled", StringComparison.OrdinalIgnoreCase)
            && KafkaVersions.IsOlder(connect.Spec.Version ?? input.Related.ClusterOf(connect)?.Spec.Version, "3.3")
        )
            yield return Finding.Forbidden(Settings.Path(ExactlyOnceKey), "requires version 3.3 or newer");
    }
}
