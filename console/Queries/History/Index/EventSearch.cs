using System.Runtime.InteropServices;
using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>Finds the events that a viewer may see.</summary>
internal sealed class EventSearch(AuditStore store, Viewer viewer)
{
    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    /// <summary>A shorter prefix of a change id would match by chance.</summary>
    private const int MinIdLength = 6;

    private readonly AuditTable _table = store.Table;

    public Slice<EventItem> Find(EventFilter filter, int skip, int take)
    {
        var resources = ResourcesOf(filter);
        var persons = filter.Person is { } person ? SearchMasks.Persons(_table, person) : null;
        var commits = filter.Commit is { } sha ? SearchMasks.Prefix(_table.Shas, sha) : null;
        var changes = filter.Change is { } change ? _table.ChangeIds.Mask(id => id.SequenceEqual(change)) : null;
        var types = filter.Type is { } type ? TypesOf(type) : null;
        var text = filter.Text is null ? null : TextMasksOf(filter.Text);
        var from = filter.From?.UtcTicks ?? long.MinValue;
        var to = filter.To?.UtcTicks ?? long.MaxValue;

        var page = new List<int>();
        var total = 0;
        var byTime = CollectionsMarshal.AsSpan(_table.EventsByTime);
        for (var i = 0; i < byTime.Length; i++)
        {
            var number = byTime[filter.IsOldestFirst ? i : byTime.Length - 1 - i];
            ref var row = ref _table.Events[number];
            if (row.Ticks < from || row.Ticks > to || !resources[row.Resource] || types?[row.Type] == false)
                continue;
            if (filter.IsUndeclaredOnly && row.Role != EventRole.Undeclared)
                continue;
            if (changes?[row.Change] == false || persons?[_table.PersonOf(row)] == false)
                continue;
            if (commits?[_table.CommitOf(row)] == false || (text is not null && !Matches(text, row)))
                continue;
            if (total++ >= skip && page.Count < take)
                page.Add(number);
        }

        return new Slice<EventItem>([.. page.Select(found => EventItems.Read(store, found))], total);
    }

    /// <summary>Returns the number of the event, or 0 if the viewer may see no event with the id.</summary>
    public int NumberOf(ulong id)
    {
        var visible = store.VisibleResources(viewer);
        for (var number = _table.Events.Count - 1; number > 0; number--)
        {
            ref var row = ref _table.Events[number];
            if (row.Id == id && visible[row.Resource])
                return number;
        }

        return 0;
    }

    private bool[] ResourcesOf(EventFilter filter)
    {
        var visible = store.VisibleResources(viewer);
        return ResourceKey.TryParse(filter.Resource, out var key)
            ? SearchMasks.Narrow(_table, visible, key, filter.Namespace, null)
            : SearchMasks.Narrow(_table, visible, null, filter.Namespace, filter.Resource);
    }

    private bool[] TypesOf(string typeOrGroup) =>
        _table.Types.Mask(type => type.Equals(typeOrGroup, AnyCase) || type.StartsWith($"{typeOrGroup}.", AnyCase));

    private TextMasks TextMasksOf(string text) =>
        new(
            _table.Resources.Mask(key => SearchMasks.Contains(key, text)),
            _table.Types.Mask(type => type.Contains(text, AnyCase)),
            SearchMasks.Persons(_table, text),
            SearchMasks.Commits(_table, text),
            text.Length >= MinIdLength ? SearchMasks.Prefix(_table.ChangeIds, text) : null
        );

    private bool Matches(TextMasks text, in EventRow row) =>
        text.Resources[row.Resource]
        || text.Types[row.Type]
        || text.Persons[_table.PersonOf(row)]
        || text.Commits[_table.CommitOf(row)]
        || text.Changes?[row.Change] == true;

    private sealed record TextMasks(bool[] Resources, bool[] Types, bool[] Persons, bool[] Commits, bool[]? Changes);
}
