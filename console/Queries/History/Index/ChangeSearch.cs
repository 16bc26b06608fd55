using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>Finds the changes that a viewer may see.</summary>
internal sealed class ChangeSearch(AuditStore store, Viewer viewer)
{
    private readonly AuditTable _table = store.Table;

    /// <param name="detail">How many fields and effects each item lists.</param>
    public Slice<ChangeItem> Find(ChangeFilter filter, int skip, int take, ChangeItems detail)
    {
        var total = 0;
        IEnumerable<int> numbers;
        if (filter.IsSortedByAttention)
        {
            var all = Scan(filter).ToList();
            total = all.Count;
            numbers = all.OrderBy(AttentionRank).Skip(skip).Take(take);
        }
        else
        {
            var page = new List<int>();
            foreach (var number in Scan(filter))
            {
                if (total++ >= skip && page.Count < take)
                    page.Add(number);
            }

            numbers = page;
        }

        return new Slice<ChangeItem>([.. numbers.Select(number => detail.Read(store, number))], total);
    }

    /// <summary>Returns the matching change that affected clients most, or null if the canary measured none.</summary>
    public ChangeItem? FindWorstForClients(ChangeFilter filter)
    {
        var worst = Scan(filter).DefaultIfEmpty().MaxBy(number => _table.Changes[number].ClientImpact);
        return _table.Changes[worst].ClientImpact == 0 ? null : ChangeItems.Brief.Read(store, worst);
    }

    /// <summary>Returns the numbers of the matching changes, newest first.</summary>
    public IEnumerable<int> Scan(ChangeFilter filter)
    {
        var visible = store.VisibleResources(viewer);
        var resources = SearchMasks.Narrow(_table, visible, filter.Resource, filter.Namespace, filter.Text);
        var commits = filter.Commit is { } sha ? SearchMasks.Prefix(_table.Shas, sha) : null;
        var ids = filter.Id is { } prefix ? SearchMasks.Prefix(_table.ChangeIds, prefix) : null;
        var origins = (filter.Cause ?? filter.Field) is null
            ? null
            : _table.Origins.Mask(origin =>
                (filter.Cause ?? origin.Cause) == origin.Cause
                && origin.Fields.Contains(filter.Field ?? "", StringComparison.OrdinalIgnoreCase)
            );
        var states = filter.States.IsEmpty ? -1 : filter.States.Aggregate(0, (bits, state) => bits | 1 << (int)state);
        // The numbers of the changes are in the order of arrival, which depends on the partitions.
        for (var i = _table.EventsByTime.Count - 1; i >= 0; i--)
        {
            var number = ChangeThatBeginsWith(_table.EventsByTime[i], resources);
            if (number == 0)
                continue;
            var change = _table.Changes[number];
            if ((states & 1 << (int)change.State) == 0 || (change.IsContinued && ids is null))
                continue;
            if (commits?[change.Commit] == false || origins?[change.Origin] == false)
                continue;
            if (ids?[number] != false && Overlaps(change, filter))
                yield return number;
        }
    }

    /// <returns>0 if the event dates no change, or if its resource is not in the mask.</returns>
    private int ChangeThatBeginsWith(int eventNumber, bool[] resources)
    {
        ref var row = ref _table.Events[eventNumber];
        return resources[row.Resource] && _table.Changes[row.Change].Beginning == eventNumber ? row.Change : 0;
    }

    private bool Overlaps(ChangeRow change, ChangeFilter filter)
    {
        if (filter.To is { } to && _table.Events[change.Beginning].Ticks > to.UtcTicks)
        {
            // A change that was requested again while it ran began before its last request.
            if (change.FirstStart == 0 || _table.Events[change.FirstStart].Ticks > to.UtcTicks)
                return false;
        }

        if (filter.From is not { } from || ChangeStates.IsOpen(change.State))
            return true;
        return _table.Events[change.Outcome != 0 ? change.Outcome : change.Beginning].Ticks >= from.UtcTicks;
    }

    /// <summary>Orders by state, then by descending risk, and then as the plan did.</summary>
    private long AttentionRank(int number)
    {
        ref var change = ref _table.Changes[number];
        var risk = (int)(_table.Origins[change.Origin]?.Risk ?? default);
        return ((long)change.State << 40) - ((long)risk << 32) + number;
    }
}
