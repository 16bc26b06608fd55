namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// The number of commits to fetch. It falls to 1 if the history exceeds the fetch limit. That limit depends on the free
/// disk space, so the configured depth is tried again once the limit has doubled. Not thread-safe.
/// </summary>
/// <param name="configured">The depth in the options; 0 for the whole history.</param>
internal sealed class FetchDepth(int configured)
{
    private long? _exceededBytes;

    /// <summary>Returns growing depths for a search of the history, from the given depth to 0 for all of it.</summary>
    public static IEnumerable<int> StepsFrom(int depth)
    {
        for (var step = depth; step is > 0 and < 100_000; step *= 10)
            yield return step;
        yield return 0;
    }

    /// <summary>Returns the depth of a fetch with this limit.</summary>
    public int For(long maxBytes) => _exceededBytes is { } exceeded && maxBytes / 2 <= exceeded ? 1 : configured;

    /// <summary>Records that a fetch has exceeded this limit.</summary>
    public void RecordExceeded(long maxBytes) => _exceededBytes = Math.Max(_exceededBytes ?? 0, maxBytes);
}
