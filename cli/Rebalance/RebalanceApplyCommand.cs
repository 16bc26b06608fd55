using System.CommandLine;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// <c>gitopskafka rebalance apply</c> requests the replica moves that <c>rebalance plan</c> shows. A worker performs
/// them.
/// </summary>
internal sealed class RebalanceApplyCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "apply",
        "Start a rebalance and show its progress. A worker moves the replicas in batches, throttled by "
            + "spec.rebalance of the cluster.",
        """
        # Balance the replicas across all brokers
        gitopskafka rebalance apply orders

        # Move replicas to broker 5, without asking for confirmation
        gitopskafka rebalance apply orders --fill 5 --yes
        """,
        """
        0    The rebalance is complete
        1    The rebalance was not confirmed, so it was not requested
        2    The rebalance is not possible or was canceled, or the request to the cluster failed
        130  Interrupted with Ctrl+C; the rebalance continues
        """
    );

    private readonly Option<bool> _yes = command.AddFlag("--yes", "Do not ask for confirmation.", "-y");
    private readonly ClusterArguments _cluster = new(command);
    private readonly RebalanceOptions _options = new(command);
    private readonly KubernetesOptions _kubernetes = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var kubernetes = _kubernetes.Connect();
        var live = await _cluster.GetClusterAsync(kubernetes, cancellationToken);
        return await new RebalanceApplyHandler(services, kubernetes.Api).RunAsync(
            live,
            _options.ReadRequest(),
            _yes.Value,
            cancellationToken
        );
    }
}
