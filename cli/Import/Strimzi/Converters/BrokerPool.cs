using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>The name and the IDs that a KafkaNodePool gets in <c>spec.brokerPools</c>. They satisfy KC-167.</summary>
internal sealed partial record BrokerPool(StrimziResource Source, string Name, int FirstId)
{
    /// <summary>The maximum length of <c>spec.brokerPools</c>.</summary>
    public const int MaxCount = 16;

    private const int MaxNameLength = 32;
    private const int MaxStatefulSetNameLength = 52;
    private const int MaxReplicas = 1000;
    private const int MaxFirstId = 99_999;
    private const int MinFirstId = 10;
    private const int IdStep = 100;

    private static readonly IdRange ControllerIds = new(1000, 1000);

    public IEnumerable<int> Ids => Enumerable.Range(FirstId, ReplicasOf(Source));

    /// <summary>The IDs in Strimzi's cluster, in ascending order. Empty if the input has no status.</summary>
    public IEnumerable<int> StrimziIds => StatusIdsOf(Source);

    public static int ReplicasOf(StrimziResource pool) =>
        Math.Clamp(pool.Spec["replicas"].Integer ?? 0, 0, MaxReplicas);

    /// <param name="clusterName">The name of the new KafkaCluster.</param>
    /// <param name="defaultReplicas">The number of brokers in <c>spec.brokers</c>, whose IDs start at 0.</param>
    public static List<BrokerPool> Assign(List<StrimziResource> pools, string clusterName, int defaultReplicas)
    {
        var names = AssignNames(pools, clusterName);
        var firstIds = AssignFirstIds(pools, defaultReplicas);
        return pools.ConvertAll(pool => new BrokerPool(pool, names[pool], firstIds[pool]));
    }

    /// <summary>Keeps each valid name, and derives a unique name from any other.</summary>
    private static Dictionary<StrimziResource, string> AssignNames(List<StrimziResource> pools, string clusterName)
    {
        // The longest cluster name that GEN-01 allows leaves three characters.
        var maxLength = Math.Clamp(MaxStatefulSetNameLength - $"{clusterName}-brokers-".Length, 3, MaxNameLength);
        var names = new Dictionary<StrimziResource, string>();
        foreach (var pool in pools.OrderBy(pool => NameOf(pool, "", maxLength) != pool.Name))
        {
            var name = NameOf(pool, "", maxLength);
            for (var number = 2; names.ContainsValue(name); number++)
                name = NameOf(pool, number.ToString(CultureInfo.InvariantCulture), maxLength);
            names[pool] = name;
        }

        return names;
    }

    private static string NameOf(StrimziResource pool, string suffix, int maxLength)
    {
        var name = (char.IsAsciiDigit(pool.Name[0]) ? "pool-" : "") + pool.Name.Replace('.', '-');
        return name[..Math.Min(name.Length, maxLength - suffix.Length)].TrimEnd('-') + suffix;
    }

    /// <summary>
    /// Keeps Strimzi's first ID of each pool that can double in size from there, and starts the other pools at
    /// multiples of 100. Strimzi numbers its pools without gaps by default, but a pool can grow only up to the next
    /// <c>firstId</c>, which is immutable.
    /// </summary>
    private static Dictionary<StrimziResource, int> AssignFirstIds(List<StrimziResource> pools, int defaultReplicas)
    {
        List<IdRange> reserved = [new(0, Math.Max(MinFirstId, 2 * defaultReplicas)), ControllerIds];
        var firstIds = new Dictionary<StrimziResource, int>();
        foreach (var pool in pools)
        {
            if (StrimziFirstIdOf(pool) is >= 0 and <= MaxFirstId and { } id)
                TryAssign(pool, id);
        }

        foreach (var pool in pools.FindAll(pool => !firstIds.ContainsKey(pool)))
        {
            var id = IdStep;
            while (!TryAssign(pool, id))
                id += IdStep;
        }

        return firstIds;

        bool TryAssign(StrimziResource pool, int firstId)
        {
            var range = new IdRange(firstId, Math.Max(1, 2 * ReplicasOf(pool)));
            if (reserved.Exists(range.Overlaps))
                return false;
            reserved.Add(range);
            firstIds[pool] = firstId;
            return true;
        }
    }

    /// <summary>
    /// Returns the lowest ID in the status. Strimzi applies the annotation only to new nodes, so the annotation counts
    /// only for a pool without nodes. Source: https://strimzi.io/blog/2023/08/23/kafka-node-pools-node-id-management/.
    /// </summary>
    private static int? StrimziFirstIdOf(StrimziResource pool)
    {
        if (StatusIdsOf(pool) is [var lowest, ..])
            return lowest;
        var match = FirstListedId().Match(pool.Metadata["annotations"]["strimzi.io/next-node-ids"].Text ?? "");
        return int.TryParse(match.Groups["id"].Value, CultureInfo.InvariantCulture, out var id) ? id : null;
    }

    private static List<int> StatusIdsOf(StrimziResource pool) =>
        [.. pool.Status["nodeIds"].Items().Select(id => id.Integer).OfType<int>().Order()];

    /// <summary>Matches the start of a list such as <c>[100-199, 300]</c>.</summary>
    [GeneratedRegex(@"^\s*\[\s*(?<id>[0-9]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex FirstListedId();

    private sealed record IdRange(int First, int Count)
    {
        public bool Overlaps(IdRange other) => First < other.First + other.Count && other.First < First + Count;
    }
}
