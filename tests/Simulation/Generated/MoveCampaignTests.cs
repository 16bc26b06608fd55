using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>
/// Runs each move of the chains alone, on each platform and kind. A random chain reaches some of these combinations
/// only rarely.
/// </summary>
public sealed class MoveCampaignTests(ITestOutputHelper output)
{
    [Fact]
    public void Each_move_satisfies_every_oracle() =>
        new CampaignRunner(nameof(MoveCampaignTests), output).Run(
            "1/1",
            ChainGenerator
                .ForEachMove()
                .Select(history => new CampaignCase(history.Name, () => SimulatedHistories.Run(history).Failures)
                {
                    IsSample = history.Name.StartsWith("move-duplicate-external-KafkaTopic", StringComparison.Ordinal),
                })
        );
}
