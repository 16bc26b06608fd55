using System.CommandLine;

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
        var options = new RebalanceOptions();
        var yes = CommonOptions.Flag("--yes", "Do not ask for confirmation.", "-y");
        var command = new DocumentedCommand(
            "apply",
            "Start a rebalance and show its progress. A worker moves the replicas in batches, throttled by "
                + "spec.rebalance of the cluster.",
            Help
        )
        {
            yes,
        };
        options.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                using var kubernetes = options.ConnectToKubernetes(parsed, services);
                var live = await options.GetClusterAsync(parsed, kubernetes, cancellationToken);
                return await new RebalanceApplyHandler(services, kubernetes.Api).RunAsync(
                    live,
                    options.ReadRequest(parsed),
                    parsed.GetValue(yes),
                    cancellationToken
                );
            }
        );
        return command;
    }
}
