using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Adds 10 brokers to a cluster of 100 brokers in 5 racks, then removes 10. The benchmark reports the planning time,
/// the data that the plan copies compared with the minimum and with a full reassignment, and the resulting balance.
/// 1,000 topics have about 100,000 replicas.
/// </summary>
internal sealed class BalanceBenchmark : Benchmark
{
    private const int BrokerCount = 110;
    private const int AddedBrokerCount = 10;
    private const int RackCount = 5;

    public override string Name => "balance";

    public override string Purpose =>
        "plans for adding and removing 10 of 110 brokers, compared with the minimum movement and a full reassignment";

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        var random = new Random(1);
        var brokers = Enumerable
            .Range(0, BrokerCount)
            .Select(id => new PlacementBroker(id, $"rack-{id % RackCount}"))
            .ToImmutableArray();
        var placement = new Placement(
            brokers,
            [.. GeneratePartitions(options.Count, brokers[..^AddedBrokerCount], random)]
        );
        ImmutableSortedSet<int> added = [.. brokers[^AddedBrokerCount..].Select(broker => broker.Id)];
        report.Add(
            "replicas",
            placement.Partitions.Sum(partition => partition.Replicas.Length),
            "replicas",
            $"in {placement.Partitions.Length} partitions whose sizes vary by a factor of 1,000"
        );

        var scaledOut = await MeasureAsync(report, "scale out", options, placement, new BalanceRequest([], added));
        var replicaShare =
            (double)placement.Partitions.Sum(partition => partition.Replicas.Length) * AddedBrokerCount / BrokerCount;
        var byteShare =
            (double)placement.Partitions.Sum(partition => partition.Bytes!.Value * partition.Replicas.Length)
            * AddedBrokerCount
            / BrokerCount;
        report.Add(
            "scale out: ratio of copied replicas to the new brokers' share",
            scaledOut.Replicas / replicaShare,
            "times",
            "the minimum is 1"
        );
        report.Add(
            "scale out: ratio of copied bytes to the new brokers' share",
            scaledOut.Bytes / byteShare,
            "times",
            "the minimum is 1"
        );
        var reassigned = placement with
        {
            Partitions =
            [
                .. placement.Partitions.Select(
                    (partition, number) =>
                        partition with
                        {
                            Replicas = AssignStriped(brokers, number, partition.Replicas.Length),
                        }
                ),
            ],
        };
        var reassignedBytes = placement
            .Partitions.Zip(reassigned.Partitions)
            .Sum(pair => pair.Second.Replicas.Except(pair.First.Replicas).Count() * pair.First.Bytes!.Value);
        report.Add(
            "full reassignment: ratio of copied bytes to those of the plan",
            (double)reassignedBytes / scaledOut.Bytes,
            "times"
        );

        var scaledIn = await MeasureAsync(
            report,
            "scale in",
            options,
            placement.After(scaledOut),
            new BalanceRequest(added, [])
        );
        report.Add(
            "scale in: ratio of copied replicas to those on the drained brokers",
            (double)scaledIn.Replicas
                / placement.After(scaledOut).Partitions.Sum(partition => partition.Replicas.Count(added.Contains)),
            "times",
            "the minimum is 1"
        );
        var batch = await Samples.MeasureAsync(options.Runs, () => MoveBatches.Next(scaledIn.Moves, 50, long.MaxValue));
        report.Add("scale in: next batch of 50", batch.MedianMs, "ms", $"of {scaledIn.Moves.Length} moves");

