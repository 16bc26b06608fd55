using System.Net.Sockets;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Ui.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>Runs <c>demo --serve</c> on the embedded platform, until it is canceled.</summary>
internal sealed class ServeHandler(CliServices services)
{
    public async Task<int> RunAsync(int? port, CancellationToken cancellationToken)
    {
        var timeline = new Timeline(services.Console, services.Time);
        await using var platform = new ShowcasePlatform(services.Time);
        try
        {
            timeline.Write(platform.Introduction);
            await platform.StartAsync(timeline, cancellationToken);
            await ServeAsync(platform, port, timeline, cancellationToken);
            return ExitCode.Success;
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return ExitCode.Success;
        }
        catch (DemoFailedException failure)
        {
            services.Console.Note(StyledLine.Of(("error: ", Tone.Error), (failure.Message, Tone.Plain)));
            return ExitCode.Findings;
        }
    }

    private async Task ServeAsync(
        ShowcasePlatform platform,
        int? port,
        Timeline timeline,
        CancellationToken cancellationToken
    )
    {
        await using var console = await StartConsoleAsync(platform, port, cancellationToken);
        await using var apiServer = new DemoApiServer(platform.Simulated);
        var apiUrl = await apiServer.StartAsync(cancellationToken);
        var kubeconfig = await platform.WriteKubeconfigAsync(apiUrl, cancellationToken);

        var workload = new ShowcaseWorkload(platform, services.Time);
        workload.StartClients();
        workload.StartBackup();
        var audit = console.Services.GetRequiredService<AuditIndex>();
        await new ShowcaseSetup(platform, audit, timeline, services.Time, cancellationToken).RunAsync();
        platform.SlowDownBrokers();
        var activity = new ShowcaseActivity(platform, timeline, services.Time);
        activity.Restart();
        services.Console.Write(StyledLine.Of(("\nOpen the console: ", Tone.Success), ($"{console.Url}", Tone.Strong)));
        services.Console.Write(StyledLine.Plain(Instructions(platform, kubeconfig)));

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] loops =
        [
            workload.RunBackupAsync(stop.Token),
            activity.RunAsync(stop.Token),
            console.WaitForShutdownAsync(stop.Token),
        ];
        var ended = await Task.WhenAny(loops);
        await stop.CancelAsync();
        await Task.WhenAll(loops).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await ended;
        if (!cancellationToken.IsCancellationRequested)
            throw new DemoFailedException("the console has stopped unexpectedly");
    }

    private static async Task<LoopbackConsole> StartConsoleAsync(
        ShowcasePlatform platform,
        int? port,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // The data is simulated, so the other users of this machine may see it.
            return await LoopbackConsole.StartAsync(
                port ?? DemoOptions.DefaultPort,
                requiresToken: false,
                platform.AddConsoleSources,
                cancellationToken
            );
        }
        catch (Exception failure) when (failure is IOException or SocketException)
        {
            // Another demo may be using the default port.
            if (port is null)
                return await StartConsoleAsync(platform, port: 0, cancellationToken);
            var reason = failure.GetBaseException().Message;
            throw new CommandException($"cannot listen on port {port}: {reason}; choose another with --port", failure);
        }
    }

    private static string Instructions(ShowcasePlatform platform, string kubeconfig) =>
        $"""

            The demo runs until you press Ctrl+C. In another terminal, try:
              export KUBECONFIG={kubeconfig}
              export GITOPSKAFKA_BOOTSTRAP_SERVERS={platform.BusOptions.BootstrapServers}
              gitopskafka get kafkatopics -A
              gitopskafka audit follow
            Commit to {platform.Git.Folder} to see a change applied within seconds:
              cd {platform.Git.Folder}
              vi topics/orders.yaml   # for example, raise a number of partitions
              git commit -am "Add partitions"
            The reconciler tracks this repository, so you do not need to push. The demo also commits, except while
            you have uncommitted changes.

            """;
}
