namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// The number of commits to fetch. It falls to 1 if the history exceeds the fetch limit. That limit depends on the free
/// disk space, so the configured depth is tried again once the limit has doubled. Not thread-safe.
/// </summary>
/// <param name="configured">The depth in the options; 0 for the whole history.</param>
internal sealed class FetchDepth(int configured)
{
    private long? _exceededBytes;

    /// <summary>Returns the depth of a fetch with this limit.</summary>
    public int For(long maxBytes) => _exceededBytes is { } exceeded && maxBytes / 2 <= exceeded ? 1 : configured;

    /// <summary>Records that a fetch has exceeded this limit.</summary>
    public void RecordExceeded(long maxBytes) => _exceededBytes = Math.Max(_exceededBytes ?? 0, maxBytes);
}
