namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// The rows of the events, changes and commits. They are small enough that a search scans them all, so there are no
/// secondary indexes. Row 0 of each list is empty and stands for "none". Not thread-safe.
/// </summary>
internal sealed class AuditTable
{
    private readonly Dictionary<int, ImmutableArray<string>?> _creations = [];
    private readonly ChangeTracker _tracker;

    public AuditTable()
    {
        Events.Add(default);
        Changes.Add(default);
        Commits.Add(default);
        _tracker = new ChangeTracker(Events, Changes);
    }

    /// <summary>The events, in the order in which they were added.</summary>
    public ChunkedList<EventRow> Events { get; } = new();

    /// <summary>The numbers of the events, sorted by time.</summary>
    public List<int> EventsByTime { get; } = [];

    public ChunkedList<ChangeRow> Changes { get; } = new();

    public ChunkedList<CommitRow> Commits { get; } = new();

    /// <summary>The id of each change, by its number.</summary>
    public IdTable ChangeIds { get; } = new();

    /// <summary>The SHA of each commit, by its number.</summary>
    public IdTable Shas { get; } = new();

    public InternTable<ResourceKey> Resources { get; } = new();

    public InternTable<string> Persons { get; } = new();

    public InternTable<string> Types { get; } = new();

    public InternTable<ChangeOrigin> Origins { get; } = new();

    public int PersonOf(in EventRow row) => row.Person != 0 ? row.Person : Changes[row.Change].Person;

    public int CommitOf(in EventRow row) => row.Commit != 0 ? row.Commit : Changes[row.Change].Commit;

    /// <summary>Returns whether a record with the same bytes was added.</summary>
    public bool Contains(EventFacts facts)
    {
        var ticks = facts.Time.UtcTicks;
        for (var i = CountUntil(ticks) - 1; i >= 0 && Events[EventsByTime[i]].Ticks == ticks; i--)
        {
            if (Events[EventsByTime[i]].Id == facts.Id)
                return true;
        }

        return false;
    }

    public void Add(EventFacts facts, PayloadAddress payload)
    {
        var resource = Resources.Intern(facts.Resource);
        var row = new EventRow(
            facts.Id,
            facts.Time.UtcTicks,
            payload,
            Types.Intern(facts.Type),
            resource,
            Persons.Intern(facts.Person),
            InternCommit(facts.Commit),
            InternChange(resource, facts.ChangeId),
            facts.Role
        );
        var number = Events.Add(row);
        // Records arrive nearly in time order, so the insertion moves few numbers.
        EventsByTime.Insert(CountUntil(row.Ticks), number);
        if (row.Commit != 0)
            UpdateCommit(ref Commits[row.Commit], row, number);
        if (facts.Origin is not null)
        {
            ref var change = ref Changes[row.Change];
            change.Origin = Origins.Intern(facts.Origin);
            // A request lacks the author of a commit that is older than the reconciler's copy of the history.
            change.Person = row.Person != 0 ? row.Person : Commits[row.Commit].Author;
            change.Commit = row.Commit;
        }

        if (facts.ClientImpact != 0)
            Changes[row.Change].ClientImpact = facts.ClientImpact;
        _tracker.Apply(number);
        if (facts.Creations is { } creations)
            EndCreations(number, creations);
    }

    /// <summary>Returns the facts from which an event can be added to another table, without the earlier events.</summary>
    public EventFacts FactsOf(int number)
    {
        ref var row = ref Events[number];
        ref var change = ref Changes[row.Change];
        var commitNumber = CommitOf(row);
        ref var commit = ref Commits[commitNumber];
        return new EventFacts(row.Id, row.Time, Types[row.Type]!, Resources[row.Resource])
        {
            Role = row.Role,
            ChangeId = ChangeIds[row.Change],
            ClientImpact = change.ClientImpact,
            Creations = _creations.GetValueOrDefault(number),
            Origin = Origins[change.Origin],
            Person = Persons[PersonOf(row)],
            Commit =
                commitNumber == 0
                    ? null
                    : new CommitFacts(
                        Resources[commit.Source]!,
                        Shas[commitNumber]!,
                        Persons[commit.Author]!,
                        commit.Subject
                    )
                    {
                        Sequence = commit.Sequence,
                        NewerCommits = commit.NewerCommits,
                    },
        };
    }

    /// <summary>Ends the blocked creations that a later revision of their source no longer plans.</summary>
    private void EndCreations(int revision, ImmutableArray<string> remaining)
    {
        var row = Events[revision];
        var hasEnded = _tracker.EndBlocks(change =>
            Origins[change.Origin]?.Creator == Resources[row.Resource]
            && Events[change.Blocked].Ticks < row.Ticks
            && !remaining.Contains($"{Resources[change.Resource]}")
        );
        // Another table needs the list only to end the same blocks.
        if (hasEnded)
            _creations[revision] = remaining;
    }

    /// <summary>Returns the number of events up to and including the time.</summary>
    private int CountUntil(long ticks)
    {
        var low = 0;
        var high = EventsByTime.Count;
        if (high == 0 || Events[EventsByTime[^1]].Ticks <= ticks)
            return high;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (Events[EventsByTime[middle]].Ticks <= ticks)
                low = middle + 1;
            else
                high = middle;
        }

        return low;
    }

    private void UpdateCommit(ref CommitRow commit, in EventRow row, int number)
    {
        if (commit.First == 0 || row.Ticks < Events[commit.First].Ticks)
            commit.First = number;
        if (row.Role is EventRole.Observed or EventRole.Rejected)
            commit.Revision = number;
    }

    private int InternCommit(CommitFacts? commit)
    {
        if (commit is null)
            return 0;
        var source = Resources.Intern(commit.Source);
        var number = Shas.Intern(source, commit.Sha);
        if (number < Commits.Count)
            return number;
        var row = new CommitRow
        {
            Subject = commit.Subject,
            Source = source,
            Author = Persons.Intern(commit.Author),
            Sequence = commit.Sequence,
            NewerCommits = commit.NewerCommits,
        };
        return Commits.Add(row);
    }

    private int InternChange(int resource, string? id)
    {
        if (id is null)
            return 0;
        var number = ChangeIds.Intern(resource, id);
        return number < Changes.Count ? number : Changes.Add(new ChangeRow { Resource = resource });
    }
}
