namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests <c>docs/quick-start.md</c> on a cluster that has no Kafka.</summary>
[Collection(EmptyClusterCollection.Name)]
public sealed class QuickStartTests(ITestOutputHelper output)
{
    /// <summary>Under soak, a second scenario shares this installation, because it needs a real webhook.</summary>
    [SkippableFact]
    public Task Commands_print_what_the_page_shows() => EmptyCluster.RunAsync(output, async cluster =>
        {
            var differences = await new QuickStart(cluster).RunAsync();

            Assert.True(differences.Count == 0, string.Join('\n', differences));
            cluster.LogStep("quick start completed");
            if (Campaign.IsSoak)
                await new ClusterReturn(cluster).RunAsync();
        });
}
