using GitOpsKafka.Tests.EndToEnd.Fixtures;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests <c>docs/quick-start.md</c> on a cluster that has no Kafka.</summary>
[Collection(EmptyClusterCollection.Name)]
public sealed class QuickStartTests(ITestOutputHelper output)
{
    [SkippableFact]
    public Task Commands_of_the_quick_start_print_what_the_page_shows() =>
        EmptyCluster.RunAsync(output, async cluster =>
        {
            var differences = await new QuickStart(cluster).RunAsync();

            Assert.True(differences.Count == 0, string.Join('\n', differences));
        });
}
