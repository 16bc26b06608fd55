using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>
/// Extracts errors from the exceptions of Confluent's client, which has a separate exception type for each request.
/// Thread-safe.
/// </summary>
internal static class AdminClientErrors
{
    /// <summary>
    /// Returns a function that maps a topic to the result that the broker reported for it, or else to the error of the
    /// whole request.
    /// </summary>
    public static Func<string, Error> ByTopic(KafkaException exception)
    {
        var reports = exception switch
        {
            CreateTopicsException create => create.Results.Select(result => (result.Topic, result.Error)),
            DeleteTopicsException delete => delete.Results.Select(result => (result.Topic, result.Error)),
            CreatePartitionsException expand => expand.Results.Select(result => (result.Topic, result.Error)),
            _ => [],
        };
        var errors = reports.ToDictionary(report => report.Topic, report => report.Error, StringComparer.Ordinal);
        return topic => errors.GetValueOrDefault(topic, exception.Error);
    }
}
