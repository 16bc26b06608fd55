using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>The result of one call in a request that combines several calls. Immutable.</summary>
/// <param name="Failure">Null if the call succeeded.</param>
internal readonly record struct CallResult<T>(T? Value, ServerApiException? Failure = null)
{
    /// <exception cref="ServerApiException">The call failed.</exception>
    public T GetOrThrow() => Failure is null ? Value! : throw Failure;

    /// <summary>Converts the value of a call that succeeded.</summary>
    public CallResult<TResult> Map<TResult>(Func<T, TResult> convert) =>
        Failure is null ? new(convert(Value!)) : new(default, Failure);
}

/// <summary>Creates the results of calls. Pure.</summary>
internal static class CallResult
{
    /// <summary>Returns the result of one item of a request. An item that the response omits has failed.</summary>
    public static CallResult<T> OfItem<TKey, T>(
        TKey item,
        CallResult<Dictionary<TKey, CallResult<T>>> response,
        string operation
    )
        where TKey : notnull
    {
        if (response.Failure is not null)
            return new CallResult<T>(default, response.Failure);
        if (response.GetOrThrow().TryGetValue(item, out var result))
            return result;
        var failure = new ServerApiException(isRejection: false, $"{operation} {item}: the response has no result");
        return new CallResult<T>(default, failure);
    }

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

    /// <summary>Returns a request that throws the first error of any of its items.</summary>
    public static BrokerRequest<bool> FailOnAnyError(this BrokerRequest<List<Error>> request) =>
        request.Map(errors =>
            errors.Find(error => error.IsError) is { } first
                ? throw KafkaErrors.ToException(request.Operation, first)
                : true
        );
}
