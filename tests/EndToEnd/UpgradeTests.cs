using System.Diagnostics;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests a commit that changes the Kafka version of a cluster that is in use.</summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class UpgradeTests(RealPlatform platform, ITestOutputHelper output)
{
    /// <summary>
    /// The maximum duration of a rolling restart, relative to the time that its pods need to stop, start and catch up
    /// one after another.
    /// </summary>
    private const double MaxOverheadRatio = 1.2;

    [SkippableTheory]
    [InlineData("4.2.1", "4.3.1", "4.3-IV0", true)]
    [InlineData("3.9.2", "4.2.1", "4.2-IV1", false)]
    public async Task Upgrade_under_load_loses_no_records(
        string from,
        string to,
        string metadataVersion,
        bool compareWithKubernetes
    )
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform);
        await express.StartAsync(from, to);
        var podNames = await express.Pods.ListReadyAsync();
        var downtime = new DowntimeMonitor(express.Pods, podNames, express.Bootstrap);
        var commit = await express.PreviewAsync(to);
        var audited = await AuditedRun.BeginAsync(platform, express);

        var started = Stopwatch.GetTimestamp();
        await downtime.WatchAsync(async () =>
        {
            await commit.PushAsync();
            await express.WaitForVersionAsync(to, podNames.Count);
        });
        await express.WaitForMetadataVersionAsync(metadataVersion);
        var finalized = Stopwatch.GetElapsedTime(started);
        await platform.WaitForConditionAsync(
            ExpressCluster.Resource,
            "True",
            TimeSpan.FromMinutes(3),
            ExpressCluster.Namespace
        );
        var report = await express.Load.StopAsync();

        var ratio = downtime.Duration / (downtime.UnavailableTime + downtime.CatchUpTime);
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{from} → {to}: {podNames.Count} pods restarted in {downtime.Duration.TotalSeconds:0.0} s; "
                    + $"in total, they were unavailable for {downtime.UnavailableTime.TotalSeconds:0.0} s and "
                    + $"caught up for {downtime.CatchUpTime.TotalSeconds:0.0} s: ratio {ratio:0.00}; "
                    + $"finalized after {finalized.TotalSeconds:0.0} s"
            )
        );
        output.WriteLine($"{report}");
        report.AssertIntactWithoutErrors();
        Assert.Equal(1, downtime.MaxUnavailable);
        output.WriteLine(string.Join('\n', await audited.AssertAuditLogMatchesAsync()));
        await commit.AssertPreviewWasAccurateAsync(output);
        Assert.InRange(ratio, 0, MaxOverheadRatio);
        if (compareWithKubernetes)
            output.WriteLine(await new StatefulSetRollingUpdate(platform, express).CompareAsync(downtime, report));
    }
}
