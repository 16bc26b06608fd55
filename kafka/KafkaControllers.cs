using System.Collections.Immutable;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Kafka;

/// <summary>Sends requests directly to the KRaft controllers (KIP-919). Thread-safe.</summary>
internal sealed class KafkaControllers(BrokerCalls calls)
{
    /// <summary>Queries all controllers concurrently, because only the leader describes the quorum.</summary>
    /// <exception cref="ServerApiException">No controller is the leader, or the leader did not respond.</exception>
    public async Task<QuorumView> DescribeQuorumAsync(
        ImmutableArray<BrokerView> controllers,
        CancellationToken cancellationToken
    )
    {
        var responses = (
            await calls.RequestEachAsync(controllers, QuorumMessage.Request, cancellationToken)
        ).Values.ToList();
        // A former leader that is cut off from the others still responds, with an older log.
        if (responses.OfType<Observed<QuorumView>.Known>().MaxBy(known => known.Value.HighWatermark) is { } newest)
            return newest.Value;
        var reasons = responses.OfType<Observed<QuorumView>.Unknown>().Select(unknown => unknown.Reason);
        throw new ServerApiException(isRejection: false, $"no controller is the leader: {reasons.FirstOrDefault()}");
    }
}
