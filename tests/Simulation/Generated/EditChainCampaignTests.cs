using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Runs chains of field edits of every kind, and checks each commit with the oracles.</summary>
public sealed class EditChainCampaignTests(ITestOutputHelper output)
{
    private const string Sample = "KafkaTopic/single-node/3";

    public static TheoryData<string> Parts => CampaignRunner.Parts(2);

    [Theory, MemberData(nameof(Parts))]
    public void Edits_that_build_on_each_other_satisfy_the_oracles(string part) =>
        new CampaignRunner(nameof(EditChainCampaignTests), output).Run(
            part,
            ChainGenerator
                .ForEachSubject()
                .Select(chain => new CampaignCase(chain.Name, () => Run(chain)) { IsSample = chain.Name == Sample })
        );

    private static ImmutableArray<Failure> Run(ChainRecipe chain)
    {
        var history = chain.Build();
        Assert.True(history.Steps.Length > 1, $"No edit of {chain.Name} is valid.");
        return SimulatedHistories.Run(history).Failures;
    }
}
