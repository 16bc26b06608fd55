namespace GitOpsKafka.Worker.Scheduling;

/// <summary>Runs a loop for the lifetime of the host.</summary>
internal sealed class LoopHostedService<TLoop>(TLoop loop, WorkQueue queue, LoopSupervisor supervisor)
    : BackgroundService
    where TLoop : ControlLoop
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        supervisor.RunAsync(loop.Name, token => queue.RunAsync(loop, token), stoppingToken);
}
