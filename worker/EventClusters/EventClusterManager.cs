using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Leases;

namespace GitOpsKafka.Worker.EventClusters;

/// <summary>Creates and reconciles the event cluster while this worker holds its Lease.</summary>
internal sealed class EventClusterManager(
    LeaderElection election,
    EventClusterSeeder seeder,
    RequestQueueConsumer consumer,
    WorkerAssignment assignment,
    LoopSupervisor supervisor
) : BackgroundService
{
    private const string LeaseName = "gitopskafka-event-cluster";

    public Task RunAsync(CancellationToken cancellationToken) =>
        election.RunAsync(LeaseName, ManageAsync, cancellationToken);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        supervisor.RunAsync(nameof(EventClusterManager), RunAsync, stoppingToken);

    /// <param name="cancellationToken">Canceled when this worker loses the Lease or stops.</param>
    private async Task ManageAsync(CancellationToken cancellationToken)
    {
        assignment.SetOwnsEventCluster(isOwner: true);
        try
        {
            await Loops.RunAsync(cancellationToken, seeder.RunAsync, consumer.RunAsync);
        }
        finally
        {
            assignment.SetOwnsEventCluster(isOwner: false);
        }
    }
}
