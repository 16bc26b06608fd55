namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class PolicyGateTests
{
    /// <summary>
    /// The event that requests a change contains the manifest, and Kafka accepts at most one million bytes.
    /// </summary>
    [Theory]
    [InlineData('a', 600_000)]
    [InlineData('界', 250_000)]
    public void Manifest_that_is_too_large_for_an_event_is_blocked_with_a_remedy(char character, int count)
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Cluster(config: $$"""{"metric.reporters":"{{new string(character, count)}}"}"""))
                .Plan()
                .Changes
        );

        Assert.Equal("ManifestTooLarge", change.Blocked?.Code);
        Assert.Contains(
            "move scripts and files into images or ConfigMaps, or split a schema with references",
            change.Blocked!.Explanation,
            StringComparison.Ordinal
        );
    }
}
