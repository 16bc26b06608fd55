using System.CommandLine;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Operations;
using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Cli.Connectors;

/// <summary><c>gitopskafka offsets</c> prints the offsets that a connector has stored.</summary>
internal sealed class OffsetsCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "offsets",
        "Print the offsets of a connector.",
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

    private readonly Option<string> _output = command.AddOutput("yaml", "json");
    private readonly ResourceArguments _resource = new(command, services);
    private readonly ServerAddressOption _servers = new(command);
    private readonly PortForwardOption _portForward = new(command);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var kubernetes = _resource.Connect();
        var connector = await GetAsync(kubernetes.Api, _resource.Read(kubernetes)!, cancellationToken);
        using var forwarder = services.Forwarder(() => kubernetes.Api, _portForward.Read());
        var routes = new ServerRoutes(_servers.Read(connector.ConnectKey), forwarder);
        var connects = services.Connects(kubernetes.Api, routes);
        using var owner = connects as IDisposable;
        var offsets = await connects
            .For(connector.ConnectKey)
            .DescribeOffsetsAsync(connector.ConnectorName, cancellationToken);
        services.Console.WriteDocument(_output.Value, new { offsets });
        return ExitCode.Success;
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
