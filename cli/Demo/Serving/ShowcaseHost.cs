using GitOpsKafka.Cli.Demo.Api;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>Runs the console, the API server and the simulated activity of <c>demo --serve</c>.</summary>
internal sealed class ShowcaseHost(ShowcasePlatform platform, IDemoTimeline timeline)
{
    /// <summary>Starts the platform and serves it until canceled.</summary>
    /// <param name="onReady">Receives the URL of the console and the path of the kubeconfig.</param>
    public async Task RunAsync(int? port, Action<Uri, string> onReady, CancellationToken cancellationToken)
    {
        timeline.Write(platform.Introduction);
        await platform.StartAsync(timeline, cancellationToken);
        await using var console = await DemoConsole.StartAsync(platform, port, cancellationToken);
        await using var apiServer = new DemoApiServer(platform);
        var kubeconfig = await apiServer.StartAsync(platform.Manifests.Namespace, cancellationToken);

        var workload = new ShowcaseWorkload(platform, platform.Time);
        workload.StartClients();
        workload.StartBackup();
        var audit = console.Services.GetRequiredService<AuditIndex>();
        await new ShowcaseSetup(platform, audit, timeline, cancellationToken).RunAsync();
        // This follows the setup, which creates a blocked resource on purpose.
        platform.UseCompleteWebhook();
        platform.SlowDownBrokers();
        var activity = new ShowcaseActivity(platform, timeline, platform.Time);
        activity.Restart();
        onReady(console.LoginUrl, kubeconfig);

        await Loops.RunAsync(cancellationToken, new DemoInfrastructure(platform).RunAsync, activity.RunAsync, token =>
            DemoConsole.WatchAsync(console, token)
        );
    }
}
