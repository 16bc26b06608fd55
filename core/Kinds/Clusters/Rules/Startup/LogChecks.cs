using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Checks across the settings of logs, the log cleaner and replication. Source: <c>KafkaConfig.validateValues</c>,
/// <c>LogManager.apply</c> and <c>LogConfig.validateBrokerLogConfigValues</c> of Kafka 3.9.2 to 4.3.1.
/// </summary>
internal static class LogChecks
{
    private const string DedupeBuffer = "log.cleaner.dedupe.buffer.size";
    private const string CleanerThreads = "log.cleaner.threads";
    private const string LocalTime = "log.local.retention.ms";
    private const string LocalSize = "log.local.retention.bytes";
    private const string TotalSize = "log.retention.bytes";
    private const long Mebibyte = 1024 * 1024;

    private static readonly string[] TotalTimes = ["log.retention.ms", "log.retention.minutes", "log.retention.hours"];

    public static IEnumerable<StartupCheck> All =>
        [
            StartupCheck.AtMost("log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"),
            StartupCheck.AtMost("replica.fetch.wait.max.ms", "replica.socket.timeout.ms"),
            StartupCheck.AtMost("replica.fetch.wait.max.ms", "replica.lag.time.max.ms"),
            new([DedupeBuffer, CleanerThreads], CheckBufferPerThread),
            // The scheduler interval is the default of the flush interval, which topics inherit as flush.ms.
            StartupCheck.Minimum("log.flush.scheduler.interval.ms", 0).When(HasNoFlushInterval),
            new StartupCheck([LocalTime], CheckLocalRetentionTime).When(config => config.IsTiered),
            new StartupCheck([LocalSize], CheckLocalRetentionSize).When(config => config.IsTiered),
        ];

    private static bool HasNoFlushInterval(BrokerConfig config) => !config.IsSet("log.flush.interval.ms");

    private static Finding? CheckBufferPerThread(BrokerConfig config)
    {
        if (config.Number(DedupeBuffer) is not { } buffer || config.Number(CleanerThreads) is not { } threads)
            return null;
        // Kafka divides by the number of threads even if the cleaner is disabled.
        if (threads == 0)
            return config.Invalid(CleanerThreads, "must be at least 1");
        if (buffer / threads > Mebibyte)
            return null;
        var needed = threads * (Mebibyte + 1);
        return config.IsSet(DedupeBuffer)
            ? config.Invalid(DedupeBuffer, $"must be at least {needed} for {config.Describe(CleanerThreads)}")
            : config.Invalid(CleanerThreads, $"each thread needs over 1 MiB; set {DedupeBuffer} to {needed} or more");
    }

    private static Finding? CheckLocalRetentionTime(BrokerConfig config)
    {
        var source = Array.Find(TotalTimes, config.IsSet) ?? TotalTimes[^1];
        if (config.Number(source) is null)
            return null;
        return CheckLocalRetention(config, LocalTime, source, config.Cluster.RetentionMs());
    }

    private static Finding? CheckLocalRetentionSize(BrokerConfig config) =>
        config.Number(TotalSize) is { } total ? CheckLocalRetention(config, LocalSize, TotalSize, total) : null;

    private static Finding? CheckLocalRetention(BrokerConfig config, string name, string source, long total) =>
        config.Number(name) is { } local && LocalRetention.Exceeds(local, total)
            ? config.Invalid(name, $"must not keep more than {config.Describe(source)}; use -2 to keep the same")
            : null;
}
