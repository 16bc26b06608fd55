using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Upgrades;

public sealed class FinalizeUpgradeStepTests
{
    private static readonly DesiredResource OldCluster = World.Cluster();
    private static readonly DesiredResource UpgradedCluster = World.Cluster(version: "4.3.1");

    [Fact]
    public void Upgrade_is_finalized_in_a_separate_change() =>
        Run(async platform =>
        {
            Assert.Equal(29, await GetMetadataLevelAsync(platform));
            var outcome = Assert.IsType<Outcome.Applied>(await FinalizeAsync(platform, platform.Kafka));

            Assert.Equal(
                "finalize the upgrade: metadata version 4.2-IV1 → 4.3-IV0, which prevents a downgrade; "
                    + "metadata.version=30",
                Assert.Single(outcome.Effects)
            );
            Assert.Equal(
                (30, "4.3-IV0"),
                (await GetMetadataLevelAsync(platform), await GetReportedMetadataVersionAsync(platform))
            );
            Assert.Null(await PlanAsync(platform));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Next_worker_finishes_the_finalization_after_a_crash(bool crashAfterWrite) =>
        Run(async platform =>
        {
            var change = (await PlanAsync(platform))!;
            Action<string> crash = write => throw new SimulatedCrashException(write);
            await Assert.ThrowsAsync<SimulatedCrashException>(() =>
                ApplyAsync(
                    platform,
                    new InterceptingKafka(
                        platform.Kafka,
                        crashAfterWrite ? null : crash,
                        crashAfterWrite ? crash : null
                    ),
                    UpgradedCluster,
                    change
                )
            );

            var outcome = Assert.IsType<Outcome.Applied>(
                await ApplyAsync(platform, platform.Kafka, UpgradedCluster, change)
            );

            Assert.Equal(crashAfterWrite, outcome.IsResumed);
            Assert.Equal(
                (30, "4.3-IV0"),
                (await GetMetadataLevelAsync(platform), await GetReportedMetadataVersionAsync(platform))
            );
        });

    [Fact]
    public void Finalization_fails_for_a_retry_if_a_node_does_not_support_the_level() =>
        Run(async platform =>
        {
            var failed = Assert.IsType<Outcome.Failed>(
                await FinalizeAsync(
                    platform,
                    new InterceptingKafka(platform.Kafka, _ =>
                        throw new ServerApiException(isRejection: false, "node 1002 only supports versions 7-29")
                    )
                )
            );

            Assert.True(failed.IsRetried);
            Assert.Contains("node 1002 only supports versions 7-29", failed.Message, StringComparison.Ordinal);
        });

    /// <summary>The newer change may request an older Kafka version, and it is validated against the status.</summary>
    [Fact]
    public void Superseded_finalization_completes_so_that_the_status_reports_the_raised_level() =>
        Run(async platform =>
        {
            using var superseded = new CancellationTokenSource();
            var kafka = new InterceptingKafka(platform.Kafka, null, write => CancelOnRaise(write, superseded));

            Assert.IsType<Outcome.Applied>(
                await ShortLivedWorker.ApplyAsync(
                    platform,
                    platform.Api,
                    kafka,
                    UpgradedCluster,
                    await PlanAsync(platform),
                    superseded: superseded.Token
                )
            );
            Assert.True(superseded.IsCancellationRequested);
        });

    [Fact]
    public void Soak_time_may_exceed_the_progress_deadline() =>
        Run(async platform =>
        {
            var soaked = World.Cluster(
                version: "4.3.1",
                spec: """ "upgrade":{"soak":"5m"},"rolling":{"deadlinePerNode":"1m"} """
            );
            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, platform.Kafka, soaked, change: null));
            var startedAt = platform.Clock.GetUtcNow();

            Assert.IsType<Outcome.Applied>(
                await ApplyAsync(
                    platform,
                    platform.Kafka,
                    soaked,
                    (await ShortLivedWorker.PlanAsync(platform, soaked))!
                )
            );

            Assert.True(platform.Clock.GetUtcNow() - startedAt > TimeSpan.FromMinutes(2));
            Assert.Equal(30, await GetMetadataLevelAsync(platform));
        });

    private static void CancelOnRaise(string write, CancellationTokenSource superseded)
    {
        if (write == "raise-features")
#pragma warning disable VSTHRD103 // CancelAsync would leave the simulation's thread.
            superseded.Cancel();
#pragma warning restore VSTHRD103
    }

    /// <summary>Runs the test on a simulated platform after the rolling restart of an upgrade.</summary>
    private static void Run(Func<SimulatedPlatform, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, platform.Kafka, OldCluster, change: null));
            var upgrade = Assert.IsType<Outcome.Applied>(
                await ApplyAsync(platform, platform.Kafka, UpgradedCluster, change: null)
            );
            Assert.DoesNotContain(upgrade.Effects, effect => effect.Contains("finalize", StringComparison.Ordinal));
            await test(platform);
        });
    }

    private static async Task<Outcome> FinalizeAsync(SimulatedPlatform platform, IKafkaAdminProvider kafka) =>
        await ApplyAsync(platform, kafka, UpgradedCluster, (await PlanAsync(platform))!);

    private static Task<Outcome> ApplyAsync(
        SimulatedPlatform platform,
        IKafkaAdminProvider kafka,
        DesiredResource desired,
        Change? change
    ) => ShortLivedWorker.ApplyAsync(platform, platform.Api, kafka, desired, change);

    private static Task<Change?> PlanAsync(SimulatedPlatform platform) =>
        ShortLivedWorker.PlanAsync(platform, UpgradedCluster);

    private static async Task<int> GetMetadataLevelAsync(SimulatedPlatform platform) =>
        (await platform.Orders.DescribeFeaturesAsync(default)).Finalized["metadata.version"];

    private static async Task<string?> GetReportedMetadataVersionAsync(SimulatedPlatform platform) =>
        (await platform.Api.GetAsync(UpgradedCluster.Manifest.Key, default))!
            .At("status", "metadataVersion")
            ?.GetString();
}
