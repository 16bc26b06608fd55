using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Worker.Applying;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Upgrades;

/// <summary>No status loop runs in these tests, so the guard cannot rely on the cluster's status.</summary>
public sealed class DowngradeGuardTests
{
    private readonly RollingRestartFixture _fixture = new();

    /// <summary>Version 4.9.0 has no catalog.</summary>
    [Theory]
    [InlineData("4.3.1", "4.3-IV0")]
    [InlineData("4.9.0", "36")]
    public void Downgrade_fails_without_restarts_if_the_older_release_cannot_read_the_metadata(
        string version,
        string metadata
    ) =>
        _fixture.Platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good", version)));
            var before = await _fixture.GetPodUidsAsync();

            var failure = Assert.IsType<Outcome.Failed>(
                await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"))
            );

            Assert.Contains(
                $"the status to report metadata version {metadata}, which Kafka 4.2.1 cannot read",
                failure.Message,
                StringComparison.Ordinal
            );
            Assert.Equal(before, await _fixture.GetPodUidsAsync());
            Assert.Equal(
                version,
                (await _fixture.Platform.Api.GetAsync(RollingRestartFixture.Cluster("good").Manifest.Key, default))!
                    .At("spec", "version")
                    ?.GetString()
            );
        });

    [Fact]
    public void Downgrade_is_allowed_when_all_nodes_are_down() =>
        _fixture.Platform.Run(async () =>
        {
            Assert.IsType<Outcome.Failed>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("broken", "4.3.1")));

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good")));
        });
}
