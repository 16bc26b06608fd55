using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Supported = System.Collections.Immutable.ImmutableSortedDictionary<
    string,
    GitOpsKafka.Core.Contracts.FeatureLevels
>;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Upgrades;

/// <summary>
/// Upgrades between releases without a catalog. The simulated Kafka 4.4 has metadata level 31, and 4.5 has 32.
/// </summary>
public sealed class UnknownReleaseTests
{
    private readonly SimulatedPlatform _platform = new();

    [Theory]
    [InlineData("3.9.1", "4.0.1", "4.0-IV3")]
    [InlineData("4.0.0", "4.1.1", "4.1-IV1")]
    [InlineData("4.3.1", "4.4.0", "31")]
    [InlineData("4.4.0", "4.5.2", "32")]
    public void Finalized_upgrade_cannot_be_reverted(string from, string to, string metadata) =>
        _platform.Run(async () =>
        {
            await ApplyVersionAsync(from);
            await ApplyVersionAsync(to);
            await FinalizeAsync(to);

            var status = await GetStatusAsync();
            Assert.Equal((to, metadata), (status.Version, status.MetadataVersion));
            Assert.Null(await PlanAsync(to));
            Assert.Equal("MetadataTooNew", (await PlanAsync(from))!.Blocked?.Code);
        });

    [Fact]
    public void Upgrade_can_be_reverted_until_it_is_finalized() =>
        _platform.Run(async () =>
        {
            await ApplyVersionAsync("4.4.0");
            await ApplyVersionAsync("4.5.0");

            await ApplyVersionAsync("4.4.1");

            var status = await GetStatusAsync();
            Assert.Equal(("4.4.1", "31"), (status.Version, status.MetadataVersion));
            Assert.Null(await PlanAsync("4.4.1"));
        });

    [Fact]
    public void Patch_downgrade_is_allowed_and_a_line_that_never_ran_is_not() =>
        _platform.Run(async () =>
        {
            await ApplyVersionAsync("4.5.1");

            Assert.Contains(
                "4.4.0 is not known to read",
                (await PlanAsync("4.4.0"))!.Blocked!.Explanation,
                StringComparison.Ordinal
            );
            await ApplyVersionAsync("4.5.0");
        });

    [Fact]
    public void Default_features_are_raised_to_the_level_of_all_brokers_and_new_ones_stay_off()
    {
        var finalized = KafkaVersions.Newest.Features;
        var supported = ImmutableSortedDictionary<int, Observed<Supported>>
            .Empty.Add(0, Broker(group: 3))
            .Add(1, Broker(group: 2));

        var missing = FinalizeReadiness.FeaturesToRaise(
            KafkaVersions.Find("4.4.0")!,
            31,
            new FeaturesView(finalized, supported)
        );

        Assert.Equal(["group.version=2", "metadata.version=31"], missing.Select(level => $"{level.Key}={level.Value}"));

        Observed<Supported> Broker(int group) =>
            new Observed<Supported>.Known(
                finalized
                    .SetItem("group.version", group)
                    .SetItem("preview.version", 1)
                    .SetItem("kraft.version", 2)
                    .ToImmutableSortedDictionary(level => level.Key, level => new FeatureLevels(0, level.Value))
            );
    }

    private async Task ApplyVersionAsync(string version) =>
        Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(_platform, World.Cluster(version: version)));

    private async Task FinalizeAsync(string version)
    {
        var change = (await PlanAsync(version))!;
        Assert.IsType<ClusterEffect.Finalize>(Assert.Single(change.Effects));
        Assert.IsType<Outcome.Applied>(
            await ShortLivedWorker.ApplyAsync(_platform, World.Cluster(version: version), change)
        );
    }

    private Task<Change?> PlanAsync(string version) =>
        ShortLivedWorker.PlanAsync(_platform, World.Cluster(version: version));

    private async Task<KafkaClusterStatus> GetStatusAsync() =>
        ResourceJson
            .Read<KafkaCluster>((await _platform.Api.GetAsync(World.Cluster().Manifest.Key, default))!.Json)
            .Status!;
}
