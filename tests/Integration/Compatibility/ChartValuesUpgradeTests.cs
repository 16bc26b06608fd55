using GitOpsKafka.Tests.Integration.Charts;

namespace GitOpsKafka.Tests.Integration.Compatibility;

public sealed class ChartValuesUpgradeTests
{
    /// <summary>Many users keep an edited copy of the whole <c>values.yaml</c>.</summary>
    [SkippableFact]
    public async Task Chart_accepts_the_values_of_every_recorded_release()
    {
        using var chart = new HelmChart();
        var releases = Path.Combine(Checkout.Root, "tests", "Unit", "Compatibility", "Releases");
        var files = Directory.GetFiles(releases, "values.yaml", SearchOption.AllDirectories);

        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            var objects = await chart.RenderAsync(await File.ReadAllTextAsync(file));
            Assert.Equal(
                ["gitopskafka-reconciler", "gitopskafka-worker"],
                objects.OfKind("StatefulSet").Select(RenderedObjects.NameOf).Order(StringComparer.Ordinal)
            );
        }
    }
}
