using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Leases;

namespace GitOpsKafka.Worker.Consuming;

/// <summary>
/// Renews a Lease while the spool is full, which <c>status</c> and the console report. The worker cannot publish that as
/// an event, and the resource of a waiting change may not exist yet. A Lease also expires if the worker is replaced.
/// </summary>
internal sealed class FullSpoolSignal(LeaderElection election, KafkaEventPublisher publisher, LoopSupervisor supervisor)
    : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        election.IsEnabled ? supervisor.RunAsync(nameof(FullSpoolSignal), RunAsync, stoppingToken) : Task.CompletedTask;

    private Task RunAsync(CancellationToken cancellationToken) =>
        election.SignalAsync(Lease.FullSpoolName, () => publisher.IsSpoolFull, cancellationToken);
}
