using GitOpsKafka.Adapters.Hosting;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Controllers;

/// <summary>
/// Runs a loop for the lifetime of the host. The name of the loop's type is a metric label, so it must not change.
/// </summary>
internal sealed class LoopHostedService<TLoop>(TLoop loop, LoopSupervisor supervisor) : BackgroundService
    where TLoop : ILoop
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        supervisor.RunAsync(typeof(TLoop).Name, loop.RunAsync, stoppingToken);
}
