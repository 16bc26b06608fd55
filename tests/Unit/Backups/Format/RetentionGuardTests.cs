using GitOpsKafka.Backup.Retention;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

/// <summary>Each store has ten checkpoints, one for each of the last ten minutes.</summary>
public sealed class RetentionGuardTests
{
    private readonly MemoryObjectStore _store = new();

    [Theory]
    [InlineData(60, 4, 10, true)]
    [InlineData(null, 4, 10, true)]
    [InlineData(8, 4, 8, true)]
    [InlineData(60, 30, 10, false)]
    [InlineData(4, 4, 4, false)]
    [InlineData(4, 8, 8, false)]
    [InlineData(4, null, 10, false)]
    public async Task New_resource_waits_only_if_it_would_delete_what_the_earlier_retention_keeps(
        int? earlier,
        int? minutes,
        int checkpoints,
        bool waits
    )
    {
        var backup = await CreateAsync(earlier);

        var guard = StartPod(backup, minutes, createdAt: backup.Time.GetUtcNow());

        Assert.Equal(checkpoints, await ExpireAsync(backup, guard));
        Assert.Equal(waits, guard.Unapproved is not null);
    }

    [Fact]
    public async Task Wait_outlasts_a_restart_and_ends_with_the_approval_of_its_value()
    {
        var backup = await CreateAsync(earlier: 60);
        var createdAt = backup.Time.GetUtcNow();
        await ExpireAsync(backup, StartPod(backup, 4, createdAt));
        var guard = StartPod(backup, 4, createdAt);
        guard.Receive(new SyncRequest { ApprovedRetention = TimeSpan.FromMinutes(5) });
        Assert.Equal(10, await ExpireAsync(backup, guard));

        guard.Receive(new SyncRequest { ApprovedRetention = TimeSpan.FromMinutes(4) });

        Assert.Null(guard.Unapproved);
        Assert.Equal(4, await ExpireAsync(backup, guard));
        Assert.Empty((await backup.VerifyAsync()).Findings);
    }

    [Fact]
    public async Task Edit_of_the_same_resource_needs_no_second_approval()
    {
        var backup = await CreateAsync(earlier: 60);

        Assert.Equal(4, await ExpireAsync(backup, StartPod(backup, 4, SampleBackup.Start.AddMinutes(-1))));
    }

    [Theory]
    [InlineData(-1, 4)]
    [InlineData(10, 10)]
    public async Task Store_without_a_period_belongs_to_the_resource_that_has_written_to_it(
        int createdAt,
        int checkpoints
    )
    {
        var backup = await RetentionTests.CreateRollingBackupAsync(_store, rounds: 10);

        var guard = StartPod(backup, 4, SampleBackup.Start.AddMinutes(createdAt));

        Assert.Equal(checkpoints, await ExpireAsync(backup, guard));
    }

    private static RetentionGuard StartPod(SampleBackup backup, int? minutes, DateTimeOffset createdAt)
    {
        var guard = new RetentionGuard(minutes is { } value ? TimeSpan.FromMinutes(value) : null, backup.Time);
        guard.Receive(new SyncRequest { CreatedAt = createdAt });
        return guard;
    }

    private async Task<SampleBackup> CreateAsync(int? earlier)
    {
        var backup = await RetentionTests.CreateRollingBackupAsync(_store, rounds: 9);
        await StartPod(backup, earlier, SampleBackup.Start).FindPeriodAsync(backup.Repository, null, default);
        await backup.CommitAsync();
        return backup;
    }

    /// <returns>The number of remaining checkpoints.</returns>
    private async Task<int> ExpireAsync(SampleBackup backup, RetentionGuard guard)
    {
        var period = await guard.FindPeriodAsync(backup.Repository, backup.Writer.Last!.Time, default);
        await new BackupRetention(backup.Repository, period, backup.Time).RunAsync(default);
        return _store.Keys("checkpoints/").Length;
    }
}
