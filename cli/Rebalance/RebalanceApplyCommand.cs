using System.CommandLine;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// <c>gitopskafka rebalance apply</c> requests the replica moves that <c>rebalance plan</c> shows. A worker performs
/// them.
/// </summary>
internal static class RebalanceApplyCommand
{
    private static readonly HelpSections Help = new(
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

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "apply",
            "Start a rebalance and show its progress. A worker moves the replicas in batches, throttled by "
                + "spec.rebalance of the cluster.",
            Help
        );
        var yes = command.AddFlag("--yes", "Do not ask for confirmation.", "-y");
        var cluster = new ClusterArguments(command);
        var options = new RebalanceOptions(command);
        var kubernetesOptions = new KubernetesOptions(command, services);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var kubernetes = kubernetesOptions.Connect();
                var live = await cluster.GetClusterAsync(kubernetes, cancellationToken);
                return await new RebalanceApplyHandler(services, kubernetes.Api).RunAsync(
                    live,
                    options.ReadRequest(),
                    yes.Value,
                    cancellationToken
                );
            }
        );
        return command;
    }
}
