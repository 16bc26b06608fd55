using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Records;
using GitOpsKafka.Core.BackupProtocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

public sealed class RestoreRetriesTests
{
    private int _attempts;

    [Theory]
    [InlineData(BackupReasons.EncryptionKeyInvalid)]
    [InlineData(BackupReasons.StorageAccessDenied)]
    public async Task Pod_continues_after_its_Secret_is_corrected(string reason)
    {
        await FailOnceAsync(reason, timeout: null);

        Assert.Equal(2, _attempts);
    }

    [Theory]
    [InlineData(BackupReasons.EncryptionKeyInvalid)]
    [InlineData(BackupReasons.StorageAccessDenied)]
    public async Task Command_fails_immediately(string reason)
    {
        var failure = await Assert.ThrowsAsync<BackupException>(() => FailOnceAsync(reason, TimeSpan.FromMinutes(5)));

        Assert.Equal((reason, 1), (failure.Reason, _attempts));
    }

    private Task FailOnceAsync(string reason, TimeSpan? timeout)
    {
        var time = TimeProvider.System;
        var status = new RestoreStatus(new TargetPartitions(), time);
        return new RestoreRetries(status, timeout, time, NullLogger.Instance).RunAsync(
            () => ++_attempts == 1 ? throw new BackupException(reason, "wrong") : Task.CompletedTask,
            default
        );
    }
}
