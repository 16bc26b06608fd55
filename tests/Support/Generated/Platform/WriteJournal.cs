using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Records the writes that the servers accept, with the objects that each write has changed.</summary>
internal sealed class WriteJournal(VirtualClock clock, Trace trace)
{
    private readonly List<PlatformWrite> _writes = [];

    public IReadOnlyList<PlatformWrite> Writes => _writes;

    public void Add(string target, string verb, string detail, bool hadEffect)
    {
        _writes.Add(new PlatformWrite(clock.Elapsed, target, verb, detail, hadEffect));
        trace.Add($"write {target}: {detail}{(hadEffect ? "" : " (no effect)")}");
    }

    /// <summary>Sends a write, and records it for each object that differs afterward.</summary>
    /// <param name="target">The object for which the write is recorded if none differs.</param>
    /// <param name="read">Returns all objects of the server.</param>
    /// <param name="hasHiddenEffect">Whether the write changes something that the objects do not show.</param>
    public async Task<T> RecordAsync<T>(
        string target,
        string detail,
        Func<Dictionary<string, JsonElement>> read,
        Func<Task<T>> write,
        bool hasHiddenEffect = false
    )
    {
        var before = read();
        var result = await write();
        var after = read();
        var count = _writes.Count;
        foreach (var name in before.Keys.Union(after.Keys).Order(StringComparer.Ordinal))
        {
            // Kafka itself removes the positions in a deleted topic.
            if (name.Split('/')[2] == "group" && name != target)
                continue;
            if (!before.TryGetValue(name, out var old))
                Add(name, "create", detail, hadEffect: true);
            else if (!after.TryGetValue(name, out var current))
                Add(name, "delete", detail, hadEffect: true);
            else if (!JsonElement.DeepEquals(old, current))
                Add(name, "update", detail, hadEffect: true);
        }

        if (_writes.Count == count)
            Add(
                target,
                detail.StartsWith("delete-", StringComparison.Ordinal) ? "delete" : "update",
                detail,
                hasHiddenEffect
            );
        return result;
    }
}
