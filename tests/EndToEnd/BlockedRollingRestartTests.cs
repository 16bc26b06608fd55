namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests rolling restarts that cannot continue. They must pause before they cause an outage, report the reason, and
/// finish after the cause is fixed.
/// </summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class BlockedRollingRestartTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Version = "4.3.1";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);

    /// <summary>
    /// The cases are a missing image, a class that is not in the image, and a missing Secret. The rules only warn about
    /// the class, and only Kubernetes events report the Secret.
    /// </summary>
    [SkippableTheory]
    [InlineData("config: {", "image: 127.0.0.1:1/kafka:4.3.1\n  config: {", "ImagePull")]
    [InlineData("config: {", "config: {create.topic.policy.class.name: com.example.Missing, ", "CrashLoopBackOff")]
    [InlineData(
        "  listeners:\n",
        "    template: {extraVolumes: [{name: keys, secret: {secretName: lost}}], extraVolumeMounts: [{name: "
            + "keys, mountPath: /keys}]}\n  listeners:\n",
        "to be ready"
    )]
    public Task Pod_that_fails_to_start_blocks_the_rolling_restart_until_a_revert(
        string oldText,
        string newText,
        string cause
    ) =>
        RunOnExpressAsync(async express =>
        {
            var before = await express.Pods.GetUidsAsync();
            var audited = await AuditedRun.BeginAsync(platform, express);

            await express.PushModifiedAsync(Version, oldText, newText);
            var failedPod = await Eventually.GetAsync(
                async () => (await express.Pods.ListRecreatedAsync(before)).SingleOrDefault(),
                "a pod to be recreated",
                WaitTimeout
            );
            var message = await express.WaitForReadyMessageAsync(cause);
            output.WriteLine(message);
            Assert.Contains($"waiting for {failedPod} ", message, StringComparison.Ordinal);
            await express.Load.WaitForProgressAsync();

            await express.PushAsync(Version);
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "True",
                WaitTimeout,
                ExpressCluster.Namespace
            );
            Assert.Equal(failedPod, Assert.Single(await express.Pods.ListRecreatedAsync(before)));
            output.WriteLine(string.Join('\n', await audited.WaitForAuditedRestartsAsync()));
        });

    [SkippableFact]
    public Task Partition_below_min_isr_blocks_the_rolling_restart_until_it_recovers() =>
        RunOnExpressAsync(async express =>
        {
            var laggingTopic = new LaggingTopic(express, "returns");
            await laggingTopic.CreateAsync();
            var before = await express.Pods.GetUidsAsync();
            var audited = await AuditedRun.BeginAsync(platform, express);

            // A new pod annotation restarts only the brokers.
            await express.PushModifiedAsync(
                Version,
                "  listeners:\n",
                "    template: {annotations: {team: parcels}}\n  listeners:\n"
            );
            output.WriteLine(await express.WaitForReadyMessageAsync("more replicas of returns-0 to be in sync"));
            await express.Load.WaitForProgressAsync();
            Assert.Equal(before, await express.Pods.GetUidsAsync());

            await laggingTopic.RemoveThrottleAsync();
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "True",
                WaitTimeout,
                ExpressCluster.Namespace
            );
            Assert.Equal(
                ["express-brokers-0", "express-brokers-1", "express-brokers-2"],
                await express.Pods.ListRecreatedAsync(before)
            );
            output.WriteLine(string.Join('\n', await audited.WaitForAuditedRestartsAsync()));
        });

    private async Task RunOnExpressAsync(Func<ExpressCluster, Task> scenario)
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform);
        await express.StartAsync(Version);
        await scenario(express);
        var report = await express.Load.StopAsync();
        output.WriteLine($"{report}");
        report.AssertIntactWithoutErrors();
    }
}
