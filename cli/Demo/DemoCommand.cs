using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Standalone.Demo;
using GitOpsKafka.Standalone.Demo.Remote;

namespace GitOpsKafka.Cli.Demo;

/// <summary><c>gitopskafka demo</c> runs the whole product on a simulated platform or on a real cluster.</summary>
internal static class DemoCommand
{
    private const string NextSteps = """

        What to try next:
          gitopskafka demo --serve                  # explore a running platform in the web console
          gitopskafka demo --serve --repository .   # simulate your own repository
          gitopskafka validate manifests/samples    # validate the sample manifests in a clone of GitOpsKafka
          gitopskafka --help                        # list all commands
        To run Kafka on your own cluster, follow 'gitopskafka docs quick-start.md'.
        """;

    private static readonly HelpSections Help = new(
        """
        # Run the demo on a simulated cluster
        gitopskafka demo

        # Explore a simulated platform in the web console, and with the other commands
        gitopskafka demo --serve

        # Simulate your own repository, and apply each of your commits
        gitopskafka demo --serve --repository .

        # Run real brokers on the cluster of the current context (8 pods, about 4 GiB, several minutes)
        gitopskafka demo --cluster
        """,
        """
        0  Every step succeeded
        1  A step failed
        2  Invalid usage, or the demo could not run
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "demo",
            "Run a demo on a simulated cluster, which needs no installation, or on a real one. "
                + "The demo cleans up when it ends.",
            Help
        );
        var options = new DemoOptions(command, services);
        command.SetAction((_, cancellationToken) => RunAsync(services, options, cancellationToken));
        return command;
    }

    private static async Task<int> RunAsync(
        CliServices services,
        DemoOptions options,
        CancellationToken cancellationToken
    )
    {
        var port = options.ReadPort();
        var isServed = options.Serve.Value && !options.Cluster.Value;
        var repository = options.Trial.Read(isServed);
        if (isServed)
            return await new ServeHandler(services).RunAsync(repository, port, cancellationToken);
        if (!options.Cluster.Value)
        {
            await using var embedded = new EmbeddedPlatform(services.Time);
            return await RunScenarioAsync(
                embedded,
                services with
                {
                    Kubernetes = _ => new KubernetesAccess(embedded.Simulated, () => embedded.Manifests.Namespace),
                },
                serve: null,
                cancellationToken
            );
        }

        var target = options.ReadTarget();
        using var kubernetes = services.Kubernetes(target);
        DemoClient.RequireRealCluster(kubernetes.Api, "runs no real brokers");
        await using var cluster = new ClusterPlatform(
            target.Kubeconfig,
            target.Context,
            options.Namespace.Value,
            kubernetes.Api,
            services.Time
        );
        return await RunScenarioAsync(
            cluster,
            services with
            {
                Kubernetes = _ => services.Kubernetes(target),
            },
            options.Serve.Value ? () => ServeAsync(cluster, services, cancellationToken) : null,
            cancellationToken
        );
    }

    private static async Task<int> RunScenarioAsync(
        DemoPlatform platform,
        CliServices services,
        Func<Task>? serve,
        CancellationToken cancellationToken
    )
    {
        var console = services.Console;
        var timeline = new Timeline(console, services.Time);
        using var stopFollowing = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var following = Task.CompletedTask;
        try
        {
            timeline.Write(platform.Introduction);
            await platform.StartAsync(timeline, cancellationToken);
            following = timeline.FollowAsync(platform.AuditLog, stopFollowing.Token);
            var plan = new DemoPlan(services, platform.Git.Folder, timeline);
            await new DemoScenario(platform, timeline, plan.ShowAsync, cancellationToken).RunAsync();
            console.Write(StyledLine.Empty);
            console.Write(
                StyledLine.Of(($"All steps succeeded in {timeline.Elapsed.TotalSeconds:0.0}s.", Tone.Success))
            );
            if (serve is null)
                timeline.Write(NextSteps);
            else
                await serve();
            return ExitCode.Success;
        }
        catch (DemoFailedException failure)
        {
            return console.Fail(failure.Message);
        }
        finally
        {
            await stopFollowing.CancelAsync();
            await following;
            await platform.CleanUpAsync(timeline);
        }
    }

    private static async Task ServeAsync(
        ClusterPlatform platform,
        CliServices services,
        CancellationToken cancellationToken
    )
    {
        using var registration = new LocalEventTopics(services).Register(platform.BusOptions);
        services.Console.WriteLines(
            $"""

            The demo runs until you press Ctrl+C, and then deletes its resources. In another terminal, try:
              export GITOPSKAFKA_BOOTSTRAP_SERVERS={platform.BusOptions.BootstrapServers}
              gitopskafka get -n {platform.Manifests.Namespace}
              gitopskafka audit follow
            Commit to {platform.Git.Folder} to see a change applied within seconds.
            """
        );
        await Task.Delay(Timeout.Infinite, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
