using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Worker.Downloads;

/// <summary>The program of the <see cref="DownloadContainer"/>. Not thread-safe.</summary>
/// <param name="variable">Returns an environment variable, or null if it is not set.</param>
/// <param name="reportFile">Receives a failure, which reaches the status as the termination message.</param>
internal sealed class Downloader(Func<string, string?> variable, TextWriter log, string reportFile)
{
    private const int MaxRedirects = 20;

    /// <summary>A node waits no longer for a file that it can start without.</summary>
    private static readonly TimeSpan OptionalTimeout = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan RequiredTimeout = TimeSpan.FromMinutes(10);

    /// <summary>Fetches the downloads of a list. Returns the exit code, which is 1 if a required one failed.</summary>
    public async Task<int> RunAsync(string listFile, CancellationToken cancellationToken)
    {
        // The ConfigMap loses the list before the pods of the previous template are replaced.
        if (!File.Exists(listFile))
            return 0;
        var json = await File.ReadAllTextAsync(listFile, cancellationToken);
        var downloads = JsonSerializer.Deserialize<Download[]>(json, ResourceJson.Options)!;
        // A restarted container starts over, and it could not overwrite the read-only files of an archive.
        foreach (var folder in downloads.Select(download => download.Path).Where(Directory.Exists))
            Directory.Delete(folder, recursive: true);

        foreach (var download in downloads)
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            timeout.CancelAfter(download.IsOptional ? OptionalTimeout : RequiredTimeout);
            try
            {
                await InstallAsync(download, timeout.Token);
                await log.WriteLineAsync($"Installed {download.Name} in {download.Path}", cancellationToken);
            }
            catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
            {
                // The path and the query of a URL can contain a token too.
                var server = Uri.TryCreate(download.Url, UriKind.Absolute, out var url) ? url.Authority : "its URL";
                var message = $"cannot download {download.Name} from {server}: {Describe(failure)}";
                await log.WriteLineAsync(message, cancellationToken);
                await File.WriteAllTextAsync(reportFile, message, cancellationToken);
                if (!download.IsOptional)
                    return 1;
            }
        }

