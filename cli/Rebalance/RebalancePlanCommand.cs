using System.CommandLine;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary><c>gitopskafka rebalance plan</c> shows which replicas would move, and the reason for each move.</summary>
internal sealed class RebalancePlanCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "plan",
        "Preview which replicas would move to which brokers, and why. Does not modify the cluster.",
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

    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly ClusterArguments _cluster = new(command);
    private readonly RebalanceOptions _options = new(command);
    private readonly KubernetesOptions _kubernetes = new(command, services);
    private readonly ServerAddressOption _servers = new(command);
    private readonly PortForwardOption _portForward = new(command);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var kubernetes = _kubernetes.Connect();
        var key = ResourceKinds.ResourceOf((await _cluster.GetClusterAsync(kubernetes, cancellationToken)).Key);
        using var forwarder = services.Forwarder(() => kubernetes.Api, _portForward.Read());
        var kafka = services.Kafka(kubernetes.Api, new ServerRoutes(_servers.Read(key), forwarder));
        using var connections = kafka as IDisposable;

        var request = _options.ReadRequest();
        var view = await ObservePlacementAsync(kafka.For(key), request, cancellationToken);
        foreach (var (broker, reason) in PlacementReader.BrokersWithUnknownDisks(view))
            services.Console.Warn(
                $"broker {broker} did not report its log directories, so they are treated as empty: {reason}"
            );
        var placement = PlacementReader.Read(view);
        RebalanceOptions.CheckBrokers(request, [.. placement.Brokers.Select(broker => broker.Id)]);
        var plan = Balancer.Plan(placement, request, BalanceTolerance.Default);
        services.Console.WriteResult(_output.Value, RebalanceDocument.Of(key, placement, plan), () =>
            RebalanceLines.Of(placement, plan)
        );
        foreach (var topic in plan.Blocked)
            services.Console.Warn($"the rebalance is blocked by topic {topic}");
        services.Console.Note(RebalanceLines.Summary(plan));
        return !plan.IsEmpty ? ExitCode.Findings
            : plan.Blocked.IsEmpty ? ExitCode.Success
            : ExitCode.Error;
    }

    /// <summary>
    /// Reads the replica placement. For a full rebalance it takes two samples, as a worker does, because the write
    /// rates determine which brokers should be leaders.
    /// </summary>
    private async Task<KafkaPlacementView> ObservePlacementAsync(
        IKafkaAdmin kafka,
        BalanceRequest request,
        CancellationToken cancellationToken
    )
    {
        var first = await kafka.DescribePlacementAsync(cancellationToken);
        if (!request.IsRebalance)
            return first;
        var started = services.Time.GetTimestamp();
        services.Console.Note($"measuring partition write rates for {WriteRates.MinSampleInterval.TotalSeconds}s");
        await Task.Delay(WriteRates.MinSampleInterval, services.Time, cancellationToken);
        var view = await kafka.DescribePlacementAsync(cancellationToken);
        return view with { Rates = WriteRates.Between(first, view, services.Time.GetElapsedTime(started)) };
    }
}
