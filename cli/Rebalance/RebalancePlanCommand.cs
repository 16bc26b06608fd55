using System.CommandLine;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary><c>gitopskafka rebalance plan</c> shows which replicas would move, and the reason for each move.</summary>
internal static class RebalancePlanCommand
{
    private static readonly HelpSections Help = new(
        """
        # Preview a rebalance of all brokers
        gitopskafka rebalance plan orders

        # Preview moving all replicas off brokers 3 and 4
        gitopskafka rebalance plan orders --drain 3,4

        # Preview moving replicas to broker 5
        gitopskafka rebalance plan orders --fill 5

        # Connect at another address than the Service, and print the plan as JSON
        gitopskafka rebalance plan orders -o json --kafka-bootstrap streaming/orders=localhost:9092
        """,
        """
        0  No replicas need to move
        1  The plan moves replicas
        2  The rebalance is not possible, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "plan",
            "Preview which replicas would move to which brokers, and why. Does not modify the cluster.",
            Help
        );
        var output = command.AddOutput("text", "json", "yaml");
        var cluster = new ClusterArguments(command);
        var options = new RebalanceOptions(command);
        var kubernetesOptions = new KubernetesOptions(command, services);
        var servers = new ServerAddressOption(command);
        var portForward = new PortForwardOption(command);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var kubernetes = kubernetesOptions.Connect();
                var key = ResourceKinds.ResourceOf((await cluster.GetClusterAsync(kubernetes, cancellationToken)).Key);
                using var forwarder = services.Forwarder(() => kubernetes.Api, portForward.Read());
                var kafka = services.Kafka(kubernetes.Api, new ServerRoutes(servers.Read(key), forwarder));
                using (kafka as IDisposable)
                {
                    var plan = await new RebalancePlanHandler(services).RunAsync(
                        key,
                        kafka.For(key),
                        options.ReadRequest(),
                        output.Value,
                        cancellationToken
                    );
                    return !plan.IsEmpty ? ExitCode.Findings
                        : plan.Blocked.IsEmpty ? ExitCode.Success
                        : ExitCode.Error;
                }
            }
        );
        return command;
    }
}
