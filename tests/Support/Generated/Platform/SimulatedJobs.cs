using GitOpsKafka.Cli.Simulation.Backups;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// Does the work of the backup pods and the restore pods that are Ready. A backup takes its checkpoints on schedule,
/// and a restore completes without any records. A store without a KafkaBackup has expired records, so its restore waits
/// for <c>acceptRecordLoss</c>, and keeps a pod on which edits can act.
/// </summary>
internal sealed class SimulatedJobs(SimulationEnvironment environment)
{
    public void Run()
    {
        var now = environment.Clock.GetUtcNow();
        foreach (var (live, pod) in RunningPodsOf(ResourceKinds.Backups))
        {
            var interval = DurationText.TryParse(live.At("spec", "interval")?.GetString());
            if (pod.Report.Backup!.Recent is not [.., var last] || now - last.Time >= interval)
                pod.TakeCheckpoint();
        }

        foreach (var (live, pod) in RunningPodsOf(ResourceKinds.Restores))
        {
            if (pod.Report.Restore!.Phase != RestorePhase.Pending)
                continue;
            if (live.At("spec", "storage") is not null && live.At("spec", "acceptRecordLoss")?.GetBoolean() != true)
            {
                var fault = new JobFault(BackupReasons.RecordsWouldBeLost, "the target would delete 100 records");
                pod.Update(waiting => waiting with { Fault = fault });
                continue;
            }

            var report = new RestoreReport
            {
                Phase = RestorePhase.Completed,
                Checkpoint = new CheckpointSummary(1, now, new string('c', 64), null),
                StartedAt = now,
                FinishedAt = now,
            };
            pod.Update(_ => new JobReport { Restore = report });
        }
    }

    private IEnumerable<(KubeObject Live, SimulatedBackupPod Pod)> RunningPodsOf(ResourceType type) =>
        from live in environment.Kubernetes.Store.List(type, null).Items
        let key = ResourceKinds.ResourceOf(live.Key)
        where environment.Kubernetes.Store.Find(BackupRenderer.PodKeyOf(key)) is { } pod && Pods.IsReady(pod.Object)
        select (live, environment.Backups.Of(key));
}
