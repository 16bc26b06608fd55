using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.External;

/// <summary>Gives the failures of an external cluster a reason that names their cause. Pure.</summary>
internal static class ExternalFailures
{
    /// <summary>Runs a call, and classifies its failure.</summary>
    public static async Task<T> ClassifyAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (ServerApiException failure) when (failure.Reason is null)
        {
            throw Classify(failure);
        }
    }

    public static ServerApiException Classify(ServerApiException failure)
    {
        if (failure.ConnectionFailure is { } cause)
            return With(failure, isRejection: false, cause.ToString());

        return (ErrorCode?)failure.Code switch
        {
            ErrorCode.TopicAuthorizationFailed => Denied(failure, "on the topic"),
            ErrorCode.GroupAuthorizationFailed => Denied(failure, "on the consumer group"),
            ErrorCode.ClusterAuthorizationFailed => Denied(failure, "on the cluster"),

            // A cluster of GitOpsKafka may be about to get more brokers or an authorizer. Nothing suggests that here.
            ErrorCode.InvalidReplicationFactor or ErrorCode.SecurityDisabled or ErrorCode.UnsupportedSaslMechanism =>
                With(failure, isRejection: true, ExternalReasons.RefusedByKafka),
            _ => With(failure, failure.IsRejection, ExternalReasons.Of(failure)),
        };
    }

    /// <summary>
    /// Omits the broker's text after the name of the error. It can describe the connection, and a message that differs
    /// for each request would rewrite the status each time.
    /// </summary>
    private static ServerApiException Denied(ServerApiException failure, string where)
    {
        var error = failure.Operation is { } operation
            ? $"{operation}: {(ErrorCode)failure.Code!.Value}"
            : failure.Message;
        return With(
            failure,
            isRejection: true,
            ExternalReasons.PermissionDenied,
            $"{error}; grant the principal of GitOpsKafka this operation {where}"
        );
    }

    private static ServerApiException With(
        ServerApiException failure,
        bool isRejection,
        string reason,
        string? message = null
    ) => new(isRejection, message ?? failure.Message, failure) { Code = failure.Code, Reason = reason };
}
