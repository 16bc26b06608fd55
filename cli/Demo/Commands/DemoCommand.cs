using System.CommandLine;
using System.Net;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Demo.Serving;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary><c>gitopskafka demo</c> runs the whole product on a simulated platform or on a real cluster.</summary>
internal sealed class DemoCommand(Command command, CliServices services) : ICommandAction
{
    private const string NextSteps = """

        What to try next:
          gitopskafka demo --serve                  # explore a running platform in the web console
          gitopskafka demo --serve --repository .   # simulate your own repository
          gitopskafka validate manifests/samples    # validate the sample manifests in a clone of GitOpsKafka
          gitopskafka --help                        # list all commands
        To run Kafka on your own cluster, follow 'gitopskafka docs quick-start.md'.
        """;

    public static readonly CommandHelp Help = new(
        "demo",
        "Run a demo on a simulated cluster, which needs no installation, or on a real one. "
            + "The demo cleans up when it ends.",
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

    private readonly Option<bool> _serve = command.AddFlag(
        "--serve",
        "Run a simulated platform and its web console until Ctrl+C, instead of the steps. "
            + "With --cluster, run the steps and then keep the brokers running."
    );
    private readonly Option<int?> _port = command.AddOption<int?>(
        "--port",
        "With --serve, the port of the console on 127.0.0.1. 0 selects a free port. "
            + $"Defaults to {DemoConsole.DefaultPort} if it is free.",
        "PORT"
    );
    private readonly Option<bool> _cluster = command.AddFlag(
        "--cluster",
        "Run real brokers on the cluster of the kubeconfig. The demo connects to them through forwarded ports."
    );
    private readonly Option<string> _namespace = command
        .AddOption<string>(
            "--namespace",
            "With --cluster, the namespace to create. It is deleted when the demo ends.",
            "NAMESPACE",
            "-n"
        )
        .WithDefault("gitopskafka-demo");
    private readonly Option<string?> _kubeconfig = command.AddText(
        "--kubeconfig",
        "With --cluster, the path to the kubeconfig file. Defaults to $KUBECONFIG, then ~/.kube/config.",
        "FILE"
    );
    private readonly Option<string?> _context = command.AddText(
        "--context",
        "With --cluster, the name of the kubeconfig context to use.",
        "NAME"
    );
    private readonly TrialOptions _trial = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var port = ReadPort();
        var isServed = _serve.Value && !_cluster.Value;
        var repository = _trial.Read(isServed);
        if (isServed)
            return await new ServeHandler(services).RunAsync(repository, port, cancellationToken);
        if (!_cluster.Value)
        {
            await using var embedded = new EmbeddedPlatform(services.Time);
            var access = new KubernetesAccess(embedded.Simulated, () => embedded.Manifests.Namespace);
            return await RunScenarioAsync(embedded, () => access, cancellationToken);
        }

        var target = KubernetesTarget.FromFlags(services, _kubeconfig.Value, _context.Value);
        using var kubernetes = services.Kubernetes(target);
        DemoClient.RequireRealCluster(kubernetes.Api, "runs no real brokers");
        await using var cluster = new ClusterPlatform(
            target.Kubeconfig,
            target.Context,
            _namespace.Value,
            kubernetes.Api,
            services.Time
        );
        return await RunScenarioAsync(cluster, () => services.Kubernetes(target), cancellationToken);
    }

    /// <returns>Null if the user did not choose a port.</returns>
    /// <exception cref="CommandException">The port is invalid, or the demo has no console.</exception>
    private int? ReadPort()
    {
        if (_port.Value is not { } port)
            return null;
        if (!_serve.Value || _cluster.Value)
            throw new CommandException("--port requires --serve, and cannot be used with --cluster");
        if (port is < 0 or > IPEndPoint.MaxPort)
            throw new CommandException($"--port {port}: expected a number from 0 to {IPEndPoint.MaxPort}");
        return port;
    }

    /// <param name="connect">Returns the Kubernetes client with which the demo runs <c>plan</c>.</param>
    private async Task<int> RunScenarioAsync(
        DemoPlatform platform,
        Func<KubernetesAccess> connect,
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
            var plan = new DemoPlan(services with { Kubernetes = _ => connect() }, platform.Git.Folder, timeline);
            await new DemoScenario(platform, timeline, plan.ShowAsync, cancellationToken).RunAsync();
            console.Write(StyledLine.Empty);
            console.Write(
                StyledLine.Of(($"All steps succeeded in {timeline.Elapsed.TotalSeconds:0.0}s.", Tone.Success))
            );
            if (_serve.Value)
                await ServeAsync(platform, cancellationToken);
            else
                timeline.Write(NextSteps);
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

    private async Task ServeAsync(DemoPlatform platform, CancellationToken cancellationToken)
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
