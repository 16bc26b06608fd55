namespace GitOpsKafka.Worker.Runner.Applying;

/// <summary>Keeps a removal that an external server rejected from being sent again right away. Thread-safe.</summary>
internal sealed class RecentRejections(TimeProvider time)
{
    /// <summary>A removal loop retries every few seconds, but a rejected request is sent only this often.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, (long At, ServerApiException Failure)> _byUid = new(
        StringComparer.Ordinal
    );

    /// <summary>Runs the removal of a resource, or repeats its recent rejection.</summary>
    /// <exception cref="ServerApiException">The server rejected the removal or did not respond.</exception>
    public async Task RunAsync(KubeObject live, Func<Task> remove)
    {
        foreach (var expired in _byUid.Where(entry => time.GetElapsedTime(entry.Value.At) >= Delay))
            _byUid.TryRemove(expired);
        if (_byUid.TryGetValue(live.Uid, out var recent))
            throw new ServerApiException(isRejection: true, recent.Failure.Message, recent.Failure);

        try
        {
            await remove();
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            _byUid[live.Uid] = (time.GetTimestamp(), rejection);
            throw;
        }
    }
}
