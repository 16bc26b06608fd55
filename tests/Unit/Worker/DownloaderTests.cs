using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Worker.Downloads;

namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>
/// Runs the program of the download container against a server with a private CA. Only the proxy resolves its name.
/// </summary>
public sealed class DownloaderTests : IAsyncLifetime, IDisposable
{
    private const string Server = "https://files.test";

    private static readonly byte[] Jar = [.. "jar"u8];

    private readonly TempFolder _folder = new("downloads");
    private readonly CertificateAuthority _ca = new("company");
    private readonly StringWriter _log = new();
    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);
    private readonly FileServer _server;
    private readonly TunnelProxy _proxy;

    public DownloaderTests()
    {
        _server = new FileServer(Jar, "127.0.0.1", _ca.IssueServerCertificate("files.test"));
        _proxy = new TunnelProxy(_server.Url.Port);
        _variables["HTTPS_PROXY"] = _proxy.Url;
        _variables["SSL_CERT_FILE"] = _folder.File("ca.crt");
    }

    private Download Plugin =>
        new("plugin jdbc", $"{Server}/file", _folder.File("plugins/jdbc/1.jar"))
        {
            Sha512 = Convert.ToHexStringLower(SHA512.HashData(Jar)),
        };

    private Download Exporter =>
        new("the JMX exporter", $"{Server}/file", _folder.File("exporter.jar"))
        {
            Sha256 = _server.Sha256,
            Cache = _folder.File("volume/facts/exporter.jar"),
            IsOptional = true,
        };

    private string Report => File.Exists(_folder.File("report")) ? File.ReadAllText(_folder.File("report")) : "";

    public Task InitializeAsync() => File.WriteAllTextAsync(_folder.File("ca.crt"), _ca.CertificatePem);

    public async Task DisposeAsync()
    {
        await _proxy.DisposeAsync();
        await _server.DisposeAsync();
    }

    public void Dispose()
    {
        _log.Dispose();
        _ca.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Jars_and_archives_are_installed_through_the_proxy_also_after_a_restart()
    {
        _server.Files["/zip"] = await ZipAsync("lib/a.jar");
        _server.Files["/tgz"] = await TgzAsync("./lib/b.jar");
        Download[] downloads = [Plugin, Archive("zip"), Archive("tgz")];

        Assert.Equal(0, await RunAsync(downloads));
        Assert.Equal(0, await RunAsync(downloads));

        var plugins = _folder.File("plugins");
        var files = Directory
            .GetFiles(plugins, "*", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
            .ToList();
        Assert.Equal(
            ["jdbc/1.jar", "jdbc/lib/a.jar", "jdbc/lib/b.jar"],
            files.Select(file => Path.GetRelativePath(plugins, file))
        );
        Assert.All(files, file => Assert.Equal(Jar, File.ReadAllBytes(file)));
        Assert.Equal(Enumerable.Repeat("files.test:443", 6), _proxy.Tunnels);
        Assert.Empty(Report);
    }

    [Theory]
    [InlineData("zip")]
    [InlineData("tgz")]
    public async Task Archive_cannot_write_outside_its_folder(string type)
    {
        _server.Files[$"/{type}"] = type == "zip" ? await ZipAsync("../a.jar") : await TgzAsync("../a.jar");

        Assert.Equal(1, await RunAsync(Archive(type)));

        Assert.Contains("outside", Report, StringComparison.Ordinal);
        Assert.False(File.Exists(_folder.File("plugins/a.jar")));
    }

    [Theory]
    [InlineData("path", "files.test returned HTTP 404")]
    [InlineData("content", "does not match its checksum; its SHA512 is ")]
    [InlineData("CA", "(for a private CA, set SSL_CERT_FILE)")]
    [InlineData("CA file", "missing.crt")]
    [InlineData("password", "407")]
    [InlineData("loop", "redirected more than 20 times")]
    public async Task Failed_plugin_stops_the_pod_with_the_cause_and_without_the_password(string fault, string cause)
    {
        if (fault == "path")
            _server.Files.Clear();
        if (fault == "content")
            _server.Files["/file"] = [1];
        if (fault == "CA")
            _variables.Remove("SSL_CERT_FILE");
        if (fault == "CA file")
            _variables["SSL_CERT_FILE"] = _folder.File("missing.crt");
        if (fault == "password")
            _variables["HTTPS_PROXY"] = _proxy.Url.Replace("@", "-old@", StringComparison.Ordinal);
        if (fault == "loop")
            _server.Redirects["/file"] = "/file";

        Assert.Equal(1, await RunAsync(Plugin));

        Assert.StartsWith("cannot download plugin jdbc from files.test: ", Report, StringComparison.Ordinal);
        Assert.Contains(cause, Report, StringComparison.Ordinal);
        Assert.DoesNotContain(TunnelProxy.Password, Report + _log, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(_folder.File("plugins/jdbc")));
    }

    [Fact]
    public async Task Redirect_selects_its_own_proxy_and_gets_no_credentials()
    {
        _variables["NO_PROXY"] = "127.0.0.0/8";
        _server.Redirects["/release"] = _server.Url.AbsoluteUri;

        Assert.Equal(0, await RunAsync(Plugin with { Url = "https://etl:token@files.test/release" }));

        Assert.Single(_proxy.Tunnels);
        var login = $"Authorization: Basic {Convert.ToBase64String("etl:token"u8)}";
        Assert.Equal([true, false], _server.Requests.Select(request => request.Contains(login)));
    }

    [Fact]
    public async Task Redirect_to_plain_HTTP_requires_a_checksum()
    {
        await using var plain = new FileServer(Jar, "127.0.0.1");
        _server.Redirects["/file"] = plain.Url.AbsoluteUri;

        Assert.Equal(0, await RunAsync(Plugin));
        Assert.Equal(1, await RunAsync(Plugin with { Sha512 = null }));

        Assert.Single(plain.Requests);
    }

    [Fact]
    public async Task Exporter_on_the_volume_needs_no_server()
    {
        Assert.Equal(0, await RunAsync(Exporter));
        File.Delete(Exporter.Path);
        _server.Files.Clear();

        Assert.Equal(0, await RunAsync(Exporter));

        Assert.Equal(Jar, await File.ReadAllBytesAsync(Exporter.Path));
        Assert.Single(_server.Requests);
    }

    [Fact]
    public async Task Damaged_copy_on_the_volume_is_replaced()
    {
        _folder.CreateFolder("volume/facts");
        await File.WriteAllTextAsync(Exporter.Cache!, "a longer file");

        Assert.Equal(0, await RunAsync(Exporter));

        Assert.Equal(Jar, await File.ReadAllBytesAsync(Exporter.Path));
        Assert.Equal(Jar, await File.ReadAllBytesAsync(Exporter.Cache!));
    }

    [Fact]
    public async Task Exporter_is_installed_although_the_volume_cannot_be_written()
    {
        await File.WriteAllTextAsync(_folder.File("volume"), "");

        Assert.Equal(0, await RunAsync(Exporter));

        Assert.Equal(Jar, await File.ReadAllBytesAsync(Exporter.Path));
        Assert.Empty(Report);
    }

    [Fact]
    public async Task Node_starts_without_an_exporter_that_has_another_checksum()
    {
        _server.Files["/file"] = [1];

        Assert.Equal(0, await RunAsync(Exporter));

        Assert.Contains("the JMX exporter from files.test: the file does not match", Report, StringComparison.Ordinal);
        Assert.False(File.Exists(Exporter.Path) || File.Exists(Exporter.Cache));
    }

    [Fact]
    public async Task Pod_starts_after_its_list_was_removed() =>
        Assert.Equal(0, await CreateDownloader().RunAsync(_folder.File("removed.json"), default));

    private Download Archive(string type) =>
        new("plugin jdbc", $"{Server}/{type}", _folder.File("plugins/jdbc")) { Archive = type };

    private Downloader CreateDownloader() => new(_variables.GetValueOrDefault, _log, _folder.File("report"));

    private async Task<int> RunAsync(params Download[] downloads)
    {
        await File.WriteAllTextAsync(_folder.File("list.json"), DownloadContainer.RenderFile(downloads));
        return await CreateDownloader().RunAsync(_folder.File("list.json"), default);
    }

    private static async Task<byte[]> ZipAsync(string name)
    {
        using var archive = new MemoryStream();
        await using (var zip = new ZipArchive(archive, ZipArchiveMode.Create))
        await using (var entry = await zip.CreateEntry(name).OpenAsync())
            await entry.WriteAsync(Jar);
        return archive.ToArray();
    }

    /// <summary>The first entry is the folder itself, as after <c>tar -C folder .</c>.</summary>
    private static async Task<byte[]> TgzAsync(string name)
    {
        using var archive = new MemoryStream();
        using var content = new MemoryStream(Jar);
        await using (var gzip = new GZipStream(archive, CompressionMode.Compress))
        await using (var tar = new TarWriter(gzip))
        {
            await tar.WriteEntryAsync(new GnuTarEntry(TarEntryType.Directory, "./"));
            await tar.WriteEntryAsync(new GnuTarEntry(TarEntryType.RegularFile, name) { DataStream = content });
        }

        return archive.ToArray();
    }
}
