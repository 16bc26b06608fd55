namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// Records recent webhook deliveries, limited by age and count, to detect duplicates. Senders retry deliveries that
/// seem lost, and an attacker could replay an intercepted one. Thread-safe.
/// </summary>
internal sealed class DeliveryCache(TimeSpan retention, int capacity, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly HashSet<string> _ids = new(StringComparer.Ordinal);
    private readonly Queue<(string Id, long At)> _byAge = new();

    /// <summary>Records a delivery.</summary>
    /// <returns>False if the delivery is a duplicate.</returns>
    public bool Add(string id)
    {
        lock (_gate)
        {
            Evict();
            if (!_ids.Add(id))
                return false;
            _byAge.Enqueue((id, time.GetTimestamp()));
            return true;
        }
    }

    /// <summary>Removes a delivery that was not processed, so that the sender can repeat it.</summary>
    public void Remove(string id)
    {
        lock (_gate)
            _ids.Remove(id);
    }

    private void Evict()
    {
        while (
            _byAge.TryPeek(out var oldest) && (_byAge.Count >= capacity || time.GetElapsedTime(oldest.At) >= retention)
        )
            _ids.Remove(_byAge.Dequeue().Id);
    }
}
