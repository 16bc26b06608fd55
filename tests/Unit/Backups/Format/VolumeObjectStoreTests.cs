using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

public sealed class VolumeObjectStoreTests : IDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly TempFolder _folder = new("volume");
    private readonly VolumeObjectStore _store;

    public VolumeObjectStoreTests() => _store = new VolumeObjectStore(_folder.File("backup"), TimeProvider.System);

    [Fact]
    public async Task Volume_meets_the_contract_and_leaves_no_staged_file()
    {
        await ObjectStoreContract.AssertAsync(_store);

        Assert.Empty(Directory.GetFiles(_folder.File("backup/.staging")));
    }

    [Fact]
    public async Task File_of_a_killed_write_is_deleted_later()
    {
        var staging = _folder.CreateFolder("backup/.staging");
        await File.WriteAllTextAsync(Path.Combine(staging, "killed"), "");
        await File.WriteAllTextAsync(Path.Combine(staging, "running"), "");
        File.SetLastWriteTimeUtc(Path.Combine(staging, "killed"), DateTime.UnixEpoch);

        await _store.PutAsync("probe", new byte[1], None);

        Assert.Equal([Path.Combine(staging, "running")], Directory.GetFiles(staging));
    }

    [Fact]
    public async Task Key_cannot_leave_the_folder()
    {
        var error = await Assert.ThrowsAsync<BackupException>(() => _store.PutAsync("../outside", new byte[1], None));

        Assert.Equal(BackupReasons.BackupCorrupt, error.Reason);
        Assert.False(File.Exists(_folder.File("outside")));
    }

    [Fact]
    public async Task Location_that_is_a_file_is_reported()
    {
        await File.WriteAllTextAsync(_folder.File("backup"), "");

        var error = await Assert.ThrowsAsync<BackupException>(() => _store.CreateAsync("probe", new byte[1], None));

        Assert.Equal(BackupReasons.StorageUnavailable, error.Reason);
    }

    public void Dispose()
    {
        _store.Dispose();
        _folder.Dispose();
    }
}
