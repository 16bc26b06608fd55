using Confluent.Kafka;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Bus;

/// <summary>
/// Identifies and retries the Kafka errors that end without user action, such as those of a leader election.
/// Source: the retriable errors in https://kafka.apache.org/protocol#protocol_error_codes, and librdkafka's own.
/// </summary>
internal static class TransientErrors
{
    private static readonly Backoff Backoff = new(TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(1));

    public static bool Contains(Error error) =>
        !error.IsFatal
        && (
            IsUnreachable(error)
            || error.Code
                is ErrorCode.UnknownTopicOrPart
                    or ErrorCode.LeaderNotAvailable
                    or ErrorCode.NotLeaderForPartition
                    or ErrorCode.RequestTimedOut
                    or ErrorCode.BrokerNotAvailable
                    or ErrorCode.ReplicaNotAvailable
                    or ErrorCode.NetworkException
                    or ErrorCode.NotController
                    or ErrorCode.KafkaStorageError
                    or ErrorCode.FencedLeaderEpoch
                    or ErrorCode.UnknownLeaderEpoch
                    or ErrorCode.OffsetNotAvailable
                    or ErrorCode.Local_UnknownPartition
                    or ErrorCode.Local_UnknownTopic
                    or ErrorCode.Local_TimedOut
                    or ErrorCode.Local_TimedOutQueue
                    or ErrorCode.Local_WaitCache
        );

    /// <summary>Calls <paramref name="request"/> until it succeeds, with backoff. Blocks the calling thread.</summary>
    /// <param name="requestTimeout">
    /// Transient errors are retried for three times this long. An unreachable cluster is retried for only this long,
    /// so that a wrong address is reported promptly. Null retries without a limit.
    /// </param>
    /// <exception cref="KafkaException">The error is permanent, or the time is up.</exception>
    public static T Retry<T>(Func<T> request, TimeSpan? requestTimeout, CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        for (var retries = 0; ; retries++)
        {
            var retryDelay = Backoff.Delay(retries);
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                return request();
            }
            catch (KafkaException failure) when (Contains(failure.Error))
            {
                var limit = IsUnreachable(failure.Error) ? requestTimeout : requestTimeout * 3;
                if (TimeProvider.System.GetElapsedTime(started) + retryDelay >= limit)
                    throw;
            }

            cancellationToken.WaitHandle.WaitOne(retryDelay);
        }
    }

    private static bool IsUnreachable(Error error) =>
        error.Code is ErrorCode.Local_Transport or ErrorCode.Local_AllBrokersDown or ErrorCode.Local_Resolve;
}