        var skewed = placement with
        {
            Partitions =
            [
                .. placement.Partitions.Select(partition =>
                    partition with
                    {
                        Replicas = AssignSkewed(brokers, partition.Replicas.Length, random),
                        BytesPerSecond = partition.Bytes / 1000,
                    }
                ),
            ],
        };
        var rebalanced = skewed.After(
            await MeasureAsync(report, "rebalance of a skewed cluster", options, skewed, BalanceRequest.Rebalance)
        );
        AddSpread(
            report,
            "rebalance of a skewed cluster: bytes written",
            [.. brokers.Select(broker => broker.Id)],
            skewed,
            rebalanced,
            partition => partition.Replicas[..1],
            partition => partition.BytesPerSecond!.Value
        );
    }

    private static async Task<MovePlan> MeasureAsync(
        Report report,
        string label,
        BenchmarkOptions options,
        Placement placement,
        BalanceRequest request
    )
    {
        MovePlan plan = new([], []);
        var cold = await Samples.MeasureAsync(1, () =>
            plan = Balancer.Plan(placement, request, BalanceTolerance.Default)
        );
        var warm = await Samples.MeasureAsync(options.Runs, () =>
            plan = Balancer.Plan(placement, request, BalanceTolerance.Default)
        );
        var after = placement.After(plan);
        var remainingBrokers = placement
            .Brokers.Where(broker => !request.Drain.Contains(broker.Id))
            .Select(broker => broker.Id)
            .ToList();
        report.Add($"{label}: plan, cold", cold.MedianMs, "ms");
        report.Add($"{label}: plan", warm.MedianMs, "ms", $"median of {options.Runs}");
        report.Add($"{label}: replicas copied", plan.Replicas, "replicas", $"in {plan.Moves.Length} moves");
        AddSpread(
            report,
            $"{label}: replicas",
            remainingBrokers,
            placement,
            after,
            partition => partition.Replicas,
            _ => 1
        );
        AddSpread(
            report,
            $"{label}: leaders",
            remainingBrokers,
            placement,
            after,
            partition => partition.Replicas[..1],
            _ => 1
        );
        AddSpread(
            report,
            $"{label}: bytes",
            remainingBrokers,
            placement,
            after,
            partition => partition.Replicas,
            partition => partition.Bytes!.Value
        );
        return plan;
    }

    private static void AddSpread(
        Report report,
        string label,
        List<int> brokers,
        Placement before,
        Placement after,
        Func<PlacedPartition, ImmutableArray<int>> replicasOf,
        Func<PlacedPartition, long> weight
    )
    {
        double[] Loads(Placement placement)
        {
            var loads = placement
                .Partitions.SelectMany(partition => replicasOf(partition).Select(id => (id, Weight: weight(partition))))
                .GroupBy(load => load.id, load => load.Weight)
                .ToDictionary(group => group.Key, group => group.Sum());
            return [.. brokers.Select(id => (double)loads.GetValueOrDefault(id))];
        }

        var (loadsBefore, loadsAfter) = (Loads(before), Loads(after));
        report.Add(
            $"{label}, ratio of maximum to mean",
            loadsAfter.Max() / loadsAfter.Average(),
            "times",
            $"{loadsAfter.Min():0} to {loadsAfter.Max():0}; before {loadsBefore.Min():0} to {loadsBefore.Max():0}"
        );
    }

    private static IEnumerable<PlacedPartition> GeneratePartitions(
        int topics,
        ImmutableArray<PlacementBroker> brokers,
        Random random
    ) =>
        from topic in Enumerable.Range(0, topics)
        let size = Math.Pow(1000, random.NextDouble())
        from id in Enumerable.Range(0, random.Next(1, 67))
        select new PlacedPartition($"orders-{topic:0000}", id, AssignStriped(brokers, topic + id, 3))
        {
            Bytes = (long)(size * (1 << 20) * (0.5 + random.NextDouble())),
        };

    /// <summary>
    /// Assigns the replicas round-robin. The first replica rotates through the brokers, and therefore through the
    /// racks, and the others go to the next brokers.
    /// </summary>
    private static ImmutableArray<int> AssignStriped(
        ImmutableArray<PlacementBroker> brokers,
        int first,
        int replicas
    ) => [.. Enumerable.Range(first, replicas).Select(number => brokers[number % brokers.Length].Id)];

    /// <summary>Assigns the replicas at random, with a bias toward low broker ids.</summary>
    private static ImmutableArray<int> AssignSkewed(
        ImmutableArray<PlacementBroker> brokers,
        int replicas,
        Random random
    )
    {
        var chosen = new List<int>();
        while (chosen.Count < replicas)
        {
            var id = Math.Min(random.Next(brokers.Length), random.Next(brokers.Length));
            if (!chosen.Contains(id))
                chosen.Add(id);
        }

        return [.. chosen];
    }
}
