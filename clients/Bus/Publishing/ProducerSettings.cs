namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Builds the librdkafka configuration of the event producer.
/// Source: https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md.
/// </summary>
internal static class ProducerSettings
{
    private const int MinQueueBytes = 8 << 20;

    /// <summary>
    /// Returns the user's configuration with defaults and required values added. A user's value that a required value
    /// replaces is logged as a warning.
    /// </summary>
    /// <param name="isBatching">False sends each event in its own record batch.</param>
    public static Dictionary<string, string> Build(
        BusOptions options,
        IReadOnlyDictionary<string, string> configured,
        bool isBatching,
        ILogger logger
    )
    {
        var settings = new Dictionary<string, string>(configured, StringComparer.Ordinal);
        SetDefault("lz4", "compression.type", "compression.codec");
        SetDefault("1", "linger.ms", "queue.buffering.max.ms");
        // The spool already holds the events in memory. With its default of 1 GB, librdkafka would copy all of them.
        var queueBytes = Math.Max(MinQueueBytes, 2 * EventSizeLimit.RequiredBy(options));
        settings.TryAdd("queue.buffering.max.kbytes", (queueBytes / 1024).ToString(CultureInfo.InvariantCulture));

        Require("all", "acks");
        Require("true", "enable.idempotence");
        // After a rejected batch, the producer must stop. By default it skips the batch and sends the later ones.
        Require("true", "enable.gapless.guarantee");
        // SendWindow cannot see that the broker's producer state expires during a long outage. This covers that case.
        Require("1", "max.in.flight", "max.in.flight.requests.per.connection");
        // No timeout: the spool keeps the events anyway, and dropping one would change the order.
        Require("0", "message.timeout.ms");
        // The partitioner of the Java clients, so that other tools write a key to the same partition.
        Require("murmur2_random", "partitioner");
        Require(EventSizeLimit.RequiredBy(options).ToString(CultureInfo.InvariantCulture), "message.max.bytes");
        Require("none", "dotnet.producer.delivery.report.fields");
        if (!isBatching)
            settings["batch.num.messages"] = "1";
        return settings;

        void SetDefault(string value, string name, string alias)
        {
            if (!settings.ContainsKey(alias))
                settings.TryAdd(name, value);
        }

        void Require(string value, params string[] names)
        {
            foreach (var name in names)
            {
                if (settings.Remove(name, out var ignored) && ignored != value)
                    logger.ProducerSettingIgnored(name, value);
            }

            settings[names[0]] = value;
        }
    }
}
