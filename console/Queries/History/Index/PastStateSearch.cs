using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>Selects the events that determine the past state of a resource, and replays them.</summary>
internal sealed class PastStateSearch(AuditStore store)
{
    /// <summary>Keeps the replay fast for a resource whose drift has been reverted for months.</summary>
    private const int MaxEvents = 1000;

    private readonly AuditTable _table = store.Table;

    /// <summary>Returns the resources with changes whose key contains the text, sorted.</summary>
    public List<ResourceKey> FindResources(Viewer viewer, string? text)
    {
        var remaining = SearchMasks.Narrow(_table, store.VisibleResources(viewer), null, null, text);
        var keys = new List<ResourceKey>();
        for (var number = 1; number < _table.Changes.Count; number++)
        {
            ref var change = ref _table.Changes[number];
            if (change.First == 0 || !remaining[change.Resource])
                continue;
            remaining[change.Resource] = false;
            keys.Add(_table.Resources[change.Resource]!);
        }

        keys.Sort();
        return keys;
    }

    /// <returns>Also whether a change that was skipped may have produced the same manifest.</returns>
    public (PastResource State, bool MayBeOlder) Replay(ResourceKey key, DateTimeOffset at)
    {
        var numbers = SelectEvents(key, at);
        var start = 0;
        if (numbers.Count > MaxEvents)
        {
            // Start at a request, and no later than the last one that succeeded.
            var success = numbers.FindLastIndex(number => IsSuccess(number) && _table.Events[number].Time <= at);
            var latest = Math.Min(numbers.Count - MaxEvents, Math.Max(0, success));
            start = Math.Max(0, numbers.FindLastIndex(latest, IsRequest));
        }

        var replay = new ResourceReplay(key, at);
        var selected = numbers.Skip(start).Take(MaxEvents).Union(numbers.TakeLast(MaxEvents)).ToList();
        foreach (var number in selected)
            replay.Add(store.ReadEvent(number)!);
        var logStart = store.DroppedUntil > store.Coverage.Start ? store.DroppedUntil : store.Coverage.Start;
        var hasLostEvents = store.Coverage.HasLostEvents || store.DroppedUntil is not null;
        var state = replay.Complete(new PastState(at, logStart, hasLostEvents, 0, []));
        var firstSuccess = _table.ChangeIds[_table.Events[selected.Find(IsSuccess)].Change];
        return (state, start > 0 && state.ChangeId == firstSuccess);
    }

    /// <summary>Returns the events in topic order. The first request shows whether the resource existed before it.</summary>
    private List<int> SelectEvents(ResourceKey key, DateTimeOffset at)
    {
        var isResource = _table.Resources.Mask(resource => resource == key);
        var lastRequestTicks = at.UtcTicks + ResourceReplay.MaxClockSkew.Ticks;
        var numbers = new List<int>();
        var hasRequest = false;
        for (var number = 1; number < _table.Events.Count; number++)
        {
            ref var row = ref _table.Events[number];
            if (!isResource[row.Resource])
                continue;
            if (row.Role == EventRole.Requested && (!hasRequest || row.Ticks <= lastRequestTicks))
            {
                hasRequest = true;
                numbers.Add(number);
            }
            else if (row.Ticks <= at.UtcTicks && AffectsState(row.Role))
            {
                numbers.Add(number);
            }
        }

        return numbers;
    }

    private static bool AffectsState(EventRole role) =>
        role
            is EventRole.Started
                or EventRole.Applied
                or EventRole.Unchanged
                or EventRole.Superseded
                or EventRole.DeletionAllowed;

    private bool IsRequest(int number) => _table.Events[number].Role == EventRole.Requested;

    private bool IsSuccess(int number) => _table.Events[number].Role is EventRole.Applied or EventRole.Unchanged;
}
