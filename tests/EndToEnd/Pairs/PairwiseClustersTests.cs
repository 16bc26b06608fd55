namespace GitOpsKafka.Tests.EndToEnd.Pairs;

public sealed class PairwiseClustersTests
{
    private static IEnumerable<Feature> Samples => PairwiseClusters.Sample(new Random(2)).Take(20_000);

    [Fact]
    public void Every_pair_of_any_valid_cluster_is_covered()
    {
        var uncovered = FeaturePair.All.Where(pair => !PairwiseClusters.All.Any(pair.IsIn));

        Assert.DoesNotContain(uncovered, pair => Samples.Where(pair.IsIn).Any(PairwiseClusters.IsValid));
    }

    [Fact]
    public async Task Every_generated_cluster_is_valid() => (await ValidateAsync(PairwiseClusters.All)).EnsureSuccess();

    [Fact]
    public async Task Every_omitted_combination_is_rejected_by_its_rule()
    {
        var rejected = PairwiseClusters.Rejected;

        // Connect would add an authenticated listener.
        var run = await ValidateAsync(
            rejected.Select(entry => Samples.First(new FeaturePair(entry.Present, entry.Absent | Feature.Connect).IsIn))
        );

        Assert.Equal(1, run.ExitCode);
        Assert.All(rejected, (entry, index) =>
            Assert.Matches($"pairs-{index}.yaml.*error.*{entry.Rule}", run.Output + run.Error)
        );
    }

    private static async Task<ToolRun> ValidateAsync(IEnumerable<Feature> clusters)
    {
        using var folder = new TempFolder("manifests");
        foreach (var (index, features) in clusters.Index())
        {
            var manifests = new PairManifests(features, $"pairs-{index}", "https://login.example.com");
            await File.WriteAllTextAsync(folder.File($"pairs-{index}.yaml"), manifests.ToYaml());
        }

        return await ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), "validate", folder.Path], default);
    }
}
