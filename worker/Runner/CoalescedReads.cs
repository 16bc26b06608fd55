using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Lets concurrent callers share reads of the same key. A caller receives only the result of a read that started after
/// its call, so the result is as current as that of its own read. Nothing is kept after the last caller. Thread-safe.
/// </summary>
internal sealed class CoalescedReads<TKey, TValue>
    where TKey : notnull
{
    private readonly Lock _gate = new();
    private readonly Dictionary<TKey, Entry> _entries = [];

    /// <param name="read">Reads the value. If it throws, only this caller fails, and the next caller reads.</param>
    public async Task<TValue> ReadAsync(TKey key, Func<Task<TValue>> read, CancellationToken cancellationToken)
    {
        var (entry, earlierReads) = Join(key);
        try
        {
            while (true)
            {
                var version = entry.Finished.Version;
                lock (_gate)
                {
                    if (entry.LastSuccessfulRead > earlierReads)
                        return entry.Value!;
                    if (!entry.IsReading)
                    {
                        entry.IsReading = true;
                        entry.StartedReads++;
                        break;
                    }
                }

                await entry.Finished.WaitAsync(version, cancellationToken);
            }

            return await ReadForAllAsync(entry, read);
        }
        finally
        {
            lock (_gate)
            {
                if (--entry.Callers == 0)
                    _entries.Remove(key);
            }
        }
    }

    private (Entry Entry, long EarlierReads) Join(TKey key)
    {
        lock (_gate)
        {
            if (!_entries.TryGetValue(key, out var entry))
                _entries[key] = entry = new Entry();
            entry.Callers++;
            return (entry, entry.StartedReads);
        }
    }

    private async Task<TValue> ReadForAllAsync(Entry entry, Func<Task<TValue>> read)
    {
        try
        {
            var value = await read();
            lock (_gate)
            {
                entry.Value = value;
                entry.LastSuccessfulRead = entry.StartedReads;
            }

            return value;
        }
        finally
        {
            lock (_gate)
                entry.IsReading = false;
            entry.Finished.Raise();
        }
    }

    private sealed class Entry
    {
        public ChangeSignal Finished { get; } = new();

        public int Callers { get; set; }

        public bool IsReading { get; set; }

        public long StartedReads { get; set; }

        public long LastSuccessfulRead { get; set; }

        public TValue? Value { get; set; }
    }
}
