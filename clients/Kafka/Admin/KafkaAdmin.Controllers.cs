using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Sends requests directly to the KRaft controllers (KIP-919).
public sealed partial class KafkaAdmin
{
    /// <summary>Queries all controllers concurrently, because only the leader describes the quorum.</summary>
    /// <exception cref="ServerApiException">No controller is the leader, or the leader did not respond.</exception>
    public async Task<QuorumView> DescribeControllersAsync(
        ImmutableArray<BrokerView> controllers,
        CancellationToken cancellationToken
    )
    {
        var responses = (
            await _unpooledCalls.RequestEachAsync(controllers, QuorumMessage.Request, cancellationToken)
        ).Values.ToList();
        // A former leader that is cut off from the others still responds, with an older log.
        if (responses.OfType<Observed<QuorumView>.Known>().MaxBy(known => known.Value.HighWatermark) is { } newest)
            return newest.Value;
        var reasons = responses.OfType<Observed<QuorumView>.Unknown>().Select(unknown => unknown.Reason);
        throw new ServerApiException(isRejection: false, $"no controller is the leader: {reasons.FirstOrDefault()}");
    }

    public async Task<ImmutableArray<int>> RefreshRemovedControllersAsync(
        QuorumAddress quorum,
        CancellationToken cancellationToken
    )
    {
        var registered = await _unpooledCalls.RequestAnyAsync(
            quorum.Controllers,
            ControllerMessages.List,
            cancellationToken
        );
        if (registered.ClusterId != quorum.ClusterId)
            throw new ServerApiException(isRejection: false, "the controllers belong to a different Kafka cluster");
        var leader = quorum.Controllers.FirstOrDefault(controller => controller.Id == registered.Leader)
            ?? throw new ServerApiException(isRejection: false, "no controller is the leader");
        var voters = (await _unpooledCalls.RequestAsync(leader, QuorumMessage.Request, cancellationToken)).Voters;
        var current = voters.Select(voter => voter.Id).Concat(quorum.Controllers.Select(controller => controller.Id));
        var removed = registered.Controllers.ExceptBy(current, controller => controller.Id).ToList();
        var features = (
            await _unpooledCalls.RequestAsync(leader, ApiVersionsMessage.Request, cancellationToken)
        ).Supported;
        foreach (var controller in removed)
        {
            // The registration keeps its endpoint, because the next upgrade could not list it otherwise.
            var request = ControllerMessages.Register(controller, quorum.Listener, quorum.HasTls, features);
            await _unpooledCalls.RequestAsync(leader, request, cancellationToken);
        }
        return [.. removed.Select(controller => controller.Id).Order()];
    }

    /// <param name="quorum">Null to let a broker forward the request.</param>
    /// <exception cref="ServerApiException">No controller is the leader, or the request failed.</exception>
    private async Task<T> RequestLeaderAsync<T>(
        QuorumAddress? quorum,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        if (quorum is null)
            return await _controller.RequestAsync(request, cancellationToken);

        var view = await DescribeControllersAsync(quorum.Controllers, cancellationToken);
        var leader = quorum.Controllers.FirstOrDefault(controller => controller.Id == view.Leader)
            ?? throw new ServerApiException(isRejection: false, "no controller is the leader");
        return await _unpooledCalls.RequestAsync(leader, request, cancellationToken);
    }
}
