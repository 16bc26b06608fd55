using GitOpsKafka.Cli.Simulation.Kafka;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// The effective configuration that decides which records Kafka removes from a topic. Immutable. Source:
/// https://kafka.apache.org/documentation/#topicconfigs.
/// </summary>
/// <param name="RetentionMs"><see cref="long.MaxValue"/> for no limit.</param>
/// <param name="RetentionBytes"><see cref="long.MaxValue"/> for no limit.</param>
internal sealed record CleanupPolicy(bool Compacts, long RetentionMs, long RetentionBytes)
{
    private const long DefaultRetentionHours = 168;
    private const int RecordBytes = 1024;
    private const int DistinctKeys = 10;

    /// <param name="brokerValueOf">Returns the value of a broker setting, or null if it is not set.</param>
    public static CleanupPolicy Of(IReadOnlyDictionary<string, string> topic, Func<string, string?> brokerValueOf)
    {
        var policy = topic.GetValueOrDefault("cleanup.policy") ?? brokerValueOf("log.cleanup.policy") ?? "delete";
        var compacts = policy.Contains("compact", StringComparison.Ordinal);
        if (!policy.Contains("delete", StringComparison.Ordinal))
            return new CleanupPolicy(compacts, long.MaxValue, long.MaxValue);
        var time = Parse(topic.GetValueOrDefault("retention.ms") ?? brokerValueOf("log.retention.ms"))
            ?? Parse(brokerValueOf("log.retention.minutes")) * 60_000
            ?? (Parse(brokerValueOf("log.retention.hours")) ?? DefaultRetentionHours) * 3_600_000;
        var bytes = Parse(topic.GetValueOrDefault("retention.bytes") ?? brokerValueOf("log.retention.bytes")) ?? -1;
        return new CleanupPolicy(compacts, time < 0 ? long.MaxValue : time, bytes < 0 ? long.MaxValue : bytes);
    }

    /// <summary>Removes the records that the log cleaner and the retention would remove.</summary>
    public void ApplyTo(StoredRecords records)
    {
        if (Compacts)
            records.Compact(DistinctKeys);
        records.Retain(RetentionMs <= StoredRecords.Age.TotalMilliseconds ? 0 : RetentionBytes / RecordBytes);
    }

    private static long? Parse(string? text) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
}
