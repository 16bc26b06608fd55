using System.CommandLine;
using System.Net;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Demo.Serving;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Ui.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Cli.Ui;

/// <summary><c>gitopskafka ui</c> serves the console on loopback, with the permissions of the user's kubeconfig.</summary>
internal sealed class UiCommand(Command command, CliServices services) : ICommandAction
{
    private const int DefaultPort = 8492;

    public static readonly CommandHelp Help = new(
        "ui",
        "Serve the read-only web console on this machine, with the permissions of your kubeconfig.",
        """
        # Serve the console for the current context
        gitopskafka ui

        # Show two namespaces, on any free port
        gitopskafka ui -n streaming,payments --port 0
        """,
        """
        0  Stopped with Ctrl+C
        2  Invalid usage, the API server is unreachable, or you may not list any GitOpsKafka resource
        """
    );

    private readonly Option<int> _port = command
        .AddOption<int>("--port", "The port on 127.0.0.1. 0 selects a free port.", "PORT")
        .WithDefault(DefaultPort);

    private readonly Option<string?> _namespace = command.AddNamespace(
        "Show the resources of only this namespace, or of these comma-separated namespaces. Defaults to all "
            + "namespaces that you may read."
    );

    private readonly AuditLogOptions _auditLog = new(command, services, hasFile: false);

    private readonly ServerAddressOption _addresses = new(command);

    private readonly KubernetesOptions _kubernetes = new(command, services);

    private readonly PortForwardOption _portForward = new(command);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var port = _port.Value;
        if (port is < 0 or > IPEndPoint.MaxPort)
            throw new CommandException($"--port {port}: expected a number from 0 to 65535");
        var addresses = _addresses.Read();
        using var kubernetes = _kubernetes.Connect();
        var watches = await new WatchPermissions(kubernetes).FindAsync(_namespace.Value, cancellationToken);
        foreach (var problem in watches.Problems)
            services.Console.Warn($"{problem.Message} {problem.Remedy}");

        using var forwarder = services.Forwarder(() => kubernetes.Api, _portForward.Read());
        var kafka = services.Kafka(kubernetes.Api, new ServerRoutes(addresses, forwarder));
        using var kafkaConnections = kafka as IDisposable;
        var auditLog = new DiscoveredAuditLog(_auditLog, services, kubernetes, forwarder);
        await using var console = await LoopbackConsole.StartAsync(
            port,
            requiresToken: true,
            sources =>
            {
                AddLogging(sources, command.IsVerbose);
                AddKubernetes(sources, kubernetes.Api, watches);
                sources.AddSingleton(kafka);
                sources.AddAuditIndex(_ => auditLog.CreateIndexOptions());
            },
            cancellationToken
        );

        services.Console.Note("The console is running. Open this URL, and press Ctrl+C to stop:");
        services.Console.WriteData($"{console.LoginUrl}\n");
        await services.Console.Output.FlushAsync(cancellationToken);
        await console.WaitForShutdownAsync(cancellationToken);
        return cancellationToken.IsCancellationRequested
            ? ExitCode.Success
            : throw new CommandException("the console has stopped after the failure above");
    }

    private void AddKubernetes(IServiceCollection sources, IKubernetesApi api, PermittedWatches watches)
    {
        sources.AddSingleton(services.Time);
        sources.AddSingleton(api);
        sources.AddSingleton(provider => new WatchCaches(
            watches.Scopes,
            api,
            services.Time,
            new Random(),
            provider.GetRequiredService<ILoggerFactory>()
        ));
        sources.AddKubernetesWatches();
        if (DemoClient.Find(api) is not null)
            sources.AddSingleton(DemoConsole.Notice);
        foreach (var problem in watches.Problems)
            sources.AddSingleton(problem);
    }

    /// <summary>The pages report unavailable data sources, so the terminal gets only the errors by default.</summary>
    private static void AddLogging(IServiceCollection sources, bool isVerbose) =>
        sources.AddLogging(logging =>
            LogFormatter
                .AddTo(logging, isTerse: true)
                .SetMinimumLevel(isVerbose ? LogLevel.Warning : LogLevel.Error)
                .AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace)
        );
}
