using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Keeps the event topic's <c>max.message.bytes</c> above the largest allowed event. A spooled event is part of the
/// hash chain and cannot be skipped, so an event that Kafka rejects blocks the later ones.
/// </summary>
internal static class EventSizeLimit
{
    public const string ConfigName = "max.message.bytes";

    /// <summary>Bytes reserved for the record key, the headers and the batch header.</summary>
    private const int RecordOverhead = 1024;

    /// <summary>Returns the lowest <c>max.message.bytes</c> that fits every allowed event.</summary>
    public static int RequiredBy(BusOptions options) => options.MaxEventBytes + RecordOverhead;

    public static bool IsExceeded(Exception failure) =>
        failure is KafkaException { Error.Code: ErrorCode.MsgSizeTooLarge or ErrorCode.RecordListTooLarge };

    /// <summary>Raises the limit of the existing topic if it is too low.</summary>
    /// <param name="config">The topic's current configuration.</param>
    /// <returns>Size in bytes of the largest event that may be published.</returns>
    /// <exception cref="KafkaException">The request failed with a transient error.</exception>
    public static async Task<int> EnsureAsync(
        IAdminClient admin,
        BusOptions options,
        IReadOnlyDictionary<string, string> config,
        ILogger logger
    )
    {
        var required = RequiredBy(options);
        var isKnown = int.TryParse(config.GetValueOrDefault(ConfigName), CultureInfo.InvariantCulture, out var limit);
        if (!isKnown || limit >= required)
            return options.MaxEventBytes;

        var topic = new ConfigResource { Type = Confluent.Kafka.Admin.ResourceType.Topic, Name = options.Topic };
        var entry = new ConfigEntry
        {
            Name = ConfigName,
            Value = required.ToString(CultureInfo.InvariantCulture),
            IncrementalOperation = AlterConfigOpType.Set,
        };
        try
        {
            var timeout = new IncrementalAlterConfigsOptions { RequestTimeout = options.RequestTimeout };
            await admin.IncrementalAlterConfigsAsync(new() { [topic] = [entry] }, timeout);
            logger.TopicSizeLimitRaised(options.Topic, limit, required);
            return options.MaxEventBytes;
        }
        catch (IncrementalAlterConfigsException denied) when (!TransientErrors.Contains(denied.Results[0].Error))
        {
            logger.TopicSizeLimitTooLow(options.Topic, limit, denied.Results[0].Error.Reason, required);
            return Math.Max(limit - RecordOverhead, RecordOverhead);
        }
    }
}
