using System.Collections.Immutable;

namespace GitOpsKafka.Tests.Simulation.Previews;

/// <summary>The predicted and the observed effects of one change. Immutable.</summary>
/// <param name="Change">A description of the requested change.</param>
internal sealed record PreviewComparison(
    int Seed,
    string Change,
    ImmutableSortedSet<string> Predicted,
    ImmutableSortedSet<string> Observed
)
{
    public bool IsEqual => Predicted.SetEquals(Observed);

    /// <summary>Returns the seed and one line for each difference.</summary>
    public override string ToString() => string.Join("\n  ", Differences().Prepend($"seed {Seed}, {Change}"));

    private IEnumerable<string> Differences() =>
        Predicted
            .Except(Observed)
            .Select(effect => $"predicted but not observed: {effect}")
            .Concat(Observed.Except(Predicted).Select(effect => $"observed but not predicted: {effect}"));
}
