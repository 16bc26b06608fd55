using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Tests.Integration.Configuration;

/// <summary>Values to try for a setting, valid and invalid.</summary>
internal static class ConfigValues
{
    private const string AssignorPackage = "org.apache.kafka.coordinator.group.assignor.";
    private const string MissingClass = "org.apache.kafka.server.Absent";

    private static readonly Dictionary<string, string[]> ByName = new(StringComparer.Ordinal)
    {
        ["max.connections.per.ip.overrides"] =
        [
            "",
            ",",
            " , ",
            "10.0.0.7:100",
            "10.0.0.7:0, 10.0.0.8 : -1,",
            ",10.0.0.7:1",
            "10.0.0.7:1,,10.0.0.8:1",
            "10.0.0.0/8:100",
            "10.0.0.*:5",
            "10.0.0.7",
            "10.0.0.7:",
            "10.0.0.7:many",
            "10.0.0.7=100",
            ":5",
            "10.7:5",
            "10.0.0.7:2147483648",
            "10.0.0.256:5",
            "10.0.0.7.1:5",
            "10..7:5",
            "10.0.0.7:9092:5",
            "::1:5",
            "[::1]:5",
            "2001:db8::7:5",
            "2001:db8:::7:5",
            "2001:db8:7",
            "::ffff:10.0.0.7:5",
            "localhost:5",
            "a b:5",
            "4294967296:5",
            $"{KafkaConfigOracle.Host}:+5",
            "10.0.0.7:1;10.0.0.8:1",
        ],
        ["remote.log.metadata.manager.listener.name"] =
        [
            "",
            "PLAINTEXT",
            "PLAIN",
            "plain",
            "REPLICATION",
            "replication",
            "CONTROLLER",
            "secure",
            "OUTSIDE",
            "SSL",
        ],
        ["remote.log.storage.manager.class.name"] = [KafkaConfigOracle.Plugin, "", "S3", MissingClass],
        ["remote.log.metadata.manager.class.name"] =
        [
            KafkaConfigOracle.Plugin,
            "",
            MissingClass,
            "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager",
        ],
        ["replica.selector.class"] =
        [
            "org.apache.kafka.common.replica.RackAwareReplicaSelector",
            "RackAwareReplicaSelector",
            "",
            MissingClass,
        ],
        ["metric.reporters"] = ["", "org.apache.kafka.common.metrics.JmxReporter", "JmxReporter", ",", MissingClass],
        ["kafka.metrics.reporters"] = ["", "kafka.metrics.KafkaCSVMetricsReporter", "csv", "kafka.metrics.Absent"],
        ["group.consumer.assignors"] =
        [
            "",
            "uniform",
            "range, uniform",
            "sticky",
            "Range",
            "range,",
            "range,range",
            AssignorPackage + "RangeAssignor",
            $"{AssignorPackage}UniformAssignor,{AssignorPackage}RangeAssignor",
            AssignorPackage + "RangeAssignor,",
            MissingClass,
        ],
        ["group.share.assignors"] =
        [
            "",
            "simple",
            "range",
            AssignorPackage + "SimpleAssignor",
            $"simple,{AssignorPackage}SimpleAssignor",
            MissingClass,
        ],
        ["group.coordinator.rebalance.protocols"] =
        [
            "",
            "classic",
            "consumer",
            "classic,consumer",
            "consumer, share",
            "classic,streams",
            "classic,share",
            "CLASSIC",
            "classic,",
            "classic,classic",
            "classic,unknown",
        ],
        ["metrics.recording.level"] = ["INFO", "debug", "Trace", "WARN", ""],
        ["ssl.protocol"] = ["TLSv1.3", "tlsv1.2", "TLS", "SSL", "TLS1.3", "TLSv1.2,TLSv1.3", ""],
        ["ssl.enabled.protocols"] = ["TLSv1.3", "TLSv1.2, TLSv1.3", "tlsv1.3", "TLS", "TLSv1.3,", "TLSv1.1", ""],
        ["ssl.cipher.suites"] =
        [
            "TLS_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_AES_128_GCM_SHA256",
            "HIGH",
            "",
            "ECDHE-RSA-AES128-GCM-SHA256",
            "TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256",
        ],
    };

    private static readonly string[] MessageFormats =
    [
        "3.0",
        "2.8.1",
        "3.0-IV1",
        "3.0-IV2",
        "0.10.2",
        "0.10",
        "0.11.0.3",
        "3",
        "3.9",
        "3.9.",
        "4.0",
        "4.0-IV0",
        "",
    ];

    /// <summary>Returns values at and just outside the limits of the type and of the setting.</summary>
    public static IEnumerable<string> Of(SettingDefinition fact)
    {
        if (ByName.TryGetValue(fact.Name, out var values))
            return values;
        if (fact.Name.EndsWith("message.format.version", StringComparison.Ordinal))
            return MessageFormats;
        var validValue = fact.Values.FirstOrDefault() ?? "value";
        return fact.Type switch
        {
            SettingType.Boolean => ["true", "FALSE ", "yes"],
            SettingType.Short => [.. Numbers(fact), "32767", "32768"],
            SettingType.Int => [.. Numbers(fact), "2147483647", "2147483648"],
            SettingType.Long => [.. Numbers(fact), "9223372036854775807", "9223372036854775808"],
            SettingType.Double =>
            [
                .. Numbers(fact),
                "0.5",
                "5e-1",
                ".5",
                "1.0000000000000002",
                "-Infinity",
                "infinity",
                "NaN",
                "0.5f",
            ],
            SettingType.List =>
            [
                .. fact.Values,
                string.Join(", ", fact.Values),
                $"{validValue},{validValue}",
                $"{validValue},",
                "",
            ],
            SettingType.Class => [KafkaConfigOracle.Plugin, MissingClass, "Policy", ""],
            _ => [.. fact.Values, validValue.ToUpperInvariant(), $"{validValue} ", $"{validValue}\u00a0", ""],
        };
    }

    /// <summary>Returns spellings of a number that Java and .NET may parse differently.</summary>
    public static IEnumerable<string> Spellings(string number) =>
        [$"+{number}", $"0{number} ", $"{number}\u00a0", $"{number}.0", $"{number}L", $"0x{number}", "1e3", ""];

    private static IEnumerable<string> Numbers(SettingDefinition fact) =>
        new[] { -2, -1, 0, 1, 5, fact.Min - 1, fact.Min, fact.Max, fact.Max + 1 }
            .OfType<decimal>()
            .Select(number => number.ToString(CultureInfo.InvariantCulture))
            .Distinct(StringComparer.Ordinal);
}
