using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Operations;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Connectors;

/// <summary><c>gitopskafka offsets</c> prints the offsets that a connector has stored.</summary>
internal static class OffsetsCommand
{
    private static readonly HelpSections Help = new(
        """
        # Print the offsets in the format of spec.offsets.offsets
        gitopskafka offsets kafkaconnector/orders-in -n streaming

        # Print them as JSON
        gitopskafka offsets kafkaconnector/orders-in -o json
        """,
        """
        0  Success
        2  The connector does not exist, or the request to Kafka Connect failed
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("offsets", "Print the offsets of a connector.", Help);
        var output = command.AddOutput("yaml", "json");
        var resource = new ResourceArguments(command, services);
        var servers = new ServerAddressOption(command);
        var portForward = new PortForwardOption(command);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var kubernetes = resource.Connect();
                var connector = await GetAsync(kubernetes.Api, resource.Read(kubernetes)!, cancellationToken);
                using var forwarder = services.Forwarder(() => kubernetes.Api, portForward.Read());
                var routes = new ServerRoutes(servers.Read(connector.ConnectKey), forwarder);
                var connects = services.Connects(kubernetes.Api, routes);
                using var owner = connects as IDisposable;
                var offsets = await connects
                    .For(connector.ConnectKey)
                    .DescribeOffsetsAsync(connector.ConnectorName, cancellationToken);
                services.Console.WriteDocument(output.Value, new { offsets });
                return ExitCode.Success;
            }
        );
        return command;
    }

    private static async Task<KafkaConnector> GetAsync(
        IKubernetesApi kubernetes,
        ResourceKey key,
        CancellationToken cancellationToken
    )
    {
        if (key.Kind != KafkaConnector.KindName)
            throw new CommandException($"{key} is not a connector; expected kafkaconnector/NAME");
        var live = await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken)
            ?? throw new CommandException(ResourceArguments.NotFound(key));
        return ResourceJson.TryRead<KafkaConnector>(live.Json)
            ?? throw new CommandException($"{key} does not match its schema; run gitopskafka get for the reason");
    }
}
