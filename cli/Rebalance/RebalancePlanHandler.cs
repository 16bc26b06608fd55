using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>Runs <c>rebalance plan</c>: queries the brokers, and prints the plan.</summary>
internal sealed class RebalancePlanHandler(CliServices services)
{
    public async Task<MovePlan> RunAsync(
        ResourceKey cluster,
        IKafkaAdmin kafka,
        BalanceRequest request,
        string format,
        CancellationToken cancellationToken
    )
    {
        var view = await ObservePlacementAsync(kafka, request, cancellationToken);
        foreach (var (broker, reason) in PlacementReader.BrokersWithUnknownDisks(view))
            services.Console.Warn(
                $"broker {broker} did not report its log directories, so they are treated as empty: {reason}"
            );
        var placement = PlacementReader.Read(view);
        RebalanceOptions.CheckBrokers(request, [.. placement.Brokers.Select(broker => broker.Id)]);
        var plan = Balancer.Plan(placement, request, BalanceTolerance.Default);
        services.Console.WriteResult(format, RebalanceDocument.Of(cluster, placement, plan), () =>
            RebalanceLines.Of(placement, plan)
        );
        foreach (var topic in plan.Blocked)
            services.Console.Warn($"the rebalance is blocked by topic {topic}");
        services.Console.Note(RebalanceLines.Summary(plan));
        return plan;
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
