using System.Security.Cryptography;

namespace GitOpsKafka.Tests.Integration.Dependencies;

/// <summary>Tests <c>tests/cluster/download</c>. All URLs point to loopback.</summary>
public sealed class DownloadTests : IDisposable
{
    private const string Name = "kafka-4.3.1.tgz";
    private const string FileName = "kafka_2.13-4.3.1.tgz";

    private static readonly byte[] Content = RandomNumberGenerator.GetBytes(1000);

    private readonly TempFolder _folder = new("download");

    /// <summary>A port on which nothing listens.</summary>
    private readonly LoopbackPort _closedPort = LoopbackPort.Reserve();

    private string Target => _folder.File(Name);

    private string Unreachable => $"http://{_closedPort.Address}";

    public void Dispose()
    {
        _closedPort.Dispose();
        _folder.Dispose();
    }

    [SkippableTheory]
    [InlineData("SHA256")]
    [InlineData("SHA512")]
    public async Task Mirror_replaces_the_listed_hosts(string algorithm)
    {
        await using var origin = new MirrorServer(Content);
        await using var mirror = new MirrorServer(Content);

        var run = await DownloadAsync($"{mirror.Address}/files/", [origin.Address], algorithm);

        await AssertDownloadedAsync(run);
        Assert.Equal([($"/files/{FileName}", 0)], mirror.Requests);
        Assert.Empty(origin.Requests);
    }

    [SkippableFact]
    public async Task Next_host_is_tried_if_one_is_unreachable_or_has_a_wrong_file()
    {
        await using var wrong = new MirrorServer([.. Content, 0]);
        await using var right = new MirrorServer(Content);

        await AssertDownloadedAsync(await DownloadAsync(mirror: null, [Unreachable, wrong.Address, right.Address]));
    }

    [SkippableFact]
    public async Task File_with_a_wrong_checksum_is_deleted()
    {
        await using var mirror = new MirrorServer([.. Content, 0]);

        var run = await DownloadAsync(mirror.Address, [Unreachable]);

        AssertFailed(run, $"instead of {Convert.ToHexStringLower(SHA512.HashData(Content))}");
        Assert.False(File.Exists($"{Target}.part"));
    }

    [SkippableFact]
    public async Task Interrupted_download_is_resumed_by_retries_and_by_the_next_run()
    {
        await using var mirror = new MirrorServer(Content) { MaxBytesPerResponse = 250 };

        AssertFailed(await DownloadAsync(mirror.Address, [Unreachable]), "curl: (18)");
        await AssertDownloadedAsync(await DownloadAsync(mirror.Address, [Unreachable]));

        Assert.Equal([0, 250, 500, 750], mirror.Requests.Select(request => request.Offset));
    }

    [SkippableFact]
    public async Task Interrupted_download_restarts_if_the_server_cannot_resume()
    {
        await File.WriteAllBytesAsync($"{Target}.part", Content[..250]);
        await using var mirror = new MirrorServer(Content) { CanResume = false };

        await AssertDownloadedAsync(await DownloadAsync(mirror.Address, [Unreachable]));
    }

    [SkippableFact]
    public async Task Unreachable_mirror_is_reported_without_its_credentials()
    {
        await using var origin = new MirrorServer(Content);

        var run = await DownloadAsync($"http://reader:s3cret@{_closedPort.Address}", [origin.Address]);

        AssertFailed(run, $"{_closedPort.Address}/{FileName}: curl: (7)");
        Assert.DoesNotContain("s3cret", run.Error, StringComparison.Ordinal);
        Assert.Empty(origin.Requests);
    }

    private async Task<ToolRun> DownloadAsync(string? mirror, string[] hosts, string algorithm = "SHA512")
    {
        var checksum = CryptographicOperations.HashData(new HashAlgorithmName(algorithm), Content);
        var urls = string.Join(' ', hosts.Select(host => $"{host}/kafka/{FileName}"));
        var list = _folder.File("downloads.txt");
        await File.WriteAllTextAsync(list, $"{Name} {Convert.ToHexStringLower(checksum)} {urls}\n");
        var run = await ToolRun.RunAsync(
            Path.Combine(Checkout.Root, "tests", "cluster", "download"),
            [Name, Target],
            CancellationToken.None,
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["GITOPSKAFKA_DOWNLOADS"] = list,
                ["GITOPSKAFKA_MIRROR"] = mirror,
                ["no_proxy"] = "*",
            }
        );
        Skip.If(run.Error.Contains("curl is not installed", StringComparison.Ordinal), "curl is not installed");
        return run;
    }

    private async Task AssertDownloadedAsync(ToolRun run)
    {
        run.EnsureSuccess();
        Assert.Equal(Content, await File.ReadAllBytesAsync(Target));
        Assert.False(File.Exists($"{Target}.part"));
    }

    private void AssertFailed(ToolRun run, string message)
    {
        Assert.Equal(1, run.ExitCode);
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(Target));
    }
}
