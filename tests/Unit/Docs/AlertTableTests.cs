using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Docs;

public sealed partial class AlertTableTests
{
    [Fact]
    public void Monitoring_guide_lists_every_alert()
    {
        var defined = FindNames(AlertDefinition(), "manifests/monitoring/rules.yaml");
        var listed = FindNames(AlertRow(), "docs/guides/monitoring.md");

        Assert.NotEmpty(defined);
        Assert.Equal(defined, listed);
    }

    private static List<string> FindNames(Regex pattern, string path) =>
        [
            .. pattern
                .Matches(File.ReadAllText(Path.Combine(Checkout.Root, path)))
                .Select(match => match.Groups["name"].Value)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    [GeneratedRegex(@"- alert: (?<name>\w+)")]
    private static partial Regex AlertDefinition();

    [GeneratedRegex(@"\| `(?<name>\w+)` \| (?:critical|warning) \|")]
    private static partial Regex AlertRow();
}
