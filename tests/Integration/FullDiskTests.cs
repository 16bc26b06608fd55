using System.Security.Cryptography;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Clients.Bus.Spooling;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the spool, the copy of a repository and a backup on a disk that other files fill up.</summary>
public sealed class FullDiskTests
{
    private const int DiskBytes = 256 * 1024;

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    public Task Spool_resumes_once_a_full_disk_has_free_space() =>
        RunOnSmallDiskAsync(async disk =>
        {
            ChainHead head;
            using (var spool = Open(disk))
            {
                await spool.AppendAsync(Seal(1));
                await FillAsync(disk);
                var written = 1;
                await Assert.ThrowsAsync<SpoolException>(async () =>
                {
                    for (; written < 1000; written++)
                        await spool.AppendAsync(Seal(1));
                });
                Assert.Equal(written, spool.Head.Sequence);

                Free(disk);
                await spool.AppendAsync(Seal(1));
                head = spool.Head;
                Assert.Equal(written + 1, head.Sequence);
            }

            using var reopened = Open(disk);
            Assert.Equal(head, reopened.Head);
            Assert.Equal(head.Sequence, reopened.PendingCount);
        });

    /// <summary>Some events of the batch were written before the disk was full.</summary>
    [SkippableFact]
    public Task Batch_that_did_not_fit_is_absent_after_a_restart() =>
        RunOnSmallDiskAsync(async disk =>
        {
            ChainHead head;
            using (var spool = Open(disk))
            {
                await spool.AppendAsync(Seal(1));
                head = spool.Head;
                await FillAsync(disk);
                await Assert.ThrowsAsync<SpoolException>(() => spool.AppendAsync(Seal(200)));
            }

            Free(disk);
            using var reopened = Open(disk);
            Assert.Equal(head, reopened.Head);
        });

    [SkippableFact]
    public Task Backup_reports_a_full_volume_and_resumes_without_loss() =>
        RunOnSmallDiskAsync(async disk =>
        {
            using var store = new VolumeObjectStore(disk, TimeProvider.System);
            var backup = await SampleBackup.CreateAsync(store);
            backup.Compress = false;
            backup.CreateTopic("orders");
            backup.Produce("orders", 1000);
            await FillAsync(disk);

            var error = await Assert.ThrowsAsync<BackupException>(() => backup.CommitAsync());
            Free(disk);
            await backup.CommitAsync();

            Assert.Equal(BackupReasons.StorageFull, error.Reason);
            Assert.Equal(1000, (await backup.ReadOffsetsAsync(1, "orders")).Count);
        });

    /// <summary>The history names the commit that changed each resource, so the audit log depends on it.</summary>
    [SkippableFact]
    public Task Reconciler_fetches_the_history_again_once_a_full_disk_has_free_space() =>
        RunOnSmallDiskAsync(async disk =>
        {
            Skip.If(TestDependencies.Current.GitSkipReason is not null, TestDependencies.Current.GitSkipReason);
            await using var server = await GitServer.StartAsync(None);
            var repository = await server.CreateRepositoryAsync("platform", None);
            using var origin = new OriginRepository(repository.Path);
            using var source = new GitSourceFixture(repository.GitUrl, options => options.CacheDirectory = disk);
            origin.Commit("main", ("orders.yaml", "orders"));
            await source.ReadAsync();
            await File.WriteAllBytesAsync(Path.Combine(disk, "others"), new byte[new DriveInfo(disk).TotalFreeSpace]);
            // The source makes room by discarding its copy, so the commit must be too large for that room.
            origin.Commit("main", ("invoices.yaml", RandomNumberGenerator.GetHexString(32 * 1024)));
            await source.AssertReadFailsAsync();

            Free(disk);
            origin.Commit("main", ("refunds.yaml", "refunds"));
            var revision = await source.ReadAsync();

            using var copy = new LibGit2Sharp.Repository(Directory.GetDirectories(disk, "*.git").Single());
            var tip = new LibGit2Sharp.CommitFilter { IncludeReachableFrom = revision.Commit.Sha };
            Assert.Equal(3, copy.Commits.QueryBy(tip).Count());
        });

    private static async Task RunOnSmallDiskAsync(Func<string, Task> test)
    {
        Skip.IfNot(Environment.IsPrivilegedProcess, "mounting a small tmpfs requires root");
        using var folder = new TempFolder("disk");
        var disk = folder.CreateFolder("small");
        (
            await ToolRun.RunAsync("mount", ["-t", "tmpfs", "-o", $"size={DiskBytes}", "tmpfs", disk], None)
        ).EnsureSuccess();
        try
        {
            await test(disk);
        }
        finally
        {
            (await ToolRun.RunAsync("umount", [disk], None)).EnsureSuccess();
        }
    }

    /// <summary>Fills the disk, but leaves space for a few events.</summary>
    private static Task FillAsync(string disk) =>
        File.WriteAllBytesAsync(Path.Combine(disk, "others"), new byte[DiskBytes - (16 * 1024)]);

    private static void Free(string disk) => File.Delete(Path.Combine(disk, "others"));

    private static EventSpool Open(string folder) =>
        EventSpool.Open(folder, "reconciler", 1 << 20, NullLogger.Instance);

    private static Func<ChainHead, IReadOnlyList<SealedEvent>> Seal(int count) =>
        head =>
        {
            var events = new List<SealedEvent>();
            for (; events.Count < count; head = events[^1].Head)
            {
                var change = new PlatformEvent.ChangeUnchanged(
                    $"change-{head.Sequence}",
                    ResourceKey.Of("KafkaTopic", "streaming", "orders.v1")
                );
                events.Add(
                    EventChain.Seal(change, DateTimeOffset.UnixEpoch, "/reconciler/platform", head, traceParent: null)
                );
            }

            return events;
        };
}
