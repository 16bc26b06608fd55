namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>
/// Computes how many replicas each broker should hold: the same number as the others, as far as the racks allow. If
/// every partition needs a replica in each rack, a rack with one broker holds as many replicas as a rack with five.
/// </summary>
internal static class ReplicaShares
{
    /// <summary>Returns the share of each broker, which is 0 for a broker that may hold no replicas.</summary>
    public static double[] Compute(PlacementIndex index)
    {
        var racks = index
            .EligibleBrokers.GroupBy(broker => index.Rack[broker])
            .Select(rack => new RackShare([.. rack]))
            .ToList();
        var total = 0;
        foreach (var replicas in index.OriginalReplicas)
        {
            var count = replicas.Count(index.CountsTowardShares);
            total += count;
            foreach (var rack in racks)
                rack.AddPartition(count, racks.Count);
        }

        Distribute(racks, total);
        var shares = new double[index.BrokerIds.Length];
        foreach (var (rack, broker) in racks.SelectMany(rack => rack.Brokers.Select(broker => (rack, broker))))
            shares[broker] = rack.Share / rack.Brokers.Length;
        return shares;
    }

    /// <summary>
    /// Distributes the replicas over the racks. Racks that would fall below their minimum or exceed their maximum are
    /// settled first. The other racks divide the rest in proportion to their brokers.
    /// </summary>
    private static void Distribute(List<RackShare> racks, double remaining)
    {
        var unsettled = racks.ToList();
        while (unsettled.Count > 0)
        {
            var perBroker = remaining / unsettled.Sum(rack => rack.Brokers.Length);
            foreach (var rack in unsettled)
                rack.Share = Math.Clamp(perBroker * rack.Brokers.Length, rack.Min, rack.Max);
            var excess = unsettled.Sum(rack => rack.Share) - remaining;
            if (Math.Abs(excess) < 1e-6)
                return;
            var settled = unsettled
                .Where(rack =>
                    excess > 0
                        ? rack.Share > perBroker * rack.Brokers.Length
                        : rack.Share < perBroker * rack.Brokers.Length
                )
                .ToList();
            remaining -= settled.Sum(rack => rack.Share);
            unsettled.RemoveAll(settled.Contains);
        }
    }

    private sealed class RackShare(int[] brokers)
    {
        public int[] Brokers => brokers;

        public int Min { get; private set; }

        public int Max { get; private set; }

        public double Share { get; set; }

        public void AddPartition(int replicas, int racks)
        {
            Min += replicas >= racks ? 1 : 0;
            Max += Math.Min(brokers.Length, Math.Max(Math.Min(1, replicas), replicas - racks + 1));
        }
    }
}
