using GitOpsKafka.Queries;
using GitOpsKafka.Ui.Hosting;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>Starts the web console of <c>demo --serve</c>. A token protects the user's manifests.</summary>
internal static class DemoConsole
{
    /// <summary>The console's port. It differs from that of <c>gitopskafka ui</c>, so that both can run.</summary>
    public const int DefaultPort = 8493;

    /// <summary>The notice at the top of every page.</summary>
    public static DataSourceProblem Notice { get; } =
        new("This is a simulation", "Kubernetes, Kafka and all other servers exist only in the memory of the demo.")
        {
            Level = StatusLevel.Neutral,
        };

    /// <exception cref="CommandException">The port is in use.</exception>
    public static async Task<LoopbackConsole> StartAsync(
        ServedPlatform platform,
        int? port,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await LoopbackConsole.StartAsync(
                port ?? DefaultPort,
                requiresToken: true,
                platform.AddConsoleSources,
                cancellationToken
            );
        }
        catch (CommandException) when (port is null)
        {
            // Another demo may be using the default port.
            return await StartAsync(platform, port: 0, cancellationToken);
        }
    }

    /// <summary>Waits until it is canceled.</summary>
    /// <exception cref="DemoFailedException">The console has stopped before that.</exception>
    public static async Task WatchAsync(LoopbackConsole console, CancellationToken cancellationToken)
    {
        await console.WaitForShutdownAsync(cancellationToken);
        if (!cancellationToken.IsCancellationRequested)
            throw new DemoFailedException("the console has stopped unexpectedly");
    }
}
