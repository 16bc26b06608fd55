using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git.Fetching;
using Renci.SshNet.Common;

namespace GitOpsKafka.Reconciler.Git.Protocol;

/// <summary>
/// Lists references and downloads packs during one poll, over any transport. The fetch of LibGit2Sharp is not used
/// for servers: it cannot fetch shallowly into an existing copy. Blocks. Not thread-safe.
/// </summary>
internal sealed class UploadPackClient(
    GitUrl url,
    Func<IGitRemote> connect,
    Func<string, bool> needsTag,
    StallTimer stall,
    CancellationToken cancellationToken
) : IDisposable
{
    private const long MaxAdvertisementBytes = 1L << 30;

    private static readonly string[] NotFoundTexts =
    [
        "not exported",
        "not found",
        "not be found",
        "no such",
        "not exist",
        "not appear to be a git repository",
    ];
    private static readonly string[] DeniedTexts = ["denied", "permission", "unauthorized", "authenticat", "forbidden"];

    private IGitRemote? _remote;
    private RefAdvertisement? _advertisement;

    /// <summary>Returns what the server advertises, and connects first if necessary.</summary>
    /// <exception cref="DesiredSourceException">
    /// The server is unreachable, denies access or is not a Git server.
    /// </exception>
    public RefAdvertisement List() =>
        _advertisement ??= Exchange(() =>
        {
            _remote = connect();
            _remote.Open(cancellationToken);
            var reader = NewReader(_remote, MaxAdvertisementBytes, () =>
                new FormatException($"the list of references is larger than {MaxAdvertisementBytes} bytes")
            );
            try
            {
                return RefAdvertisement.Read(reader, needsTag);
            }
            catch (EndOfStreamException failure) when (url.IsSsh)
            {
                throw Failure(
                    GitReason.RepositoryNotFound,
                    "the repository was not found: check the path, and that the SSH key has read access",
                    failure
                );
            }
        });

    /// <summary>Downloads a pack into a file and closes the connection. A later call connects again.</summary>
    /// <returns>The commits whose parents are missing once the pack is stored.</returns>
    /// <exception cref="DesiredSourceException">The transfer failed, exceeded the limit or filled the disk.</exception>
    public HashSet<string> Fetch(FetchRequest request, FileStream pack, long maxBytes)
    {
        var body = request.Encode(List().Capabilities);
        try
        {
            return Exchange(() =>
            {
                _remote!.Send(body, cancellationToken);
                var reader = NewReader(_remote, maxBytes, () => GitFailure.TooLarge(url, maxBytes));
                return FetchResponse.Read(reader, request, data => Write(pack, data));
            });
        }
        finally
        {
            Dispose();
        }
    }

    public void Dispose()
    {
        _remote?.Dispose();
        _remote = null;
        _advertisement = null;
    }

    [SuppressMessage("Usage", "VSTHRD002", Justification = "Only the asynchronous read can be canceled.")]
    private PacketReader NewReader(IGitRemote remote, long maxBytes, Func<Exception> tooLarge)
    {
        var total = 0L;
        return new PacketReader(buffer =>
        {
            var count = remote.ReadAsync(buffer, cancellationToken).AsTask().GetAwaiter().GetResult();
            cancellationToken.ThrowIfCancellationRequested();
            stall.Restart();
            total += count;
            return total <= maxBytes ? count : throw tooLarge();
        });
    }

    // Translated here, so that a full disk is not reported as a broken connection.
    private void Write(FileStream pack, ReadOnlySpan<byte> data)
    {
        try
        {
            pack.Write(data);
        }
        catch (IOException failure)
        {
            throw Failure(
                GitReason.CacheUnusable,
                $"the download cannot be stored: {failure.Message}: expand the volume of CacheDirectory",
                failure
            );
        }
    }

    private T Exchange<T>(Func<T> exchange)
    {
        stall.Restart();
        try
        {
            return exchange();
        }
        catch (Exception) when (cancellationToken.IsCancellationRequested)
        {
            // Cancellation closes the connection, which fails the pending read in a transport-specific way.
            throw new OperationCanceledException(cancellationToken);
        }
        catch (GitServerException failure)
        {
            throw Failure(
                ReasonOf(failure.Message),
                $"the server reported \"{failure.Message}\": check the URL, the credentials and the server's log",
                failure
            );
        }
        catch (Exception failure) when (failure is FormatException or InvalidDataException)
        {
            throw Failure(
                GitReason.RepositoryUnreadable,
                $"the response cannot be read: {failure.Message}: check that git clone can read this URL",
                failure
            );
        }
        catch (Exception failure) when (IsConnectionFailure(failure))
        {
            throw Failure(
                GitReason.Unreachable,
                $"the connection failed: {failure.Message}: check host, port, network policy and proxy",
                failure
            );
        }
        finally
        {
            stall.Stop();
        }
    }

    /// <summary>SSH.NET reports a port that is out of range as an invalid argument.</summary>
    private bool IsConnectionFailure(Exception failure) =>
        failure is IOException or SocketException or HttpRequestException or SshException or ObjectDisposedException
        || (url.IsSsh && failure is ArgumentOutOfRangeException);

    private static string ReasonOf(string message)
    {
        bool Mentions(string text) => message.Contains(text, StringComparison.OrdinalIgnoreCase);

        if (Array.Exists(NotFoundTexts, Mentions))
            return GitReason.RepositoryNotFound;
        return Array.Exists(DeniedTexts, Mentions) ? GitReason.AuthenticationFailed : GitReason.RepositoryUnreadable;
    }

    private DesiredSourceException Failure(string reason, string problem, Exception cause) =>
        new(reason, $"{url.Text}: {problem}", cause);
}
