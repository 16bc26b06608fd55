namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// A connection to git-upload-pack for one poll. It carries the list of references, and the fetch that may follow.
/// The methods block. Not thread-safe.
/// </summary>
internal interface IGitRemote : IDisposable
{
    /// <summary>Connects, after which the list of references can be read.</summary>
    /// <exception cref="DesiredSourceException">The server denies access or is not trusted.</exception>
    void Open(CancellationToken cancellationToken);

    /// <summary>Sends the fetch request, after which its response can be read.</summary>
    /// <exception cref="DesiredSourceException">The server denies access or is not trusted.</exception>
    void Send(byte[] request, CancellationToken cancellationToken);

    /// <summary>Reads the next bytes of the current response.</summary>
    /// <returns>The number of bytes, which is 0 at the end of the response.</returns>
    ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken);
}
