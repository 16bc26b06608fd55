using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

/// <summary>
/// Generates clusters to balance: even ones, as Kafka places the replicas of new topics, and uneven ones, as years of
/// manual changes leave them.
/// </summary>
internal static class Placements
{
    public const long Gi = 1L << 30;

    /// <summary>
    /// Returns brokers with ids from 0. They are assigned to the racks <c>a</c>, <c>b</c> and so on in turn, or have no
    /// rack.
    /// </summary>
    public static ImmutableArray<PlacementBroker> Brokers(int count, int racks = 0) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(id => new PlacementBroker(id, racks == 0 ? null : $"{(char)('a' + (id % racks))}")),
        ];

    /// <summary>
    /// Returns a topic whose first replicas are assigned round robin. The other replicas are on the brokers that
    /// follow.
    /// </summary>
    public static IEnumerable<PlacedPartition> Topic(
        string name,
        int partitions,
        int replicas,
        ImmutableArray<PlacementBroker> brokers,
        int shift = 0,
        long? bytes = null
    ) =>
        from id in Enumerable.Range(0, partitions)
        select new PlacedPartition(
            name,
            id,
            [.. Enumerable.Range(0, replicas).Select(position => brokers[(id + shift + position) % brokers.Length].Id)]
        )
        {
            Bytes = bytes,
        };

    public static Placement Even(
        ImmutableArray<PlacementBroker> brokers,
        int topics,
        int partitions,
        int replicas,
        long? bytes = Gi
    ) =>
        new(
            brokers,
            [
                .. Enumerable
                    .Range(0, topics)
                    .SelectMany(number => Topic($"orders-{number}", partitions, replicas, brokers, number, bytes)),
            ]
        );

    /// <summary>
    /// Returns a cluster that is uneven in every respect. Brokers have random weights, half of the clusters ignore
    /// racks, and partition sizes differ by a factor of up to 1000.
    /// </summary>
    public static Placement Uneven(Random random)
    {
        var racks = random.Next(4) is var draw && draw == 0 ? 0 : draw + 1;
        var brokers = Brokers(random.Next(Math.Max(3, racks), 13), racks);
        var weights = brokers.ToDictionary(broker => broker.Id, _ => Math.Pow(random.NextDouble(), 2) + 0.05);
        var isRackAware = random.Next(2) == 0;
        var partitions = ImmutableArray.CreateBuilder<PlacedPartition>();
        foreach (var topic in Enumerable.Range(0, random.Next(1, 15)))
        {
            var replicas = random.Next(1, Math.Min(6, brokers.Length));
            var size = Math.Pow(10, random.NextDouble() * 3) * 1e6;
            foreach (var id in Enumerable.Range(0, random.Next(1, 60)))
            {
                partitions.Add(
                    new PlacedPartition(
                        $"topic-{topic}",
                        id,
                        PickReplicas(random, brokers, weights, replicas, isRackAware)
                    )
                    {
                        Bytes = random.Next(10) == 0 ? null : (long)(size * (0.5 + random.NextDouble())),
                        BytesPerSecond = random.Next(10) == 0 ? null : (long)(size * random.NextDouble() / 100),
                    }
                );
            }
        }

        return new Placement(brokers, partitions.ToImmutable());
    }

    public static Placement Shuffled(this Placement placement, Random random)
    {
        var (brokers, partitions) = (placement.Brokers.ToArray(), placement.Partitions.ToArray());
        random.Shuffle(brokers);
        random.Shuffle(partitions);
        return new Placement([.. brokers], [.. partitions]);
    }

    public static int RackCount(this Placement placement, PlacedPartition partition) =>
        partition.Replicas.Select(id => placement.Brokers.Single(broker => broker.Id == id).Rack).Distinct().Count();

    public static ImmutableSortedDictionary<int, int> ReplicaCounts(this Placement placement) =>
        Count(placement, partition => partition.Replicas);

    public static ImmutableSortedDictionary<int, int> LeaderCounts(this Placement placement) =>
        Count(placement, partition => [partition.Replicas[0]]);

    public static ImmutableSortedDictionary<int, long> BytesPerBroker(this Placement placement) =>
        placement.Brokers.ToImmutableSortedDictionary(
            broker => broker.Id,
            broker =>
                placement
                    .Partitions.Where(partition => partition.Replicas.Contains(broker.Id))
                    .Sum(partition => partition.Bytes ?? 0)
        );

    public static int Spread(this ImmutableSortedDictionary<int, int> counts) =>
        counts.Values.Max() - counts.Values.Min();

    private static ImmutableSortedDictionary<int, int> Count(
        Placement placement,
        Func<PlacedPartition, ImmutableArray<int>> brokers
    )
    {
        var counts = placement.Partitions.SelectMany(partition => brokers(partition)).CountBy(id => id).ToDictionary();
        return placement.Brokers.ToImmutableSortedDictionary(
            broker => broker.Id,
            broker => counts.GetValueOrDefault(broker.Id)
        );
    }

    private static ImmutableArray<int> PickReplicas(
        Random random,
        ImmutableArray<PlacementBroker> brokers,
        Dictionary<int, double> weights,
        int replicas,
        bool isRackAware
    )
    {
        var order = brokers.OrderByDescending(broker => Math.Pow(random.NextDouble(), 1 / weights[broker.Id])).ToList();
        var onePerRack = isRackAware ? order.DistinctBy(broker => broker.Rack).ToList() : [];
        return [.. onePerRack.Concat(order.Except(onePerRack)).Take(replicas).Select(broker => broker.Id)];
    }
}
