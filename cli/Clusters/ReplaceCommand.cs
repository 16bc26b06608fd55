using System.CommandLine;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Clusters;

/// <summary><c>gitopskafka replace</c> requests new, empty volumes for one node. A worker replaces them.</summary>
internal sealed class ReplaceCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "replace",
        "Replace a broker or controller with an empty one. A worker deletes its pod and its PVCs as soon as "
            + "the other nodes have all its data.",
        """
        # Replace broker 1 after its disk has failed
        gitopskafka replace orders --node 1 -n streaming

        # Check the replacement of a controller, and list what it would delete
        gitopskafka replace orders --node orders-controllers-0 --dry-run
        """,
        """
        0    The node has new volumes and is ready, or --dry-run was set
        1    The replacement was not confirmed, so it was not requested
        2    The replacement is not possible or was canceled, the timeout expired, or a request to the cluster failed
        130  Interrupted with Ctrl+C; a requested replacement continues
        """
    );

    private readonly Option<string> _node = command.Declare(
        new Option<string>("--node")
        {
            Description = "The ID of the broker or controller, or the name of its pod.",
            HelpName = "ID",
            Required = true,
        }
    );
    private readonly ClusterArguments _cluster = new(command);
    private readonly Option<bool> _dryRun = command.AddFlag(
        "--dry-run",
        "Print what would change, and change nothing. Also checks with Kafka whether that is safe now."
    );
    private readonly Option<bool> _yes = command.AddFlag("--yes", "Do not ask for confirmation.", "-y");
    private readonly Option<string> _timeout = command
        .AddOption<string>("--timeout", "The maximum time to wait. The replacement continues afterward.", "DURATION")
        .WithDefault("30m");
    private readonly KubernetesOptions _kubernetes = new(command, services);
    private readonly ServerAddressOption _servers = new(command);
    private readonly PortForwardOption _portForward = new(command);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var request = new ReplaceRequest(_node.Value, CommonOptions.ParseTimeout(_timeout.Value))
        {
            IsConfirmed = _yes.Value,
            IsDryRun = _dryRun.Value,
        };
        using var kubernetes = _kubernetes.Connect();
        var live = await _cluster.GetClusterAsync(kubernetes, cancellationToken);
        using var forwarder = services.Forwarder(() => kubernetes.Api, _portForward.Read());
        var routes = new ServerRoutes(_servers.Read(ResourceKinds.ResourceOf(live.Key)), forwarder);
        var kafka = services.Kafka(kubernetes.Api, routes);
        using var connections = kafka as IDisposable;
        var handler = new ReplaceHandler(services, kubernetes.Api, kafka);
        return await handler.RunAsync(live, request, cancellationToken);
    }
}
