using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Sets, changes and removes every field of every kind, and checks each commit with the oracles.</summary>
public sealed partial class FieldCampaignTests(ITestOutputHelper output)
{
    /// <summary>The default run takes the first history of each of these kinds and baselines.</summary>
    private static readonly string[] SamplePrefixes = ["KafkaTopic/single-node/", "KafkaUser/external-manage/"];

    public static TheoryData<string> Parts => CampaignRunner.Parts(8);

    [Theory, MemberData(nameof(Parts))]
    public void Every_edit_of_a_field_satisfies_the_oracles(string part)
    {
        var histories = Generate();
        var sample = SamplePrefixes
            .Select(prefix =>
                histories.FirstOrDefault(history => history.Name.StartsWith(prefix, StringComparison.Ordinal))
            )
            .ToList();

        new CampaignRunner(nameof(FieldCampaignTests), output).Run(
            part,
            histories.Select(history => new CampaignCase(history.Name, () => SimulatedHistories.Run(history).Failures)
            {
                IsSample = sample.Contains(history),
            })
        );
    }

    /// <summary>
    /// Generating the histories of all kinds takes several seconds, which a sample or a replay avoids.
    /// </summary>
    private static IReadOnlyList<GeneratedHistory> Generate()
    {
        if (CampaignSettings.Names is { } names)
            return LeadingKinds().Match($"{names}") is { Success: true } kinds
                ? FieldHistories.Of([.. kinds.Groups[1].Value.Split('|')])
                : FieldHistories.All();
        return CampaignSettings.IsSoak || CampaignSettings.Count is not null
            ? FieldHistories.All()
            : FieldHistories.Of([.. SamplePrefixes.Select(prefix => prefix.Split('/')[0])]);
    }

    /// <summary>Matches a selection that starts with <c>^KafkaTopic/</c> or <c>^(KafkaTopic|Schema)/</c>.</summary>
    [GeneratedRegex(@"^\^\(?([\w|]+)\)?/")]
    private static partial Regex LeadingKinds();
}
