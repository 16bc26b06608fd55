using Confluent.Kafka;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.External;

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
        catch (KafkaAdminException failure) when (failure.Reason is null)
        {
            throw Classify(failure);
        }
    }

    public static KafkaAdminException Classify(KafkaAdminException failure)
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

    private static KafkaAdminException Denied(KafkaAdminException failure, string where) =>
        With(
            failure,
            isRejection: true,
            ExternalReasons.PermissionDenied,
            $"{failure.Message.TrimEnd('.')}; grant the principal of GitOpsKafka this operation {where}"
        );

    private static KafkaAdminException With(
        KafkaAdminException failure,
        bool isRejection,
        string reason,
        string? message = null
    ) => new(isRejection, message ?? failure.Message, failure) { Code = failure.Code, Reason = reason };
}
