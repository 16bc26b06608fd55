using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

/// <summary>Tests the S3 client against a loopback server that behaves as SeaweedFS cannot be made to.</summary>
public sealed class S3FailureTests : IAsyncLifetime
{
    private const string AccessKeyId = "backup-key-id";
    private const string Secret = "hunter2-secret";

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly TempFolder _folder = new("s3");
    private readonly FakeTimeProvider _time = new();
    private WebApplication _server = null!;
    private S3Location _location = null!;
    private S3ObjectStore _store = null!;
    private RequestDelegate _respond = _ => Task.CompletedTask;

    public async Task InitializeAsync()
    {
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _server = builder.Build();
        _server.Run(context => _respond(context));
        await _server.StartAsync();

        await File.WriteAllTextAsync(_folder.File("id"), AccessKeyId + "\n");
        await File.WriteAllTextAsync(_folder.File("secret"), Secret);
        _location = new S3Location
        {
            Bucket = "backups",
            Prefix = "/production/",
            Endpoint = _server.Urls.Single(),
            AccessKeyIdFile = _folder.File("id"),
            SecretAccessKeyFile = _folder.File("secret"),
        };
        _store = new S3ObjectStore(_location, _time, retries: 0);
    }

    public async Task DisposeAsync()
    {
        _store.Dispose();
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(507, "XMinioStorageFull", BackupReasons.StorageFull)]
    [InlineData(403, "QuotaExceeded", BackupReasons.StorageFull)]
    [InlineData(403, "SignatureDoesNotMatch", BackupReasons.StorageAccessDenied)]
    [InlineData(501, "NotImplemented", BackupReasons.StorageUnsupported)]
    [InlineData(503, "SlowDown", BackupReasons.StorageUnavailable)]
    [InlineData(409, "ConditionalRequestConflict", BackupReasons.StorageUnavailable)]
    public async Task Error_response_is_described_without_the_servers_message(int status, string code, string reason)
    {
        _respond = context =>
        {
            context.Response.StatusCode = status;
            return context.Response.WriteAsync($"<Error><Code>{code}</Code><Message>{AccessKeyId}</Message></Error>");
        };

        var error = await Assert.ThrowsAsync<BackupException>(() => _store.CreateAsync("probe", new byte[1], None));

        Assert.Equal(reason, error.Reason);
        Assert.Contains("write s3://backups/production/probe", error.Message, StringComparison.Ordinal);
        Assert.Contains($"{status} {code}", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(AccessKeyId, error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Not_found_from_another_kind_of_server_is_not_a_missing_object()
    {
        _respond = context =>
        {
            context.Response.StatusCode = 404;
            return context.Response.WriteAsync("default backend");
        };

        var error = await Assert.ThrowsAsync<BackupException>(() => _store.GetAsync("format.json", None));

        Assert.Equal(BackupReasons.StorageUnavailable, error.Reason);
    }

    [Fact]
    public async Task Server_that_ignores_conditions_or_ranges_is_rejected()
    {
        var overwrite = await Assert.ThrowsAsync<BackupException>(() => ObjectStores.ProbeAsync(_store, None));
        var range = await Assert.ThrowsAsync<BackupException>(() => _store.ReadAsync("probe", 1, new byte[1], None));

        Assert.Equal(BackupReasons.StorageUnsupported, overwrite.Reason);
        Assert.Equal(BackupReasons.StorageUnsupported, range.Reason);
    }

    [Fact]
    public async Task Upload_has_no_checksum_header_or_chunked_signature()
    {
        var seen = new ConcurrentQueue<string>();
        _respond = context =>
        {
            foreach (var (name, value) in context.Request.Headers)
                seen.Enqueue($"{name}: {value}".ToLowerInvariant());
            return Task.CompletedTask;
        };

        await _store.CreateAsync("probe", new byte[3], None);

        Assert.Contains("content-length: 3", seen);
        Assert.All(["checksum", "trailer", "chunked", "streaming"], word =>
            Assert.DoesNotContain(word, string.Join('\n', seen), StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Bucket_with_Object_Lock_gets_a_digest_from_its_first_rejection_on()
    {
        var digests = new ConcurrentQueue<string>();
        _respond = context =>
        {
            digests.Enqueue(context.Request.Headers.ContentMD5.ToString());
            if (context.Request.Headers.ContentMD5.Count > 0)
                return Task.CompletedTask;
            context.Response.StatusCode = 400;
            return context.Response.WriteAsync("<Error><Code>InvalidRequest</Code></Error>");
        };

        Assert.True(await _store.CreateAsync("first", "abc"u8.ToArray(), None));
        Assert.True(await _store.CreateAsync("second", "abc"u8.ToArray(), None));

        Assert.Equal(["", "kAFQmDzST7DWlj99KOF/cg==", "kAFQmDzST7DWlj99KOF/cg=="], digests);
    }

    [Fact]
    public async Task Response_that_stalls_in_its_body_times_out()
    {
        var stalled = new TaskCompletionSource();
        _respond = async context =>
        {
            context.Response.ContentLength = 100;
            await context.Response.WriteAsync("start");
            await context.Response.Body.FlushAsync();
            stalled.SetResult();
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        };

        var read = _store.GetAsync("format.json", None);
        await stalled.Task;
        _time.Advance(S3ObjectStore.OperationTimeout);

        var error = await Assert.ThrowsAsync<BackupException>(() => read);
        Assert.Contains("did not respond within 120 seconds", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Response_that_is_cut_off_is_an_outage_and_not_corruption()
    {
        _respond = context =>
        {
            context.Response.StatusCode = 206;
            context.Response.ContentLength = 100;
            return context.Response.WriteAsync("start");
        };

        var error = await Assert.ThrowsAsync<BackupException>(() => _store.ReadAsync("pack", 1, new byte[100], None));

        Assert.Equal(BackupReasons.StorageUnavailable, error.Reason);
    }

    [Fact]
    public async Task Credential_file_with_several_lines_is_rejected_without_quoting_it()
    {
        await File.WriteAllTextAsync(_folder.File("id"), $"{AccessKeyId}\n{Secret}\n");

        var error = await Assert.ThrowsAsync<BackupException>(() => _store.GetAsync("format.json", None));

        Assert.Equal(BackupReasons.StorageAccessDenied, error.Reason);
        Assert.DoesNotContain(Secret, error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Endpoint_with_a_password_is_rejected_without_quoting_it()
    {
        var location = _location with { Endpoint = $"http://admin:{Secret}@{new Uri(_location.Endpoint!).Authority}" };

        var error = Assert.Throws<BackupException>(() => new S3ObjectStore(location, _time));

        Assert.DoesNotContain(Secret, error.ToString(), StringComparison.Ordinal);
    }
}