        return 0;
    }

    private async Task InstallAsync(Download download, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(download.Path)!);
        await using var content = File.Create($"{download.Path}.download", 1 << 16, FileOptions.DeleteOnClose);
        if (!await ReadCacheAsync(download, content, cancellationToken))
        {
            content.SetLength(0);
            await FetchAsync(download, content, cancellationToken);
            if (await FindMismatchAsync(download, content, cancellationToken) is { } mismatch)
                throw new InvalidDataException(mismatch);
            await WriteCacheAsync(download, content, cancellationToken);
        }

        content.Position = 0;
        if (download.Archive is null)
        {
            await SaveAsync(content, download.Path, cancellationToken);
        }
        else if (download.Archive == "zip")
        {
            await ZipFile.ExtractToDirectoryAsync(content, download.Path, overwriteFiles: true, cancellationToken);
        }
        else
        {
            Directory.CreateDirectory(download.Path);
            await using var tar = new GZipStream(content, CompressionMode.Decompress, leaveOpen: true);
            await TarFile.ExtractToDirectoryAsync(tar, download.Path, overwriteFiles: true, cancellationToken);
        }
    }

    /// <summary>Follows redirects itself, because <c>NO_PROXY</c> and the credentials apply to each host.</summary>
    private async Task FetchAsync(Download download, Stream content, CancellationToken cancellationToken)
    {
        var (url, tls) = (new Uri(download.Url), ReadTrust());
        for (var redirects = 0; redirects <= MaxRedirects; redirects++)
        {
            using var client = new HttpClient(HttpHandlers.Create(ProxyEnvironment.ForGit(url, variable), tls));
            client.DefaultRequestHeaders.UserAgent.ParseAdd("gitopskafka");
            if (url.UserInfo.Length > 0)
            {
                var login = Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(url.UserInfo)));
                client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Basic", login);
            }

            using var response = await client.GetAsync(
                url,
                HttpCompletionOption.ResponseHeadersRead,
                cancellationToken
            );
            if (response.StatusCode == HttpStatusCode.OK)
            {
                await response.Content.CopyToAsync(content, cancellationToken);
                return;
            }

            if ((int)response.StatusCode / 100 != 3 || response.Headers.Location is not { } location)
                throw new HttpRequestException($"{url.Authority} returned HTTP {(int)response.StatusCode}");
            url = new Uri(url, location);
            if (url.Scheme != Uri.UriSchemeHttps && (download.Sha256 ?? download.Sha512) is null)
                throw new HttpRequestException("a redirect to a URL without TLS requires a checksum");
        }

        throw new HttpRequestException($"the server redirected more than {MaxRedirects} times");
    }

    /// <returns>Null if only the CAs of the system are trusted.</returns>
    private SslClientAuthenticationOptions? ReadTrust()
    {
        if (variable(DownloadContainer.CaVariable) is not { Length: > 0 } file)
            return null;
        using var system = new X509Store(StoreName.Root, StoreLocation.LocalMachine, OpenFlags.ReadOnly);
        var trusted = system.Certificates;
        trusted.ImportFromPemFile(file);
        return TrustAnchors.CreateOptions(trusted);
    }

    private async Task<bool> ReadCacheAsync(Download download, Stream content, CancellationToken cancellationToken)
    {
        if (!File.Exists(download.Cache))
            return false;
        try
        {
            await using var cached = File.OpenRead(download.Cache);
            await cached.CopyToAsync(content, cancellationToken);
            return await FindMismatchAsync(download, content, cancellationToken) is null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            await log.WriteLineAsync(
                $"Failed to read the copy of {download.Name}: {failure.Message}",
                cancellationToken
            );
            return false;
        }
    }

    /// <summary>A full or failed volume only costs another download at the next start.</summary>
    private async Task WriteCacheAsync(Download download, Stream content, CancellationToken cancellationToken)
    {
        if (download.Cache is null)
            return;
        try
        {
            await SaveAsync(content, download.Cache, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            await log.WriteLineAsync($"Failed to keep a copy of {download.Name}: {failure.Message}", cancellationToken);
        }
    }

    /// <summary>Writes the file atomically, because a JVM does not start with a truncated agent.</summary>
    private static async Task SaveAsync(Stream content, string path, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        content.Position = 0;
        await using (var file = File.Create($"{path}.tmp"))
            await content.CopyToAsync(file, cancellationToken);
        File.Move($"{path}.tmp", path, overwrite: true);
    }

    private static async Task<string?> FindMismatchAsync(
        Download download,
        Stream content,
        CancellationToken cancellationToken
    )
    {
        if ((download.Sha512 ?? download.Sha256) is not { } expected)
            return null;
        var algorithm = download.Sha512 is null ? HashAlgorithmName.SHA256 : HashAlgorithmName.SHA512;
        content.Position = 0;
        var hash = await CryptographicOperations.HashDataAsync(algorithm, content, cancellationToken);
        var actual = Convert.ToHexStringLower(hash);
        return actual == expected ? null : $"the file does not match its checksum; its {algorithm} is {actual}";
    }

    /// <summary>No exception contains the password of the proxy, because <see cref="ProxyServer"/> hides it.</summary>
    private static string Describe(Exception failure) =>
        failure switch
        {
            OperationCanceledException => "the download timed out",
            HttpRequestException { InnerException: AuthenticationException tls } =>
                $"{tls.Message.TrimEnd('.')} (for a private CA, set {DownloadContainer.CaVariable})",
            HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } =>
                $"the TLS handshake failed: {failure.GetBaseException().Message.TrimEnd('.')}",
            _ => failure.Message.TrimEnd('.'),
        };
}
