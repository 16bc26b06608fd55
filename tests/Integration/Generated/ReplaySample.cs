using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// Selects the generated histories that are replayed. A history takes part up to its first step that
/// <see cref="RequiredServers"/> excludes.
/// </summary>
internal static class ReplaySample
{
    private const int MinSteps = 3;
    private const int MaxSteps = 7;
    private const int Chains = 100;

    /// <summary>Their number is odd, so that each meets both versions of Kubernetes.</summary>
    private static readonly Lazy<List<GeneratedHistory>>[] Pools =
    [
        CreatePool(() => FieldHistories.Of("KafkaTopic", "KafkaUser")),
        CreatePool(() =>
            Enumerable.Range(1, Chains).Select(seed => ChainGenerator.Generate(seed, ChainScope.ExternalServers))
        ),
        CreatePool(() => FieldHistories.Of("KafkaCluster")),
        CreatePool(ChainGenerator.ForEachMove),
        CreatePool(() =>
            FieldHistories.Of(
                "ExternalKafkaCluster",
                "ExternalKafkaConnect",
                "ExternalSchemaRegistry",
                "KafkaConnector",
                "Schema"
            )
        ),
    ];

    public static IEnumerable<GeneratedHistory> All => Pools.SelectMany(pool => pool.Value);

    /// <summary>Takes histories from the pools in turn, and repeats none before its pool is used up.</summary>
    public static GeneratedHistory Pick(int seed)
    {
        var pool = Pools[seed % Pools.Length].Value;
        return pool[seed / Pools.Length % pool.Count];
    }

    private static Lazy<List<GeneratedHistory>> CreatePool(Func<IEnumerable<GeneratedHistory>> generate) =>
        new(() =>
        {
            var histories = generate().Select(Shorten).OfType<GeneratedHistory>().ToArray();
            new Random(1).Shuffle(histories);
            return [.. histories];
        });

    /// <returns>The longest start of the history that can be replayed; null if too little is left.</returns>
    private static GeneratedHistory? Shorten(GeneratedHistory history)
    {
        for (
            var steps = Math.Min(MaxSteps, history.Steps.Length);
            steps >= Math.Min(MinSteps, history.Steps.Length);
            steps--
        )
        {
            var start = history with { Steps = history.Steps[..steps] };
            if (RequiredServers.Of(start).Obstacles.Count == 0)
                return start;
        }

        return null;
    }
}
