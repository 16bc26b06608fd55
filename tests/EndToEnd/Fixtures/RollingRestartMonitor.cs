using System.Diagnostics;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Polls the <c>orders</c> cluster and its pods from before a commit until the resulting rolling restart is complete.
/// </summary>
internal sealed class RollingRestartMonitor(
    RealPlatform platform,
    IReadOnlyDictionary<string, string> initialUids,
    long initialGeneration
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>All UIDs that each pod has had, including the initial one.</summary>
    public Dictionary<string, HashSet<string>> Uids { get; } =
        initialUids.ToDictionary(pod => pod.Key, pod => new HashSet<string> { pod.Value }, StringComparer.Ordinal);

    /// <summary>The pods that still needed a restart when the cluster reported Ready.</summary>
    public List<string> NotRestartedWhenReady { get; } = [];

    public int PollCount { get; private set; }

    /// <summary>
    /// The successive messages of the Ready condition, each with the seconds since the monitor started.
    /// </summary>
    public List<string> StatusMessages { get; } = [];

    /// <summary>Returns the live KafkaCluster.</summary>
    public static async Task<JsonElement> GetOrdersClusterAsync(RealPlatform platform) =>
        (await platform.FindAsync("kafkacluster/orders", "streaming"))!.Value;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        while (!cancellationToken.IsCancellationRequested)
        {
            // Read the cluster first. A pod that is still old afterward was also old when the status was read.
            var cluster = await GetOrdersClusterAsync(platform);
            var uids = await platform.Pods.GetUidsAsync();
            foreach (var (pod, uid) in uids)
                Uids[pod].Add(uid);
            if (
                cluster.GetProperty("metadata").GetProperty("generation").GetInt64() > initialGeneration
                && Kstatus.Of(cluster) == "Current"
            )
                NotRestartedWhenReady.AddRange(
                    uids.Where(pod => IsBroker(pod.Key) && pod.Value == initialUids[pod.Key]).Select(pod => pod.Key)
                );
            RecordMessage(cluster, Stopwatch.GetElapsedTime(started));
            PollCount++;
            await Task.Delay(Interval, CancellationToken.None);
        }
    }

    private void RecordMessage(JsonElement cluster, TimeSpan elapsed)
    {
        var message = cluster
            .GetProperty("status")
            .GetProperty("conditions")
            .EnumerateArray()
            .First(condition => condition.GetProperty("type").ValueEquals("Ready"))
            .GetProperty("message")
            .GetString()!;
        if (StatusMessages.Count == 0 || !StatusMessages[^1].EndsWith($" s  {message}", StringComparison.Ordinal))
            StatusMessages.Add(
                string.Create(CultureInfo.InvariantCulture, $"{elapsed.TotalSeconds, 6:0.0} s  {message}")
            );
    }

    public static bool IsBroker(string pod) => pod.StartsWith("orders-brokers-", StringComparison.Ordinal);
}
