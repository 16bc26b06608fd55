using System.Diagnostics;
using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Polls the pods during a rolling restart and adds up the time that they need to stop, start and catch up. This time
/// is needed regardless of which controller orders the restarts.
/// </summary>
/// <param name="podNames">The names of all expected pods.</param>
/// <param name="bootstrap">The bootstrap servers to query for the state of the replicas.</param>
internal sealed class DowntimeMonitor(NamespacePods pods, IReadOnlyList<string> podNames, string bootstrap)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan MetadataTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The time from the start of the rolling restart to its end.</summary>
    public TimeSpan Duration { get; private set; }

    /// <summary>The time that pods were not ready, summed over all pods.</summary>
    public TimeSpan UnavailableTime { get; private set; }

    /// <summary>The time during which all pods were ready but some replicas were not yet in sync.</summary>
    public TimeSpan CatchUpTime { get; private set; }

    /// <summary>The largest number of pods that were unavailable at the same time.</summary>
    public int MaxUnavailable { get; private set; }

    /// <summary>Polls until <paramref name="rollingRestart"/> completes. Call it only once per instance.</summary>
    public async Task WatchAsync(Func<Task> rollingRestart)
    {
        using var stop = new CancellationTokenSource();
        var polling = PollAsync(stop.Token);
        var started = Stopwatch.GetTimestamp();
        try
        {
            await rollingRestart();
            Duration = Stopwatch.GetElapsedTime(started);
        }
        finally
        {
            await stop.CancelAsync();
            await polling;
        }
    }

    private async Task PollAsync(CancellationToken cancellationToken)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = bootstrap })
            .SetErrorHandler((_, _) => { })
            .SetLogHandler((_, _) => { })
            .Build();
        for (
            var lastPoll = Stopwatch.GetTimestamp();
            !cancellationToken.IsCancellationRequested;
            await Task.Delay(Interval, CancellationToken.None)
        )
        {
            var unavailable = podNames.Except(await pods.ListReadyAsync(), StringComparer.Ordinal).Count();
            var isCatchingUp = unavailable == 0 && HasUnderReplicatedPartitions(admin);
            var now = Stopwatch.GetTimestamp();
            var elapsed = Stopwatch.GetElapsedTime(lastPoll, now);
            UnavailableTime += elapsed * unavailable;
            CatchUpTime += isCatchingUp ? elapsed : TimeSpan.Zero;
            MaxUnavailable = Math.Max(MaxUnavailable, unavailable);
            lastPoll = now;
        }
    }

    /// <summary>
    /// Returns whether a replica is out of sync. Also returns true if no broker responds, because the next broker may
    /// just have stopped.
    /// </summary>
    private static bool HasUnderReplicatedPartitions(IAdminClient admin)
    {
        try
        {
            return admin
                .GetMetadata(MetadataTimeout)
                .Topics.Exists(topic =>
                    topic.Partitions.Exists(partition => partition.InSyncReplicas.Length < partition.Replicas.Length)
                );
        }
        catch (KafkaException)
        {
            return true;
        }
    }
}
