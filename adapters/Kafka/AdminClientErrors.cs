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
    /// Returns the first error that the broker reported for a topic, or else the error of the whole request.
    /// </summary>
    public static Error ErrorOf(KafkaException exception) =>
        exception switch
        {
            DeleteTopicsException delete => FirstError(delete.Results.Select(result => result.Error), delete),
            CreatePartitionsException partitions => FirstError(
                partitions.Results.Select(result => result.Error),
                partitions
            ),
            IncrementalAlterConfigsException alter => FirstError(alter.Results.Select(result => result.Error), alter),
            _ => exception.Error,
        };

    private static Error FirstError(IEnumerable<Error> errors, KafkaException exception) =>
        errors.FirstOrDefault(error => error.IsError) ?? exception.Error;
}
