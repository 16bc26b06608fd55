using GitOpsKafka.Cli.Simulation.Backups;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Simulation.Approvals;
using GitOpsKafka.Tests.Support.Generated.Platform;
using static GitOpsKafka.Tests.Simulation.Backups.BackupPlatform;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>Tests the backups and restores of a cluster that does not allow the loss of data.</summary>
public sealed class GuardedBackupTests
{
    private static readonly ResourceKey Topic = GuardedPlatform.Topic;
    private static readonly ResourceKey Backup = ResourceKey.Of(BackupKey.Kind, "streaming", "main");

    private readonly BackupPlatform _platform = new() { HasBackup = false };

    private SimulatedTopics Topics => _platform.Environment.Kafka.Cluster(GuardedPlatform.Cluster).Topics;

    [Theory]
    [InlineData(RestorePhase.Completed, true, null)]
    [SoakData(RestorePhase.Completed, false, "TopicLost")]
    [InlineData(RestorePhase.Failed, true, "TopicLost")]
    [InlineData(RestorePhase.Completed, true, "TopicLost", "ledger")]
    [SoakData(RestorePhase.Completed, true, null, "refunds")]
    public void Only_a_successful_restore_of_a_lost_topic_ends_the_report(
        RestorePhase phase,
        bool isCreated,
        string? reason,
        params string[] untouched
    ) =>
        _platform.Run(async () =>
        {
            await CommitAsync(retention: "30d");
            Topics.Delete(Topic.Name);
            await _platform.WaitAsync(minutes: 2);
            Assert.NotNull(NeededApproval.Of((await _platform.FindAsync(Topic))!));

            await _platform.CommitAsync(
                "undo.yaml",
                RestoreYaml.Replace("orders.v1", Topic.Name).Replace("orders", "main")
            );
            Assert.NotNull(Hold.ReportedBy(await _platform.FindAsync(Topic)));
            if (isCreated)
                Topics.Create(
                    Topic.Name,
                    2,
                    3,
                    ImmutableDictionary<string, string>.Empty.Add("retention.ms", GuardedPlatform.Month)
                );
            _platform.RestorePod.Update(_ => new JobReport
            {
                Restore = new RestoreReport { Phase = phase, UntouchedTopics = untouched },
            });
            await _platform.WaitAsync(minutes: 2);
            await _platform.CommitAsync("undo.yaml", null);
            await _platform.WaitAsync(minutes: 2);

            var live = (await _platform.FindAsync(Topic))!;
            Assert.Equal(reason, live.FindTrueCondition("Stalled")?.Reason);
            Assert.Equal(reason is null, live.IsConditionTrue("Ready") && ReportedBlock.Of(live) is null);
            Assert.Equal(isCreated, Topics.Find(Topic.Name) is not null);
        });

    [Theory]
    [InlineData(true)]
    [SoakData(false)]
    public void Retention_that_the_store_holds_back_waits_for_its_approval(bool isApprovedInGit) =>
        _platform.Run(async () =>
        {
            var pod = await HoldRetentionAsync();
            await _platform.WaitAsync(minutes: 10);
            Assert.NotNull(pod.Report.Backup!.UnapprovedRetention);
            Assert.Equal("retention=7d", NeededApproval.Of((await _platform.FindAsync(Backup))!)?.Result);

            await (
                isApprovedInGit
                    ? CommitAsync("7d", ", annotations: {gitopskafka.io/approve: retention=7d until 2099-01-01}")
                    : SimulatedApprover.ApproveAsync(_platform.Environment.Kubernetes, Backup)
            );
            await _platform.WaitAsync(minutes: 2);

            Assert.Null(pod.Report.Backup.UnapprovedRetention);
            Assert.Null(ReportedBlock.Of((await _platform.FindAsync(Backup))!));
        });

    [Fact]
    public void Longer_retention_ends_the_wait() =>
        _platform.Run(async () =>
        {
            await HoldRetentionAsync();

            await CommitAsync("30d");

            var live = (await _platform.FindAsync(Backup))!;
            Assert.Equal("30d", live.At("spec", "retention")?.GetString());
            Assert.Null(ReportedBlock.Of(live));
        });

    private async Task<SimulatedBackupPod> HoldRetentionAsync()
    {
        await CommitAsync("7d");
        var pod = _platform.Environment.Backups.Of(Backup);
        pod.TakeCheckpoint();
        pod.Update(report =>
            report with
            {
                Backup = report.Backup! with { UnapprovedRetention = TimeSpan.FromDays(7) },
            }
        );
        await _platform.WaitAsync(minutes: 1);
        return pod;
    }

    private async Task CommitAsync(string retention, string metadata = "")
    {
        var backup = BackupYaml
            .Replace("orders", "main")
            .Replace("kafka-backups", "main-backups")
            .Replace("streaming}", $"streaming{metadata}}}");
        await _platform.CommitAsync(
            "main.yaml",
            $"{GuardedPlatform.ClusterYaml}---\n{GuardedPlatform.TopicYaml}---\n{backup}  retention: {retention}\n"
        );
        await _platform.WaitAsync(minutes: 2);
    }
}
