using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>Adds and removes KRaft voters, and unregisters brokers. Thread-safe.</summary>
/// <param name="timeout">The timeout of one request.</param>
internal sealed class KafkaMembership(
    BrokerCalls calls,
    KafkaControllers controllers,
    Func<CancellationToken, Task<KafkaView>> describeCluster,
    TimeSpan timeout
) : IKafkaMembership
{
    private readonly ControllerCalls _controller = new(calls, describeCluster);

    public Task<QuorumView> DescribeQuorumAsync(CancellationToken cancellationToken) =>
        _controller.RequestAsync(QuorumMessage.Request, cancellationToken);

    public Task AddVoterAsync(string clusterId, NewVoter voter, CancellationToken cancellationToken) =>
        _controller.RequestAsync(VoterMessage.Add(clusterId, voter, timeout / 2), cancellationToken);

    public Task RemoveVoterAsync(
        string clusterId,
        int id,
        DirectoryId directory,
        CancellationToken cancellationToken
    ) => _controller.RequestAsync(VoterMessage.Remove(clusterId, id, directory), cancellationToken);

    public Task AddVoterDirectlyAsync(QuorumAddress quorum, NewVoter voter, CancellationToken cancellationToken) =>
        controllers.RequestLeaderAsync(
            quorum,
            VoterMessage.Add(quorum.ClusterId, voter, timeout / 2),
            cancellationToken
        );

    public Task RemoveVoterDirectlyAsync(
        QuorumAddress quorum,
        int id,
        DirectoryId directory,
        CancellationToken cancellationToken
    ) =>
        controllers.RequestLeaderAsync(quorum, VoterMessage.Remove(quorum.ClusterId, id, directory), cancellationToken);

    public Task<bool> UnregisterBrokerAsync(int id, CancellationToken cancellationToken) =>
        _controller.RequestAsync(UnregisterMessage.Create(id), cancellationToken);

    public Task<ImmutableArray<int>> RefreshRemovedControllersAsync(
        QuorumAddress quorum,
        CancellationToken cancellationToken
    ) => controllers.RefreshRemovedControllersAsync(quorum, cancellationToken);
}
