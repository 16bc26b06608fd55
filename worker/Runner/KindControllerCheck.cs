namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Fails the startup if a kind has no controller. Otherwise its first change would be redelivered forever.
/// </summary>
internal sealed class KindControllerCheck(KindControllers controllers) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        controllers.ThrowIfIncomplete();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
