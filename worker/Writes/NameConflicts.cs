namespace GitOpsKafka.Worker.Writes;

/// <summary>
/// Tracks the foreign objects that prevent the writes of loops, so that the status can name them. It is held only in
/// memory, because the loops retry. Thread-safe.
/// </summary>
internal sealed class NameConflicts(TimeProvider time)
{
    private const string ConditionType = "ObjectsHealthy";

    /// <summary>A write that no loop has retried for this long is no longer needed.</summary>
    private static readonly TimeSpan Expiry = TimeSpan.FromHours(2);

    private readonly ConcurrentDictionary<ObjectKey, Conflict> _conflicts = new();

    /// <summary>Raised with the rejected object when its conflict has begun or ended.</summary>
    public event Action<KubeObject>? Changed;

    public void Add(KubeObject desired, string message)
    {
        var isNew = _conflicts.GetValueOrDefault(desired.Key)?.Message != message;
        _conflicts[desired.Key] = new Conflict(desired, message, time.GetTimestamp());
        if (isNew)
            Changed?.Invoke(desired);
    }

    /// <param name="live">The object as it was just read; null if it does not exist.</param>
    public void RemoveIfResolved(ObjectKey key, KubeObject? live)
    {
        if (
            _conflicts.TryGetValue(key, out var conflict)
            && (live is null || !ForeignObjects.IsForeign(live, conflict.Desired))
            && _conflicts.TryRemove(key, out _)
        )
            Changed?.Invoke(conflict.Desired);
    }

    /// <summary>Returns the status with a condition that exists only while the resource has a conflict.</summary>
    public JsonElement AddTo(JsonElement status, KubeObject resource)
    {
        var messages = new List<string>();
        foreach (var entry in _conflicts)
        {
            if (time.GetElapsedTime(entry.Value.RejectedAt) > Expiry)
                _conflicts.TryRemove(entry);
            else if (entry.Value.Desired.IsOwnedBy(resource.Uid))
                messages.Add(entry.Value.Message);
        }

        if (messages.Count == 0 && resource.FindCondition(ConditionType) is null)
            return status;
        var json = JsonObject.Create(status)!;
        var conditions = (json["conditions"] ??= new JsonArray()).AsArray();
        conditions.RemoveAll(condition => (string?)condition!["type"] == ConditionType);
        if (messages.Count > 0)
        {
            var message = string.Join("; ", messages.Order(StringComparer.Ordinal));
            var result = CheckResult.Unhealthy(ConditionType, ForeignObjects.NameTaken, message);
            var next = Conditions.Next(Conditions.Of(resource), [result], [], resource.Generation, time.GetUtcNow());
            conditions.Add(JsonSerializer.SerializeToNode(next.Single(), ResourceJson.Options));
        }

        return JsonSerializer.SerializeToElement(json);
    }

    private sealed record Conflict(KubeObject Desired, string Message, long RejectedAt);
}
