using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Backup.Verification;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

public sealed class KnownDefectTests
{
    private readonly MemoryObjectStore _store = new();

    [Theory]
    [InlineData(nameof(RangeProblem.Missing), true)]
    [InlineData(nameof(RangeProblem.Differing), false)]
    public async Task Recorded_defect_fails_verification_even_if_its_list_is_damaged(string problem, bool download)
    {
        var backup = await CreateWithDefectAsync(Enum.Parse<RangeProblem>(problem));
        _store.Objects[DefectList.Key] = [];

        var report = await BackupVerifier.VerifyAsync(backup.Repository, download, expectedHash: null, default);

        Assert.False(report.IsIntact);
        var missing = Assert.Single(report.Missing!);
        Assert.Equal((1, 3), (missing.FromOffset, missing.ToOffset));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Loss_of_both_copies_of_the_defect_list_is_a_finding(bool download)
    {
        var backup = await CreateWithDefectAsync(RangeProblem.Missing);
        _store.Objects[DefectList.Key] = [];
        _store.Objects[Copies.KeyOf(DefectList.Key)] = [];

        var report = await BackupVerifier.VerifyAsync(backup.Repository, download, expectedHash: null, default);

        Assert.Contains(report.Findings, finding => finding.Key == DefectList.Key);
    }

    [Fact]
    public async Task Defect_is_reported_even_if_all_topics_cannot_be_restored_together()
    {
        var backup = await CreateWithDefectAsync(RangeProblem.Missing);
        backup.CreateTopic("orders.v1");
        await backup.CommitAsync();
        backup.Topics.Remove("orders.v1");
        backup.CreateTopic("orders_v1");
        await backup.CommitAsync();

        var report = await BackupVerifier.VerifyAsync(backup.Repository, download: true, expectedHash: null, default);

        Assert.Equal("orders", Assert.Single(report.Missing!).Topic);
    }

    [Fact]
    public async Task Quick_verification_lists_an_unavailable_partition()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        backup.Produce("orders", 5);
        await backup.CommitAsync(checkpoint =>
        {
            var topic = checkpoint.Topics[0];
            var partition = topic.Partitions[0] with { IsUnavailable = true };
            return checkpoint with { Topics = [topic with { Partitions = [partition] }] };
        });

        var report = await BackupVerifier.VerifyAsync(backup.Repository, download: false, expectedHash: null, default);

        Assert.Null(Assert.Single(report.Missing!).ToOffset);
    }

    private async Task<SampleBackup> CreateWithDefectAsync(RangeProblem problem)
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        backup.Produce("orders", 5);
        var topic = (await backup.CommitAsync()).Topics[0];
        var range = new RangeFinding("orders", topic.HistoryOf(topic.Partitions[0]), 1, 3, problem);
        await DefectList.Empty.Add([range], SampleBackup.Start).WriteAsync(backup.Repository, default);
        return backup;
    }
}
