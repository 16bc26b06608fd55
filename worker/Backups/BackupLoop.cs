using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Worker.Backups;

/// <summary>Polls the pods of each KafkaBackup and KafkaRestore, and reports their work.</summary>
internal sealed class BackupLoop(BackupMonitor monitor, BackupPodClient client) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("monitor", ResourceKinds.Backups, ResourceKinds.Restores) { Interval = TimeSpan.FromSeconds(2) };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating || (live.Key.Type == ResourceKinds.Restores && TeardownFinalizer.IsSetOn(live));

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        await monitor.PollAsync(item.Live, item.State<MonitorState>(), item.Observed, cancellationToken);
        return LoopResult.Done;
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        client.Remove(item.Live.Key);
        return Task.CompletedTask;
    }
}
