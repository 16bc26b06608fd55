using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Leases;

namespace GitOpsKafka.Worker.Consuming;

/// <summary>
/// Decides who owns the resources while the consumer group cannot (decision 0040). The members of the group keep one
/// Lease reserved, so a worker that has lost only its own connection to Kafka owns nothing. If no member is left, the
/// Lease expires, and the one worker that acquires it owns everything.
/// </summary>
internal sealed class OwnershipFallback : BackgroundService
{
    /// <summary>The holder of the Lease while the group has a member.</summary>
    internal const string GroupHolder = "consumer-group";

    private readonly ChangeSignal _changes = new();
    private readonly string _leaseName;
    private readonly LeaderElection _election;
    private readonly WorkerAssignment _assignment;
    private readonly LoopSupervisor _supervisor;

    /// <param name="groupId">The consumer group, from which the name of the Lease is derived.</param>
    public OwnershipFallback(
        string groupId,
        LeaderElection election,
        WorkerAssignment assignment,
        LoopSupervisor supervisor
    )
    {
        _leaseName = Lease.ToName(groupId);
        _election = election;
        _assignment = assignment;
        _supervisor = supervisor;
        assignment.Changed += _changes.Raise;
        // The host constructs all services before it starts any loop.
        if (election.IsEnabled)
            assignment.SetOwnsAllOutsideGroup(ownsAll: false);
    }

    internal async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            var isInGroup = _assignment.IsInGroup;
            try
            {
                await Loops.RunAsync(
                    cancellationToken,
                    token => WaitForOtherMembershipAsync(isInGroup, token),
                    token =>
                        isInGroup
                            ? _election.For(_leaseName).ReserveAsync(GroupHolder, () => true, token)
                            : _election.RunAsync(_leaseName, OwnAllAsync, token)
                );
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // This worker has joined or left the group.
            }
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        _election.IsEnabled
            ? _supervisor.RunAsync(nameof(OwnershipFallback), RunAsync, stoppingToken)
            : Task.CompletedTask;

    private async Task WaitForOtherMembershipAsync(bool isInGroup, CancellationToken cancellationToken)
    {
        var version = _changes.Version;
        while (_assignment.IsInGroup == isInGroup)
            version = await _changes.WaitAsync(version, cancellationToken);
    }

    private async Task OwnAllAsync(CancellationToken cancellationToken)
    {
        _assignment.SetOwnsAllOutsideGroup(ownsAll: true);
        try
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
        }
        finally
        {
            _assignment.SetOwnsAllOutsideGroup(ownsAll: false);
        }
    }
}
