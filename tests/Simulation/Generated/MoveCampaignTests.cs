using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>
/// Runs each move of the chains alone, on each platform and kind. A random chain reaches some of these combinations
/// only rarely.
/// </summary>
public sealed class MoveCampaignTests(ITestOutputHelper output)
{
    private const string SampleMove = "duplicate";
    private const string Sample = $"move-{SampleMove}-external-KafkaTopic";

    /// <summary>Generating the histories of all moves takes longer than running the sample.</summary>
    private static IEnumerable<Move> Moves =>
        CampaignSettings.IsSoak || CampaignSettings.Names is not null || CampaignSettings.Count is not null
            ? Move.All
            : Move.All.Where(move => move.Name == SampleMove);

    [Fact]
    public void Each_move_satisfies_every_oracle() =>
        new CampaignRunner(nameof(MoveCampaignTests), output).Run(
            "1/1",
            ChainGenerator
                .ForMoves(Moves)
                .Select(history => new CampaignCase(history.Name, () => SimulatedHistories.Run(history).Failures)
                {
                    IsSample = history.Name.StartsWith(Sample, StringComparison.Ordinal),
                })
        );
}
