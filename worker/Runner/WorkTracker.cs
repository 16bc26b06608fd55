namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Tracks what this worker is doing for each resource, for the status. No effect depends on it, and it is held only in
/// memory. Thread-safe.
/// </summary>
internal sealed class WorkTracker
{
    private readonly ConcurrentDictionary<ResourceKey, Work> _workByResource = new();

    /// <summary>Raised after each update, on the thread that made the update.</summary>
    public event Action<ResourceKey>? Changed;

    public Work? Get(ResourceKey key) => _workByResource.GetValueOrDefault(key);

    /// <summary>Returns whether this worker is applying a change of the resource.</summary>
    public bool IsRunning(ResourceKey key) => Get(key) is { Failure: null, Hold: null };

    /// <param name="work">The current work; null if there is neither work nor a failure.</param>
    public void Set(ResourceKey key, Work? work)
    {
        if (work is null)
            _workByResource.TryRemove(key, out _);
        else
            _workByResource[key] = work;
        Changed?.Invoke(key);
    }

    /// <summary>Records why a change waits or has failed, unless that message is already recorded.</summary>
    public void Report(ResourceKey key, Health health)
    {
        if (Get(key)?.Step != health.Message)
            Set(key, new Work(health.Message) { Confirmation = health.Details?.Confirmation });
    }

    /// <summary>Replaces the last step when a change is paused, and when it continues.</summary>
    /// <param name="remedy">Null if the change is not paused.</param>
    public void SetPause(ResourceKey key, string waitingFor, string? remedy)
    {
        if (remedy == Get(key)?.Remedy)
            return;
        var step = remedy is null ? "the change continues" : "the change is paused";
        Set(key, new Work(step) { WaitingFor = waitingFor, Remedy = remedy });
    }

    /// <summary>Removes the entry, unless other work has replaced it.</summary>
    public void Remove(ResourceKey key, Work work)
    {
        if (_workByResource.TryRemove(KeyValuePair.Create(key, work)))
            Changed?.Invoke(key);
    }
}
