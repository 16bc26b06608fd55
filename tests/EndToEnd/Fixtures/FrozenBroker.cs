using GitOpsKafka.Core.Sla;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Freezes a broker of the <c>orders</c> cluster during a rolling restart, and checks how the canary and the restart
/// respond.
/// </summary>
/// <param name="before">The pod UIDs by name before the restart.</param>
internal sealed class FrozenBroker(RealPlatform platform, IReadOnlyDictionary<string, string> before)
{
    /// <summary>
    /// The lines to append to the cluster's manifest. The pause window is short to save time, but longer than a thawed
    /// broker needs to catch up.
    /// </summary>
    public const string Monitoring = """
          monitoring:
            canary: {enabled: true}
            objectives: {availability: 99, pauseBurnRate: 5, pauseWindow: 25s}

        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Twice the timeout of a probe.</summary>
    private static readonly TimeSpan MinFreezeTime = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Freezes the broker that restarted first while the second one starts. The restart cannot advance in that time, so
    /// the test does not race with it.
    /// </summary>
    public async Task FreezeDuringRestartAsync()
    {
        var first = await WaitForReplacedBrokerAsync(except: null);
        var second = await WaitForReplacedBrokerAsync(except: first);
        await platform.Cluster.FreezePodAsync(first, None);
        try
        {
            await Task.Delay(MinFreezeTime);
            await Eventually.TrueAsync(
                async () => (await platform.Pods.ListReadyAsync()).Contains(second),
                $"{second} to be ready",
                WaitTimeout
            );
        }
        finally
        {
            await platform.Cluster.ThawPodAsync(first, None);
        }
    }

    /// <summary>Asserts that the freeze paused the restart, and that the outcome has the figures.</summary>
    /// <param name="statusMessages">The messages of the Ready condition during the restart.</param>
    public static async Task AssertRestartWasPausedAsync(
        ClusterAuditLog auditLog,
        IEnumerable<string> statusMessages,
        ITestOutputHelper output
    )
    {
        var change = Assert.Single(await auditLog.WaitForOutcomesAsync());
        var steps = (await auditLog.GetProgressAsync([change])).ConvertAll(entry =>
            entry.GetProperty("step").GetString()!
        );
        output.WriteLine(string.Join('\n', steps));
        var clients = change.GetProperty("clients").Deserialize<ClientImpactData>(JsonSerializerOptions.Web)!;
        output.WriteLine($"clients: {clients}");

        var verbs = steps
            .Where(step => !step.StartsWith("restart orders-controllers", StringComparison.Ordinal))
            .Select(step => step.Split(' ')[0])
            .Where(verb => verb is "restart" or "pause" or "resume");
        // A busy machine can fail enough probes for a further pause. PauseTests covers a restart without failures.
        Assert.Matches(
            "^(pause resume )*restart (pause resume )*restart (pause resume )+restart$",
            string.Join(' ', verbs)
        );
        Assert.Contains(statusMessages, message =>
            message.Contains("pause the rolling restart: the availability error budget burns", StringComparison.Ordinal)
        );
        Assert.Equal("applied", change.GetProperty("outcome").GetString());
        Assert.InRange(clients.FailedProbes, 2, clients.Probes - 1);
        Assert.InRange(clients.AvailabilityPercent, 1, 99.9);
        Assert.Equal(0, clients.LostRecords);
        Assert.True(clients is { PausedMs: > 0, LatencyP99Ms: > 0 }, clients.ToString());
    }

    /// <summary>
    /// Asserts that the worker has stored the failed probes. It only logs a failure to save them, so nothing else would
    /// reveal a missing permission.
    /// </summary>
    public static async Task AssertFailuresWereStoredAsync(RealPlatform platform)
    {
        var configMap = await platform.Kubernetes.CoreV1.ReadNamespacedConfigMapAsync(
            "orders.sla-history",
            "streaming"
        );

        var history = SlaHistoryText.Read(configMap.Data["buckets.v1"], out var invalidLines);

        Assert.Equal(0, invalidLines);
        Assert.Contains(history.Buckets, bucket => bucket.Totals.Failed > 0);
    }

    private Task<string> WaitForReplacedBrokerAsync(string? except) =>
        Eventually.GetAsync(
            async () =>
                (await platform.Pods.ListRecreatedAsync(before)).FirstOrDefault(pod =>
                    RollingRestartMonitor.IsBroker(pod) && pod != except
                ),
            "the next broker to be replaced",
            WaitTimeout
        );
}
