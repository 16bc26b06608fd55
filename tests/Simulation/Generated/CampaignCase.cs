using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>One case of a campaign. Cases run concurrently, so they must share no mutable state. Immutable.</summary>
/// <param name="Name">The name by which <c>GITOPSKAFKA_CASE</c> selects the case.</param>
/// <param name="Run">Runs the case. An exception counts as a failure.</param>
internal sealed record CampaignCase(string Name, Func<IEnumerable<Failure>> Run)
{
    /// <summary>Whether the case belongs to the short sample of the default run.</summary>
    public bool IsSample { get; init; }

    /// <summary>The seed that replays the case; null if its name does.</summary>
    public int? Seed { get; init; }
}
