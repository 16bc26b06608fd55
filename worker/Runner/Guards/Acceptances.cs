using GitOpsKafka.Core.Policies;
using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Holds each new <see cref="Acceptance"/> for the next status of its resource. It thus needs no write of its own, and
/// a loop with an outdated cache does not bring back the previous record. Thread-safe.
/// </summary>
internal sealed class Acceptances(TimeProvider time)
{
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<(ObjectKey Key, string Uid), (Acceptance Value, long At)> _recent = [];
    private long _prunedAt = time.GetTimestamp();

    public Acceptance Of(KubeObject live)
    {
        var stored = AcceptanceLoop.Convert(live) ?? Acceptance.Of(live);
        return _recent.TryGetValue((live.Key, live.Uid), out var recent) && recent.Value.Serial > stored.Serial
            ? recent.Value
            : stored;
    }

    public void Set(KubeObject live, Acceptance next)
    {
        if (next == Of(live))
            return;
        _recent[(live.Key, live.Uid)] = (next with { Serial = next.Serial + 1 }, time.GetTimestamp());
        if (time.GetElapsedTime(Interlocked.Read(ref _prunedAt)) < Retention)
            return;

        Interlocked.Exchange(ref _prunedAt, time.GetTimestamp());
        foreach (var entry in _recent.Where(entry => time.GetElapsedTime(entry.Value.At) >= Retention))
            _recent.TryRemove(entry);
    }

    public JsonElement AddTo(JsonElement status, KubeObject live)
    {
        var json = JsonObject.Create(status)!;
        json[Acceptance.StatusField] = Of(live).ToString();
        return JsonSerializer.SerializeToElement(json);
    }
}
