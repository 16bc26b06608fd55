using GitOpsKafka.Cli.Demo.Api;
using GitOpsKafka.Cli.Demo.Serving;
using GitOpsKafka.Queries;

namespace GitOpsKafka.Cli.Demo.Trial;

/// <summary>Runs the console and the API server of <c>demo --serve --repository</c>.</summary>
internal sealed class TrialHost(TrialPlatform platform, IDemoTimeline timeline)
{
    /// <summary>Starts the platform and serves it until canceled.</summary>
    /// <param name="onReady">Receives the URL of the console and the path of the kubeconfig.</param>
    /// <exception cref="CommandException">The repository cannot be read.</exception>
    public async Task RunAsync(int? port, Action<Uri, string> onReady, CancellationToken cancellationToken)
    {
        timeline.Write(platform.Introduction);
        platform.Snapshots?.CommitNow();
        await platform.StartAsync(timeline, cancellationToken);
        platform.UseCompleteWebhook();
        await using var console = await DemoConsole.StartAsync(platform, port, cancellationToken);
        await platform.Source.FirstRead.WaitAsync(cancellationToken);
        if (platform.Source.Failure is { } failure)
            throw new CommandException($"{failure}; see 'gitopskafka demo --help' for the flags");
        await using var apiServer = new DemoApiServer(platform);
        onReady(console.LoginUrl, await apiServer.StartAsync(MostUsedNamespace(), cancellationToken));

        var reporter = new TrialReporter(platform, timeline);
        List<Func<CancellationToken, Task>> loops =
        [
            reporter.PrintEventsAsync,
            reporter.PrintReadinessAsync,
            new DemoInfrastructure(platform).RunAsync,
            token => DemoConsole.WatchAsync(console, token),
        ];
        if (platform.Snapshots is { } snapshots)
            loops.Add(token => snapshots.RunAsync(text => timeline.Write(text, StatusLevel.Warning), token));
        await Loops.RunAsync(cancellationToken, loops);
    }

    private string MostUsedNamespace() =>
        platform.Source.Active is { Resources.IsEmpty: false } revision
            ? revision.Resources.Keys.CountBy(key => key.Namespace).MaxBy(count => count.Value).Key
            : "default";
}
