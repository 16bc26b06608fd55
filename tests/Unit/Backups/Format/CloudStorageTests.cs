using System.Security.Cryptography;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

/// <summary>Tests the S3 client against loopback servers that imitate what is specific to a cloud provider.</summary>
public sealed class CloudStorageTests : IAsyncLifetime
{
    private readonly TempFolder _folder = new("cloud");
    private readonly ConcurrentDictionary<string, string> _objects = new();
    private readonly ConcurrentQueue<Dictionary<string, string>> _requests = new();
    private WebApplication _server = null!;
    private S3Location _location = null!;
    private RequestDelegate _respond = _ => Task.CompletedTask;

    public async Task InitializeAsync()
    {
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _server = builder.Build();
        _server.Run(context =>
        {
            _requests.Enqueue(
                context.Request.Headers.ToDictionary(
                    header => header.Key.ToLowerInvariant(),
                    header => $"{header.Value}"
                )
            );
            return _respond(context);
        });
        await _server.StartAsync();
        await File.WriteAllTextAsync(_folder.File("id"), "backup");
        await File.WriteAllTextAsync(_folder.File("secret"), "pencil");
        _location = new S3Location
        {
            Bucket = "backups",
            Prefix = "team a",
            Endpoint = _server.Urls.Single(),
            AccessKeyIdFile = _folder.File("id"),
            SecretAccessKeyFile = _folder.File("secret"),
        };
    }

    public async Task DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Google_Cloud_Storage_rejects_the_second_creation_of_a_key()
    {
        _respond = RespondAsGoogleAsync;
        using var store = new S3ObjectStore(_location, TimeProvider.System);

        await ObjectStores.ProbeAsync(store, default);

        Assert.True(await store.CreateAsync("checkpoint", "first"u8.ToArray(), default));
        Assert.False(await store.CreateAsync("checkpoint", "second"u8.ToArray(), default));
        Assert.Equal("first", _objects["/backups/team a/checkpoint"]);
        await store.PutAsync("checkpoint", "third"u8.ToArray(), default);
        Assert.Equal("third", _objects["/backups/team a/checkpoint"]);
    }

    [Fact]
    public async Task Signature_for_Google_equals_that_of_curl()
    {
        _respond = RespondAsGoogleAsync;
        var hash = Convert.ToHexStringLower(SHA256.HashData("abc"u8));
        string[] curl =
        [
            .. "--silent --show-error --noproxy * --aws-sigv4 goog:goog:auto:storage --user backup:pencil".Split(' '),
            .. $"-X PUT -d abc -H x-goog-if-generation-match:0 -H x-goog-content-sha256:{hash}".Split(' '),
            $"{_location.Endpoint}/backups/pack",
        ];
        (await ToolRun.RunAsync("curl", curl, default)).EnsureSuccess();
        var expected = _requests.Single();
        var signedAt = DateTimeOffset.ParseExact(
            expected["x-goog-date"],
            "yyyyMMddTHHmmssK",
            CultureInfo.InvariantCulture
        );
        using var store = new S3ObjectStore(_location with { Prefix = "" }, new FakeTimeProvider(signedAt));

        await store.GetAsync("format.json", default);
        await store.CreateAsync("pack", "abc"u8.ToArray(), default);

        Assert.Equal(expected["authorization"], _requests.Last()["authorization"]);
    }

    [Theory]
    [InlineData(null, null, null)]
    [InlineData("AES256", null, "AES256")]
    [InlineData(null, "alias/kafka", "aws:kms")]
    [InlineData("aws:kms:dsse", "alias/kafka", "aws:kms:dsse")]
    public async Task Only_writes_request_server_side_encryption(string? encryption, string? keyId, string? expected)
    {
        using var store = new S3ObjectStore(
            _location with
            {
                ServerSideEncryption = encryption,
                KmsKeyId = keyId,
            },
            TimeProvider.System
        );

        await store.CreateAsync("pack", "abc"u8.ToArray(), default);
        await store.PutAsync("pin", "abc"u8.ToArray(), default);
        await store.GetAsync("pin", default);

        Assert.Equal([expected, expected, null], ValuesOf("x-amz-server-side-encryption"));
        Assert.Equal([keyId, keyId, null], ValuesOf("x-amz-server-side-encryption-aws-kms-key-id"));

        IEnumerable<string?> ValuesOf(string header) => _requests.Select(request => request.GetValueOrDefault(header));
    }

