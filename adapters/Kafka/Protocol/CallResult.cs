using Confluent.Kafka;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>The result of one call in a request that combines several calls. Immutable.</summary>
/// <param name="Failure">Null if the call succeeded.</param>
internal readonly record struct CallResult<T>(T? Value, KafkaAdminException? Failure = null)
{
    /// <exception cref="KafkaAdminException">The call failed.</exception>
    public T GetOrThrow() => Failure is null ? Value! : throw Failure;
}

/// <summary>Creates the results of writes. Pure.</summary>
internal static class CallResult
{
    /// <summary>Converts the error that Kafka reported for one write.</summary>
    /// <param name="error">Null if the response does not mention the write, whose outcome is then unknown.</param>
    /// <param name="notFound">The error that means that the target does not exist. Its result is false.</param>
    public static CallResult<bool> Of(IBatchedWrite write, Error? error, ErrorCode? notFound = null)
    {
        error ??= new Error(ErrorCode.Local_BadMsg, "the broker's response contains no result");
        if (!error.IsError || error.Code == notFound)
            return new CallResult<bool>(!error.IsError);
        return new CallResult<bool>(false, KafkaErrors.ToException(write.Operation, error));
    }
}
