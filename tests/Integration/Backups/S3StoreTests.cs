using System.Security.Cryptography;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests the store, the format and the <c>backup</c> commands on a real SeaweedFS.</summary>
public sealed class S3StoreTests(S3StoreTests.Fixture fixture) : IClassFixture<S3StoreTests.Fixture>
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly string _prefix = $"team a+ü/{RandomNumberGenerator.GetHexString(8)}";

    private SeaweedServer Server =>
        fixture.Server ?? throw new SkipException(TestDependencies.Current.SeaweedSkipReason);

    private S3Location Location =>
        new()
        {
            Bucket = Server.Bucket,
            Prefix = _prefix,
            Endpoint = Server.Endpoint,
            AccessKeyIdFile = Server.AccessKeyIdFile,
            SecretAccessKeyFile = Server.SecretAccessKeyFile,
        };

    [SkippableFact]
    public async Task Store_meets_the_contract()
    {
        using var store = Open(Location);

        await ObjectStoreContract.AssertAsync(store);
    }

    [SkippableFact]
    public async Task Https_works_only_with_the_custom_ca()
    {
        using var trusting = Open(Location with { Endpoint = Server.TlsEndpoint, CaFile = Server.CaFile });
        using var other = Open(Location with { Endpoint = Server.TlsEndpoint });

        await ObjectStoreContract.AssertAsync(trusting);
        var error = await Assert.ThrowsAsync<BackupException>(() => other.GetAsync("probe", None));

        Assert.Contains("TLS handshake", error.Message, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Listing_continues_after_the_first_page()
    {
        using var store = Open(Location);
        var keys = Enumerable.Range(1, 1005).Select(sequence => ObjectKeys.Checkpoint(sequence)).ToList();
        await Parallel.ForEachAsync(keys, async (key, token) => await store.PutAsync(key, Array.Empty<byte>(), token));

        var listed = await store.ListAsync(ObjectKeys.Checkpoints, None).ToListAsync(None);

        Assert.Equal(keys, listed.Select(item => item.Key));
    }

    [SkippableFact]
    public async Task Verify_names_the_object_with_a_flipped_byte_and_the_removed_object()
    {
        using var store = Open(Location);
        var backup = await SampleBackup.CreateAsync(store);
        backup.CreateTopic("orders");
        backup.CreateTopic("payments");
        backup.Produce("orders", 100);
        var flipped = (await backup.CommitAsync()).Packs[0].Key;
        backup.Produce("payments", 100);
        var removed = (await backup.CommitAsync()).Packs[0].Key;
        await backup.Retention(minutes: 0).RunAsync(None);
        Assert.Equal((0, ""), await VerifyAsync());

        var content = (await store.GetAsync(flipped, None))!;
        content[40] ^= 1;
        await store.PutAsync(flipped, content, None);
        await store.DeleteAsync(removed, None);

        var expected = $"""
            {flipped} is corrupt: the hash of the block at byte 0 does not match; it affects orders
            {removed} is missing; it affects payments

            """;
        var (code, output) = await VerifyAsync();
        Assert.Equal(1, code);
        Assert.StartsWith(expected, output);
        Assert.Matches($"orders +0 +0 to 99 .*{flipped}\npayments +0 +0 to 99 .*{removed}", output);
    }

    [SkippableFact]
    public async Task Second_writer_is_fenced_and_its_packs_are_collected()
    {
        using var store = Open(Location);
        var first = await SampleBackup.CreateAsync(store, isEncrypted: true);
        var second = await SampleBackup.CreateAsync(store, isEncrypted: true);
        first.CreateTopic("orders");
        first.Produce("orders", 2);
        second.CreateTopic("orders");
        second.Produce("orders", 5);
        await first.CommitAsync();

        var error = await Assert.ThrowsAsync<BackupException>(() => second.CommitAsync());

        Assert.Equal(BackupReasons.StorageNotOwned, error.Reason);
        Assert.Equal(1, (await first.Retention(minutes: null).RunAsync(None)).DeletedObjects);
        Assert.Equal([0, 1], await first.ReadOffsetsAsync(1, "orders"));
    }

    [SkippableFact]
    public async Task Wrong_credentials_are_reported_without_them_and_corrected_files_need_no_restart()
    {
        using var folder = new TempFolder("credentials");
        await File.WriteAllTextAsync(folder.File("secret"), "hunter2");
        using var store = Open(Location with { SecretAccessKeyFile = folder.File("secret") });

        var error = await Assert.ThrowsAsync<BackupException>(() => SampleBackup.CreateAsync(store));

        Assert.Equal(BackupReasons.StorageAccessDenied, error.Reason);
        Assert.DoesNotContain("hunter2", error.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain(Server.AccessKeyId, error.ToString(), StringComparison.Ordinal);
        await File.WriteAllTextAsync(folder.File("secret"), Server.SecretAccessKey);
        await SampleBackup.CreateAsync(store);
    }

    [SkippableFact]
    public async Task Missing_bucket_is_not_mistaken_for_an_empty_one()
    {
        using var store = Open(Location with { Bucket = "misspelled" });

        var error = await Assert.ThrowsAsync<BackupException>(() => SampleBackup.CreateAsync(store));

        Assert.Contains("The bucket misspelled does not exist", error.Message, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Unreachable_server_is_reported()
    {
        using var closed = LoopbackPort.Reserve();
        using var store = Open(Location with { Endpoint = $"http://{closed.Address}" });

        var error = await Assert.ThrowsAsync<BackupException>(() => SampleBackup.CreateAsync(store));

        Assert.Equal(BackupReasons.StorageUnavailable, error.Reason);
        Assert.Contains($"http://{closed.Address} is unreachable", error.Message, StringComparison.Ordinal);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Outage_is_reported_and_loses_nothing()
    {
        using var store = Open(Location);
        var backup = await SampleBackup.CreateAsync(store);
        backup.CreateTopic("orders");
        backup.Produce("orders", 2);
        await backup.CommitAsync();
        backup.Produce("orders", 1);

        await Server.StopAsync();
        var error = await Record.ExceptionAsync(() => backup.CommitAsync());
        await Server.RestartAsync(None);
        await backup.CommitAsync();

        Assert.Equal(BackupReasons.StorageUnavailable, Assert.IsType<BackupException>(error).Reason);
        Assert.Contains($"{Server.Endpoint} is unreachable", error.Message, StringComparison.Ordinal);
        Assert.Equal([0, 1, 2], await backup.ReadOffsetsAsync(2, "orders"));
    }

    private static S3ObjectStore Open(S3Location location) => new(location, TimeProvider.System, retries: 0);

    private async Task<(int Code, string Output)> VerifyAsync()
    {
        await using var output = new StringWriter { NewLine = "\n" };
        var services = LiveServices.Create() with { Console = new CliConsole(output, TextWriter.Null) };
        string[] arguments =
        [
            "backup",
            "verify",
            $"--from=s3://{Server.Bucket}/{_prefix}",
            $"--endpoint={Server.TlsEndpoint}",
            $"--endpoint-ca-file={Server.CaFile}",
            $"--access-key-id-file={Server.AccessKeyIdFile}",
            $"--secret-access-key-file={Server.SecretAccessKeyFile}",
        ];
        var code = await CommandRunner.InvokeAsync(arguments, services, None);
        return (code, output.ToString());
    }

    public sealed class Fixture : IAsyncLifetime
    {
        /// <summary>Null if SeaweedFS is not installed.</summary>
        public SeaweedServer? Server { get; private set; }

        public async Task InitializeAsync()
        {
            if (TestDependencies.Current.SeaweedSkipReason is null)
                Server = await SeaweedServer.StartAsync(TestDependencies.Current, None);
        }

        public async Task DisposeAsync()
        {
            if (Server is not null)
                await Server.DisposeAsync();
        }
    }
}
