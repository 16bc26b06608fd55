namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests <c>gitopskafka demo --cluster</c> as a first-time user runs it.</summary>
[Collection(RealPlatformCollection.Name)]
public sealed class DemoTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Namespace = "demo";

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Demo_runs_on_a_real_cluster_and_cleans_up()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason("4.2.1") is not null,
            TestDependencies.Current.KafkaVersionSkipReason("4.2.1")
        );
        await platform.Cluster.LoadKafkaImageAsync(TestDependencies.Current.Kafka("4.2.1"), None);
        var volumes = await ListVolumesAsync();

        await platform.RunWithoutProductAsync(async () =>
        {
            var commandLine = platform.Cluster.WithClusterDns([
                "dotnet",
                Checkout.GetProgramPath("cli"),
                "demo",
                "--cluster",
                "--kubeconfig",
                platform.Cluster.KubeconfigPath,
                "--namespace",
                Namespace,
            ]);
            var run = await ToolRun.RunAsync(commandLine[0], commandLine.Skip(1), None);
            output.WriteLine(run.Output);
            run.EnsureSuccess();
        });

        Assert.Equal(
            "",
            await platform.Cluster.Kubectl.GetAsync(None, "get", "namespace", Namespace, "--ignore-not-found")
        );
        await Eventually.TrueAsync(async () => await ListVolumesAsync() == volumes, "the demo's volumes to be deleted");
    }

    private Task<string> ListVolumesAsync() =>
        platform.Cluster.Kubectl.GetAsync(None, "get", "persistentvolumes", "--output", "name");
}
