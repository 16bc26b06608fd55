using System.Net.Sockets;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Protocol.Quorums;

/// <summary>
/// Sends requests that only the controller serves. In ZooKeeper mode, the controller is one of the brokers. In KRaft
/// mode, the metadata names an arbitrary broker as the controller, and that broker forwards the request. Thread-safe.
/// </summary>
/// <param name="describeCluster">Reads the cluster metadata, which names the current controller.</param>
internal sealed class ControllerCalls(BrokerCalls calls, Func<CancellationToken, Task<KafkaView>> describeCluster)
{
    private const int MaxAttempts = 6;

    /// <summary>The attempts span 1.5 s, because metadata can name a stopped broker, or none in an election.</summary>
    private static readonly Backoff Backoff = new(TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(1));

    /// <summary>
    /// Sends the request, and retries if the controller has moved or is unreachable. The retry is safe, because the
    /// request has not been applied in those cases.
    /// </summary>
    /// <exception cref="ServerApiException">
    /// The controller rejected the request, did not respond or was not found.
    /// </exception>
    public async Task<T> RequestAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken)
    {
        for (var attempt = 1; ; attempt++)
        {
            var cluster = await describeCluster(cancellationToken);
            try
            {
                return await calls.RequestAsync(FindController(request.Operation, cluster), request, cancellationToken);
            }
            catch (ServerApiException failure)
                when (attempt < MaxAttempts && failure.InnerException is NotControllerException or SocketException)
            {
                await Task.Delay(Backoff.Delay(attempt - 1), TimeProvider.System, cancellationToken);
            }
        }
    }

    private static BrokerView FindController(string operation, KafkaView cluster) =>
        cluster.Brokers.FirstOrDefault(broker => broker.Id == cluster.ControllerId)
        ?? throw new ServerApiException(
            isRejection: false,
            $"{operation}: the cluster has no active controller",
            new NotControllerException()
        );
}
