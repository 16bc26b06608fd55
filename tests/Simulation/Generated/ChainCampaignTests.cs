using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>
/// Runs seeded chains of commits and incidents on the simulator, and checks each step with all oracles.
/// </summary>
public sealed class ChainCampaignTests(ITestOutputHelper output)
{
    private const int FullCount = 2000;

    /// <summary>The number of chains from which on a run must reach every rare state.</summary>
    private const int CountForRareStates = 200;

    /// <summary>Minimizing runs a chain about ten more times, so a run does it only for its first causes.</summary>
    private const int MaxMinimizedCauses = 3;

    /// <summary>
    /// A short chain on a replicated cluster, and one that reaches many rare states on external servers.
    /// </summary>
    private static readonly int[] Sample = [24, 29];

    private readonly ConcurrentBag<string[]> _reached = [];
    private readonly HashSet<string> _minimizedCauses = [];

    public static TheoryData<string> Parts => CampaignRunner.Parts(10);

    [Theory]
    [MemberData(nameof(Parts))]
    public void Chains_satisfy_every_oracle(string part)
    {
        new CampaignRunner(nameof(ChainCampaignTests), output).RunSeeds(part, Sample, FullCount, Run);

        var counts = RareStates
            .All.Select(state => (state.Name, Count: _reached.Count(names => names.Contains(state.Name))))
            .ToList();
        foreach (var (name, count) in counts)
            output.WriteLine($"{count, 5} of {_reached.Count} chains reached {name}");
        if (_reached.Count >= CountForRareStates)
            Assert.Empty(counts.Where(state => state.Count == 0).Select(state => state.Name));
    }

    private static string Describe(GeneratedHistory history) =>
        string.Concat(history.Steps.Select((step, index) => $"\n    {index}. {step.Description}"));

    private IEnumerable<Failure> Run(int seed)
    {
        var recipe = ChainGenerator.Compose(seed);
        var result = SimulatedHistories.Run(recipe.Build(), seed);
        _reached.Add([.. RareStates.ReachedIn(result.Steps)]);
        if (result.Failures is not [var first, ..] || !ShouldMinimize(first.Cause))
            return result.Failures;

        var shortest = ChainMinimizer.Minimize(recipe, candidate => FindAgain(candidate) is not null);
        var detail = $"{FindAgain(shortest)?.Detail}\n  in this shortened chain:{Describe(shortest.Build())}";
        return result.Failures.SetItem(0, first with { Detail = detail });

        Failure? FindAgain(ChainRecipe candidate) =>
            SimulatedHistories
                .Run(candidate.Build(), seed)
                .Failures.FirstOrDefault(found => found.Cause == first.Cause);
    }

    private bool ShouldMinimize(string cause)
    {
        lock (_minimizedCauses)
            return _minimizedCauses.Count < MaxMinimizedCauses && _minimizedCauses.Add(cause);
    }
}
