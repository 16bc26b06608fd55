using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Checks of single values that Kafka's <c>ConfigDef</c> accepts and a later step of the startup rejects.
/// Source: Kafka 3.9.2 to 4.3.1.
/// </summary>
internal static class FormatChecks
{
    private const string MetadataListener = "remote.log.metadata.manager.listener.name";
    private const string ShareAssignors = "group.share.assignors";

    private static readonly string[] RecordingLevels = ["INFO", "DEBUG", "TRACE"];

    public static IEnumerable<StartupCheck> All =>
        [
            new([ConnectionOverrides.Name], ConnectionOverrides.Find),
            new StartupCheck([MetadataListener], CheckListenerExists).When(config => config.IsTiered),
            Codec("offsets.topic.compression.codec"),
            Codec("share.coordinator.state.topic.compression.codec"),
            StartupCheck.Value("metrics.recording.level", CheckRecordingLevel),
            StartupCheck.Value("log.message.format.version", CheckMessageFormat),
            StartupCheck.Value(ShareAssignors, CheckSingleAssignor),
            StartupCheck.Minimum("log.flush.interval.ms", 0),
            StartupCheck.Minimum("offsets.commit.required.acks", -1),
            Range("share.coordinator.snapshot.update.records.per.snapshot", 0, 500, "must be at most 500"),
            PoolSize("remote.log.manager.copier.thread.pool.size"),
            PoolSize("remote.log.manager.expiration.thread.pool.size"),
        ];

    private static StartupCheck Codec(string name) =>
        Range(name, 0, 4, "must be 0 (none), 1 (gzip), 2 (snappy), 3 (lz4) or 4 (zstd)");

    private static StartupCheck Range(string name, long minimum, long maximum, string detail) =>
        new([name], config =>
            config.Number(name) is { } value && (value < minimum || value > maximum)
                ? config.Invalid(name, detail)
                : null
        );

    private static StartupCheck PoolSize(string name) =>
        new([name], config =>
            config.Number(name) is 0 or < -1 ? config.Invalid(name, "must be at least 1, or -1") : null
        )
        {
            Releases = ReleaseRange.Before(4, 0),
        };

    private static string? CheckRecordingLevel(string text) =>
        RecordingLevels.Contains(text, StringComparer.OrdinalIgnoreCase) ? null : "must be INFO, DEBUG or TRACE";

    private static string? CheckMessageFormat(string text) =>
        MessageFormatVersions.IsValid(text) ? null : MessageFormatVersions.Expected;

    private static string? CheckSingleAssignor(string text) =>
        text.Length == 0 || text.Contains(',', StringComparison.Ordinal) ? "must name exactly one assignor" : null;

    /// <summary>A broker looks the name up among its advertised listeners, which exclude the controller's.</summary>
    private static Finding? CheckListenerExists(BrokerConfig config)
    {
        if (config.Text(MetadataListener) is not { } name)
            return null;
        var names = config
            .Cluster.Spec.EffectiveListeners.Select(listener => listener?.Name?.ToUpperInvariant())
            .OfType<string>()
            .Prepend(ListenerSettings.Replication)
            .ToArray();
        return names.Contains(name.ToUpperInvariant(), StringComparer.Ordinal)
            ? null
            : config.Invalid(MetadataListener, $"the brokers have no such listener; {Print.Supported(names)}");
    }
}
