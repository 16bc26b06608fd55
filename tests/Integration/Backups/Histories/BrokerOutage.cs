using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>Kills a broker when the histories of a wave have run some steps, and restarts it. Thread-safe.</summary>
internal sealed class BrokerOutage(KafkaBrokers cluster, KafkaBroker broker, int stepsBeforeKill)
{
    private readonly TaskCompletionSource _due = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _fenced = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _steps;
    private int _guardedCalls;

    /// <summary>Whether the kill is imminent, or the cluster has not noticed it yet.</summary>
    public bool IsFailingOver => _due.Task.IsCompleted && !HasFailedOver;

    public bool HasFailedOver => _fenced.Task.IsCompleted;

    public void CountStep()
    {
        if (Interlocked.Increment(ref _steps) >= stepsBeforeKill)
            _due.TrySetResult();
    }

    /// <summary>
    /// Runs a call before or after the failover. In librdkafka 2.16, SendOffsetsToTransaction and DeleteRecords
    /// never return if their broker leaves the metadata. The client also remembers that broker, so replace it after the
    /// failover. Plain writes, commits and the backup need no guard.
    /// </summary>
    public async Task GuardAsync(Func<Task> call)
    {
        Interlocked.Increment(ref _guardedCalls);
        try
        {
            if (!IsFailingOver)
            {
                await call().WaitAsync(ClientCalls.Timeout);
                return;
            }
        }
        finally
        {
            Interlocked.Decrement(ref _guardedCalls);
        }

        await _fenced.Task;
        await GuardAsync(call);
    }

    /// <summary>Begins the outage if it is still ahead, and waits until the broker has returned.</summary>
    public Task WaitForEndAsync()
    {
        _due.TrySetResult();
        return _ended.Task;
    }

    public async Task RunAsync(IReadOnlyList<HistoryLog> logs)
    {
        try
        {
            await _due.Task;
            while (Volatile.Read(ref _guardedCalls) > 0)
                await Task.Delay(5);
            await broker.KillAsync();
            logs[0].Count(HistoryEvent.BrokerKill);
            foreach (var log in logs)
                log.Write($"killed broker {broker.NodeId}");
            await Task.WhenAll(cluster.Nodes.Where(node => node != broker).Select(WaitForFencingAsync));
            _fenced.SetResult();
            await broker.StartAsync(default);
            foreach (var log in logs)
                log.Write($"broker {broker.NodeId} has returned");
        }
        finally
        {
            _fenced.TrySetResult();
            _ended.SetResult();
        }
    }

    private Task WaitForFencingAsync(KafkaBroker observer) =>
        Eventually.TrueAsync(
            async () =>
            {
                // Only a new client is certain to query its bootstrap server.
                using var client = ClusterClientFactory.Create(
                    new KafkaConnection { Bootstrap = observer.BootstrapServers },
                    TimeProvider.System
                );
                return (await client.DescribeAsync([], default)).Brokers.All(live => live.Id != broker.NodeId);
            },
            $"the fencing of broker {broker.NodeId}"
        );
}
