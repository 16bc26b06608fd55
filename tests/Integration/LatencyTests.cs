using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Measures the time from a push to its event and to the updated StatefulSet.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class LatencyTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private static int ClusterCount => Campaign.IsSoak ? 10 : 3;

    private static int Rounds => Campaign.IsSoak ? 5 : 2;

    [SkippableFact]
    public Task Each_push_produces_an_event_and_scales_a_StatefulSet() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Enumerable
                    .Range(0, ClusterCount)
                    .ToDictionary(Path, cluster => (string?)SmallCluster(cluster, brokers: 1)),
                "Create small clusters"
            );
            foreach (var cluster in Enumerable.Range(0, ClusterCount))
                await WaitForReadyAsync("KafkaCluster", Name(cluster));
            using var stop = new CancellationTokenSource();
            var scaledAt = new ConcurrentDictionary<(string, int), long>();
            var watch = WatchAsync(
                scaledAt,
                await Platform.Api.ListAsync(ResourceType.StatefulSets, "streaming", null, default),
                stop.Token
            );

            // Only the soak variant has enough pushes for meaningful percentiles.
            if (Campaign.IsSoak)
                await WaitForIdleAsync();
            await using var disk = new FsyncLatencySampler();
            var pushes = new List<PushTimestamps>();
            foreach (var number in Enumerable.Range(0, ClusterCount * Rounds))
                pushes.Add(await PushAsync(number % ClusterCount, 2 + (number / ClusterCount), scaledAt));

            await stop.CancelAsync();
            await watch;
            Report(pushes, await disk.StopAsync());
        });

    private async Task<PushTimestamps> PushAsync(
        int cluster,
        int brokers,
        ConcurrentDictionary<(string, int), long> scaledAt
    )
    {
        var started = Stopwatch.GetTimestamp();
        var sha = await Platform.WorkingCopy.CommitAsync(
            Files((Path(cluster), SmallCluster(cluster, brokers))),
            $"Scale {Name(cluster)} to {brokers}",
            default
        );
        var pushStarted = Stopwatch.GetTimestamp();
        await Platform.WorkingCopy.PushAsync(default);
        var hookSent = Stopwatch.GetTimestamp();
        await Platform.SendHookAsync();
        var hookResponded = Stopwatch.GetTimestamp();
        var arrival = await Eventually.GetAsync(
            () =>
                Task.FromResult(
                    Platform.Events.All.FindLast(arrival =>
                        arrival.Envelope.Data is PlatformEvent.ChangeRequested request
                        && request.Cause.Commit.Sha == sha
                    )
                ),
            $"the request of {sha}",
            TimeSpan.FromSeconds(60)
        );
        var observed = Platform.Events.All.FindLast(arrival =>
            arrival.Envelope.Data is PlatformEvent.RevisionObserved revision && revision.Commit.Sha == sha
        );
        await Eventually.TrueAsync(
            () => Task.FromResult(scaledAt.ContainsKey((StatefulSet(cluster), brokers))),
            $"{StatefulSet(cluster)} with {brokers} replicas",
            TimeSpan.FromSeconds(60)
        );
        // Wait until the platform is idle before the next push.
        await WaitForReadyAsync("KafkaCluster", Name(cluster));
        return new PushTimestamps(
            started,
            pushStarted,
            hookSent,
            hookResponded,
            observed?.Timestamp ?? arrival.Timestamp,
            arrival.Timestamp,
            scaledAt[(StatefulSet(cluster), brokers)]
        );
    }

    /// <summary>
    /// Waits until no more events arrive. On a small machine, ten new clusters keep newly started processes busy for
    /// several seconds after the last cluster is ready.
    /// </summary>
    private async Task WaitForIdleAsync()
    {
        for (var eventCount = -1; eventCount != Platform.Events.All.Count; )
        {
            eventCount = Platform.Events.All.Count;
            await Task.Delay(TimeSpan.FromSeconds(6));
        }
    }

    private async Task WatchAsync(
        ConcurrentDictionary<(string, int), long> scaledAt,
        ObjectList list,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await foreach (
                var change in Platform.Api.WatchAsync(
                    ResourceType.StatefulSets,
                    "streaming",
                    null,
                    list.ResourceVersion,
                    cancellationToken
                )
            )
            {
                if (change.Object is { } statefulSet)
                    scaledAt.TryAdd(
                        (statefulSet.Key.Name, statefulSet.At("spec", "replicas")!.Value.GetInt32()),
                        Stopwatch.GetTimestamp()
                    );
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // All pushes have finished.
        }
    }

    private void Report(List<PushTimestamps> pushes, List<double> fsyncLatencies)
    {
        Output.WriteLine($"{pushes.Count} pushes, milliseconds                     p50     p90     p99     max");
        PrintInterval("git push, as the client sees it", push => (push.PushStarted, push.HookSent));
        PrintInterval("hook, until the response", push => (push.HookSent, push.HookResponded));
        PrintInterval("hook → revision.observed", push => (push.HookSent, push.Observed));
        PrintInterval("hook → change.requested", push => (push.HookSent, push.Requested));
        PrintInterval("hook → StatefulSet changed", push => (push.HookSent, push.Scaled));
        PrintInterval("start of push → change.requested", push => (push.PushStarted, push.Requested));
        PrintInterval("start of push → StatefulSet changed", push => (push.PushStarted, push.Scaled));
        Print("concurrent fsync of 600 bytes", fsyncLatencies);

        foreach (var push in pushes.OrderByDescending(push => push.Requested - push.HookSent).Take(5))
            Output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"slow: push {pushes.IndexOf(push) + 1, 3}   responded "
                        + $"{Milliseconds(push.HookSent, push.HookResponded):0}, observed "
                        + $"{Milliseconds(push.HookSent, push.Observed):0}, requested "
                        + $"{Milliseconds(push.HookSent, push.Requested):0}, changed "
                        + $"{Milliseconds(push.HookSent, push.Scaled):0}"
                )
            );

        void PrintInterval(string label, Func<PushTimestamps, (long From, long To)> span) =>
            Print(label, [.. pushes.Select(span).Select(pair => Milliseconds(pair.From, pair.To)).Order()]);

        void Print(string label, List<double> sorted) =>
            Output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{label, -40}{Percentile(sorted, 0.5), 8:0}{Percentile(sorted, 0.9), 8:0}{Percentile(sorted, 0.99), 8:0}{sorted[^1], 8:0}"
                )
            );
    }

    private static double Milliseconds(long from, long to) => Stopwatch.GetElapsedTime(from, to).TotalMilliseconds;

    private static double Percentile(List<double> sorted, double quantile) =>
        sorted[Math.Min(sorted.Count - 1, (int)Math.Ceiling(quantile * sorted.Count) - 1)];

    private static string Name(int cluster) => $"sensors-{cluster}";

    private static string StatefulSet(int cluster) => $"{Name(cluster)}-brokers";

    private static string Path(int cluster) => $"sensors/{Name(cluster)}.yaml";

    private static string SmallCluster(int cluster, int brokers) =>
        $$$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: {{{Name(cluster)}}}, namespace: streaming}
            spec:
              version: 4.2.1
              internalTls: false
              authorization: {type: none}
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}}
              brokers: {replicas: {{{brokers}}}, storage: {ephemeral: true} }
              rebalance: {onScaleOut: Manual}

            """;

    private sealed record PushTimestamps(
        long Started,
        long PushStarted,
        long HookSent,
        long HookResponded,
        long Observed,
        long Requested,
        long Scaled
    );
}
