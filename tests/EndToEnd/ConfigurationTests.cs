using System.Diagnostics;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests commits that change the configuration of running brokers.</summary>
[Collection(RealPlatformCollection.Name)]
public sealed class ConfigurationTests(RealPlatform platform, ITestOutputHelper output)
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);

    /// <summary>
    /// The settings that the tests of this class have applied so far, in any order. Each test keeps the other's
    /// setting, because removing it would be an additional change.
    /// </summary>
    private static readonly List<string> AppliedSettings = [];

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Dynamic_setting_is_applied_without_a_restart()
    {
        var before = await WaitForReadyPodsAsync();
        var restarts = await GetRestartCountsAsync(before.Keys);
        var commit = await PreviewAsync("message.max.bytes: 2000000");
        var started = Stopwatch.GetTimestamp();

        await commit.PushAsync();

        await Eventually.TrueAsync(
            async () => await CountBrokersWithAsync("message.max.bytes=2000000") == 3,
            "all three brokers to report the setting",
            WaitTimeout
        );
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"All three brokers reported the new setting "
                    + $"{Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s after the push"
            )
        );
        await platform.WaitForConditionAsync("kafkacluster/orders", "True");
        Assert.Equal(before, await platform.Pods.GetUidsAsync());
        Assert.Equal(restarts, await GetRestartCountsAsync(before.Keys));
        await commit.AssertPreviewWasAccurateAsync(output);
    }

    /// <summary>
    /// The first broker restarts undisturbed, which must not pause the change. On local nodes, that broker is then
    /// frozen, which must.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Static_setting_restarts_each_broker_once_pauses_for_a_frozen_broker_and_loses_no_records()
    {
        var before = await WaitForReadyPodsAsync();
        await platform.PushAsync("orders.yaml", ClusterManifest() + FrozenBroker.Monitoring);
        try
        {
            await RestartWithCanaryAsync(before);
        }
        finally
        {
            // The objectives would pause the changes of the other tests that share the cluster.
            await platform.PushAsync("orders.yaml", ClusterManifest());
            await Eventually.TrueAsync(
                async () =>
                    !(await RollingRestartMonitor.GetOrdersClusterAsync(platform))
                        .GetProperty("spec")
                        .TryGetProperty("monitoring", out _),
                "the canary to be disabled"
            );
        }

        await platform.WaitForConditionAsync("kafkacluster/orders", "True");
    }

    private async Task RestartWithCanaryAsync(IReadOnlyDictionary<string, string> before)
    {
        var records = await TrackedRecords.ProduceAsync(platform, "restarted.v1");
        await platform.WaitForConditionAsync(
            "kafkacluster/orders",
            "True",
            TimeSpan.FromMinutes(2),
            type: "SlaHealthy"
        );
        await platform.WaitForConditionAsync("kafkacluster/orders", "True");
        var commit = await PreviewAsync("queued.max.requests: 600", FrozenBroker.Monitoring);
        var generation = await GetGenerationAsync();
        var monitor = new RollingRestartMonitor(platform, before, generation);
        using var stop = new CancellationTokenSource();
        var monitoring = monitor.RunAsync(stop.Token);
        var started = Stopwatch.GetTimestamp();

        await records.ProduceWhileAsync(async () =>
        {
            await commit.PushAsync();
            await Eventually.TrueAsync(
                async () => await GetGenerationAsync() > generation,
                "the commit to be applied to the KafkaCluster"
            );
            if (platform.Cluster.IsLocal)
                await new FrozenBroker(platform, before).FreezeDuringRestartAsync();
            (
                await platform.Cluster.Kubectl.RunAsync(
                    None,
                    "wait",
                    "kafkacluster/orders",
                    "--namespace",
                    "streaming",
                    "--for=condition=Ready",
                    "--timeout=600s"
                )
            ).EnsureSuccess();
        });

        var after = await platform.Pods.GetUidsAsync();
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"kubectl wait returned {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s after the push"
            )
        );
        output.WriteLine(string.Join('\n', monitor.StatusMessages));
        Assert.DoesNotContain(after, pod => RollingRestartMonitor.IsBroker(pod.Key) && pod.Value == before[pod.Key]);
        await platform.Pods.WaitForReadyAsync(6, started);
        await stop.CancelAsync();
        await monitoring;
        Assert.Empty(monitor.NotRestartedWhenReady);
        Assert.All(monitor.Uids, pod =>
            Assert.InRange(pod.Value.Count, RollingRestartMonitor.IsBroker(pod.Key) ? 2 : 1, 2)
        );
        output.WriteLine(
            $"kstatus never reported Current too early in {monitor.PollCount} polls; recreated pods: "
                + $"{string.Join(", ", monitor.Uids.Where(pod => pod.Value.Count > 1).Select(pod => pod.Key).Order(StringComparer.Ordinal))}"
        );
        await records.AssertAllPresentAsync();
        await commit.AssertPreviewWasAccurateAsync(output);
        if (!platform.Cluster.IsLocal)
            return;
        await FrozenBroker.AssertRestartWasPausedAsync(commit.AuditLog, monitor.StatusMessages, output);
        await FrozenBroker.AssertFailuresWereStoredAsync(platform);
    }

    private Task<PreviewedCommit> PreviewAsync(string setting, string monitoring = "")
    {
        AppliedSettings.Add(setting);
        return PreviewedCommit.PlanAsync(
            platform,
            "KafkaCluster/streaming/orders",
            "orders.yaml",
            ClusterManifest() + monitoring
        );
    }

    private static string ClusterManifest() =>
        AppliedSettings.Count == 0
            ? OrdersManifests.Cluster
            : OrdersManifests.ClusterWith(string.Join(", ", AppliedSettings));

    /// <summary>Waits until the cluster and its six pods are ready, and returns the pod UIDs by name.</summary>
    private async Task<IReadOnlyDictionary<string, string>> WaitForReadyPodsAsync()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await platform.EnsureOrdersClusterAsync();
        await platform.Pods.WaitForReadyAsync(6, Stopwatch.GetTimestamp());
        await platform.WaitForConditionAsync("kafkacluster/orders", "True");
        return await platform.Pods.GetUidsAsync();
    }

    private async Task<IReadOnlyList<int>> GetRestartCountsAsync(IEnumerable<string> pods) =>
        await Task.WhenAll(pods.Order(StringComparer.Ordinal).Select(platform.Pods.GetRestartCountAsync));

    private async Task<long> GetGenerationAsync() =>
        (await RollingRestartMonitor.GetOrdersClusterAsync(platform))
            .GetProperty("metadata")
            .GetProperty("generation")
            .GetInt64();

    private async Task<int> CountBrokersWithAsync(string setting)
    {
        var description = await platform.Pods.RunKafkaToolAsync(
            "orders-brokers-0",
            null,
            "kafka-configs.sh",
            [
                "--bootstrap-server",
                "orders-bootstrap.streaming.svc:9092",
                "--entity-type",
                "brokers",
                "--describe",
                "--all",
            ]
        );
        return description
            .Split("All configs for broker ")
            .Skip(1)
            .Count(broker =>
                broker.Split('\n').Any(line => line.TrimStart().StartsWith($"{setting} ", StringComparison.Ordinal))
            );
    }
}
