namespace GitOpsKafka.Core.Contracts;

/// <summary>Thrown when Kafka, Kafka Connect or a schema registry rejects a request or is unreachable.</summary>
/// <param name="isRejection">
/// Whether the same request can never succeed, as with an invalid configuration value. Otherwise a retry may succeed.
/// </param>
public sealed class ServerApiException(bool isRejection, string message, Exception? inner = null)
    : Exception(message, inner),
        IRequestFailure
{
    /// <summary>The <see cref="Reason"/> of a topic write that was not sent, because Kafka requested a delay.</summary>
    public const string QuotaReason = "MutationQuotaExceeded";

    /// <summary>The <see cref="Reason"/> of an offset change to which Kafka Connect responded with an error.</summary>
    public const string OffsetsReason = "OffsetChangeFailed";

    public bool IsRejection => isRejection;

    /// <summary>
    /// A one-word name for the type of server, which is used in reasons such as <c>RefusedByKafka</c>.
    /// </summary>
    public string Server { get; init; } = "Kafka";

    /// <summary>
    /// The error code, as in Confluent's <c>ErrorCode</c>: a Kafka protocol error, or a librdkafka error if it is
    /// negative. For Kafka Connect, it is the HTTP status. It is null if no code was reported, for example because
    /// there was no response. Source: https://kafka.apache.org/protocol#protocol_error_codes.
    /// </summary>
    public int? Code { get; init; }

    /// <summary>
    /// The CamelCase reason that a status reports for this failure. If it is null, the reason is derived from
    /// <see cref="Server"/>, such as <c>KafkaUnreachable</c>.
    /// </summary>
    public string? Reason { get; init; }

    /// <summary>The operation that Kafka has failed, such as <c>create topic orders</c>; null if unknown.</summary>
    public string? Operation
    {
        get => field ?? (InnerException as ServerApiException)?.Operation;
        init;
    }

    /// <summary>Why no connection could be used, or null if the server responded to the request.</summary>
    public ConnectionFailure? ConnectionFailure
    {
        get =>
            field
            ?? (InnerException as ServerApiException)?.ConnectionFailure
            ?? ConnectionException.FailureOf(InnerException);
        init;
    }
}