    [Fact]
    public async Task Cli_exchanges_the_token_of_an_SSO_profile_for_credentials()
    {
        // The cache file is named after the SHA-1 hash of the session's name.
        await File.WriteAllTextAsync(
            Path.Combine(_folder.CreateFolder(".aws/sso/cache"), "3c72abbe626f27d174d80fc434b851cce7bde6d3.json"),
            $$"""
            {"startUrl": "{{_location.Endpoint}}", "region": "eu-west-1",
             "accessToken": "session-token", "expiresAt": "2099-01-01T00:00:00Z"}
            """
        );
        const string Credentials = """
            {"roleCredentials": {"accessKeyId": "ROLEKEY", "secretAccessKey": "pencil",
             "sessionToken": "role-token", "expiration": 4070908800000}}
            """;
        _respond = context =>
            context.Request.Headers["x-amz-sso_bearer_token"] == "session-token"
                ? context.Response.WriteAsync(Credentials)
                : FailAsync(context, 404, "NoSuchBucket");

        var run = await ListWithProfileAsync(
            $"""
            sso_session = platform
            sso_account_id = 111122223333
            sso_role_name = backup
            [sso-session platform]
            sso_start_url = {_location.Endpoint}
            sso_region = eu-west-1
            """
        );

        Assert.True(run.Error.Contains("The bucket backups does not exist", StringComparison.Ordinal), run.Error);
        Assert.Contains("Credential=ROLEKEY/", _requests.Last()["authorization"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cli_names_the_remedy_for_a_profile_of_aws_login()
    {
        var run = await ListWithProfileAsync("region = eu-west-1\nlogin_session = arn:aws:iam::111122223333:user/anna");

        Assert.True(run.Error.Contains("aws configure export-credentials", StringComparison.Ordinal), run.Error);
    }

    /// <summary>Every AWS endpoint and the proxy are the loopback server, so no request leaves the machine.</summary>
    private async Task<ToolRun> ListWithProfileAsync(string profile)
    {
        await File.WriteAllTextAsync(
            Path.Combine(_folder.CreateFolder(".aws"), "config"),
            $"[profile ops]\n{profile}\n"
        );
        var environment = Environment
            .GetEnvironmentVariables()
            .Keys.Cast<string>()
            .Where(name => name.StartsWith("AWS_", StringComparison.Ordinal))
            .ToDictionary(name => name, string? (_) => null);
        environment["HOME"] = _folder.Path;
        environment["AWS_PROFILE"] = "ops";
        environment["AWS_EC2_METADATA_DISABLED"] = "true";
        environment["AWS_ENDPOINT_URL"] = environment["https_proxy"] = _location.Endpoint;
        environment["no_proxy"] = "127.0.0.1";
        string[] list = ["backup", "list", "--from=s3://backups", $"--endpoint={_location.Endpoint}"];
        return await ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), .. list], default, environment);
    }

    private static Task FailAsync(HttpContext context, int status, string code)
    {
        context.Response.StatusCode = status;
        return context.Response.WriteAsync($"<Error><Code>{code}</Code></Error>");
    }

    private async Task RespondAsGoogleAsync(HttpContext context)
    {
        var request = context.Request;
        context.Response.Headers["X-GUploader-UploadID"] = "upload";
        using var body = new StreamReader(request.Body);
        var content = await body.ReadToEndAsync();
        if (HasHeaders("x-amz-") && HasHeaders("x-goog-"))
            await FailAsync(context, 400, "ExcessHeaderValues");
        else if (request.Method == "GET")
            await FailAsync(context, 404, "NoSuchKey");
        else if (request.Headers["x-goog-if-generation-match"] == "0" && _objects.ContainsKey(request.Path.Value!))
            await FailAsync(context, 412, "PreconditionFailed");
        else
            _objects[request.Path.Value!] = content;

        bool HasHeaders(string prefix) =>
            request.Headers.Keys.Any(name => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
    }
}
