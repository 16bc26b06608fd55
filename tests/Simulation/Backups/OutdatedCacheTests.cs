using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Backups;

public sealed class OutdatedCacheTests
{
    [Fact]
    public void Worker_whose_cache_has_a_deleted_backup_does_not_write_its_token()
    {
        var baseline = Baselines.Get("backup");
        var withBackup = new HistoryStep("add the backup", baseline.Manifests.ToFiles());
        var withoutBackup = new HistoryStep(
            "remove the backup",
            baseline.Manifests.Without(baseline.SubjectOf(KafkaBackup.KindName)!).ToFiles()
        );
        var sweep = new WorkloadSweep(
            new Workload("revert", Prerequisites.For([withBackup]), [withoutBackup], withBackup, withoutBackup)
        );

        var (failures, _) = sweep.Run(new Fault.CachesGoBack(sweep.Writes[0].Write, ControlledProcess.Worker));

        Assert.Empty(failures);
    }

    [Fact]
    public void Worker_whose_cache_has_a_running_restore_does_not_run_it_again_after_it_has_completed()
    {
        var history = RecreationHistories.All().Single(history => history.Name == "recreate-restore-KafkaRestore");
        var sweep = new WorkloadSweep(Workload.Of(history, 1));

        var (failures, _) = sweep.Run(new Fault.CachesGoBack(sweep.Writes[0].Write, Process: null));

        Assert.Empty(failures);
    }
}
