using System.CommandLine;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary><c>gitopskafka rebalance</c> groups the commands that move partition replicas between brokers.</summary>
internal static class RebalanceCommand
{
    private static readonly CommandHelp Help = new(
        "rebalance",
        "Rebalance partition replicas across brokers.",
        """
        # Preview a rebalance of all brokers
        gitopskafka rebalance plan orders -n streaming

        # Preview the moves that drain brokers 3 and 4 before you remove them
        gitopskafka rebalance plan orders --drain 3,4

        # Start a rebalance
        gitopskafka rebalance apply orders

        # Show its progress
        gitopskafka rebalance status orders
        """,
        """
        0  Success
        1  See the help of the subcommand
        2  Invalid usage, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services) =>
        new DocumentedCommand(Help)
        {
            RebalancePlanCommand.Help.Bind(command => new RebalancePlanCommand(command, services)),
            RebalanceApplyCommand.Help.Bind(command => new RebalanceApplyCommand(command, services)),
            RebalanceStatusCommand.Help.Bind(command => new RebalanceStatusCommand(command, services)),
        };
}
