namespace GitOpsKafka.Core.Balancing.Goals;

/// <summary>Computes how many bytes each broker should hold.</summary>
internal static class ByteShares
{
    /// <summary>
    /// Divides the bytes like the replicas. What exceeds the limit of a broker goes to the others. If all are at their
    /// limits, they exceed them by the same factor.
    /// </summary>
    /// <param name="limits">The <see cref="PlacementBroker.MaxShare"/> of each broker.</param>
    public static double[] Compute(double totalBytes, double[] replicaShares, long?[] limits)
    {
        var shares = new double[replicaShares.Length];
        var open = Enumerable.Range(0, shares.Length).Where(broker => replicaShares[broker] > 0).ToList();
        for (var remaining = totalBytes; open.Count > 0; )
        {
            var replicas = open.Sum(broker => replicaShares[broker]);
            open.ForEach(broker => shares[broker] = remaining * replicaShares[broker] / replicas);
            var limited = open.FindAll(broker => shares[broker] > limits[broker]);
            if (limited.Count == 0)
                return shares;
            limited.ForEach(broker => shares[broker] = limits[broker]!.Value);
            remaining -= limited.Sum(broker => shares[broker]);
            open.RemoveAll(limited.Contains);
        }
        var sum = shares.Sum();
        return Array.ConvertAll(shares, share => share > 0 ? share * totalBytes / sum : 0);
    }
}
