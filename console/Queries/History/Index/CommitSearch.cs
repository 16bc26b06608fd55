using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// Finds the commits that a viewer may see, which are those whose source or one of whose changes the viewer may read.
/// States and counts cover only the viewer's changes.
/// </summary>
internal sealed class CommitSearch(AuditStore store, Viewer viewer)
{
    private readonly AuditTable _table = store.Table;
    private readonly bool[] _visible = store.VisibleResources(viewer);

    public Slice<CommitItem> Find(CommitFilter filter, int skip, int take)
    {
        var (page, total) = Scan(filter, skip, take);
        return new Slice<CommitItem>([.. page.Select(ItemOf)], total);
    }

    /// <summary>Returns the commits whose SHA has the prefix, with their messages.</summary>
    public ImmutableArray<CommitDetails> FindDetails(string prefix, int take) =>
        [.. Scan(new CommitFilter { Sha = prefix }, 0, take).Page.Select(DetailsOf)];

    private (List<CommitTally> Page, int Total) Scan(CommitFilter filter, int skip, int take)
    {
        var resources = SearchMasks.Narrow(_table, _visible, null, filter.Namespace, null);
        var states = StatesOfChanges(resources);
        var shas = filter.Sha is { } sha ? SearchMasks.Prefix(_table.Shas, sha) : null;
        var texts = filter.Text is null ? null : SearchMasks.Commits(_table, filter.Text);
        var authors = filter.Text is null ? null : SearchMasks.Persons(_table, filter.Text);
        var sources = SearchMasks.Narrow(_table, _visible, filter.Source, null, null);

        var page = new List<CommitTally>();
        var total = 0;
        foreach (var number in ListNewestFirst())
        {
            ref var commit = ref _table.Commits[number];
            if ((states[number] == 0 && !resources[commit.Source]) || shas?[number] == false)
                continue;
            if (filter.Source is not null && !sources[commit.Source])
                continue;
            if (texts?[number] == false && authors?[commit.Author] == false)
                continue;
            var state = StateOf(commit, states[number]);
            if (filter.State is not null && state != filter.State)
                continue;
            if (total++ >= skip && page.Count < take)
                page.Add(new CommitTally(number, state));
        }

        Count(page, resources);
        return (page, total);
    }

    /// <summary>
    /// Returns the numbers of the commits by the time of their first event, because the order of arrival depends on the
    /// partitions. The events of one push are in the order of the plan, so its commits get the order that Git has.
    /// </summary>
    private List<int> ListNewestFirst()
    {
        var numbers = new List<int>();
        for (var i = _table.EventsByTime.Count - 1; i >= 0; i--)
        {
            var number = _table.Events[_table.EventsByTime[i]].Commit;
            if (_table.Commits[number].First == _table.EventsByTime[i])
                numbers.Add(number);
        }

        var earlier = numbers.Where(number => _table.Commits[number].NewerCommits > 0).ToLookup(PushOf);
        if (earlier.Count == 0)
            return numbers;
        var heads = numbers.Where(number => _table.Commits[number].NewerCommits == 0).Select(PushOf).ToHashSet();
        var ordered = new List<int>();
        var listed = new HashSet<(int, long)>();
        foreach (var number in numbers)
        {
            var push = PushOf(number);
            var isHead = _table.Commits[number].NewerCommits == 0;
            if (isHead)
                ordered.Add(number);
            // The index may have dropped the events of the head.
            if ((isHead || !heads.Contains(push)) && listed.Add(push))
                ordered.AddRange(earlier[push].OrderBy(other => _table.Commits[other].NewerCommits));
        }

        return ordered;

        (int Source, long Sequence) PushOf(int commit) =>
            (_table.Commits[commit].Source, _table.Commits[commit].Sequence);
    }

    /// <summary>Returns for each commit one bit for each state that one of its changes has.</summary>
    private ushort[] StatesOfChanges(bool[] resources)
    {
        var states = new ushort[_table.Commits.Count];
        for (var number = 1; number < _table.Changes.Count; number++)
        {
            ref var change = ref _table.Changes[number];
            if (change.First != 0 && resources[change.Resource])
                states[change.Commit] |= (ushort)Bit(change.IsObsolete ? ChangeState.Superseded : change.State);
        }

        return states;
    }

    private CommitState StateOf(CommitRow commit, int states)
    {
        if (_visible[commit.Source] && _table.Events[commit.Revision].Role == EventRole.Rejected)
            return CommitState.Rejected;
        if ((states & (Bit(ChangeState.Pending) | Bit(ChangeState.Running) | Bit(ChangeState.Retrying))) != 0)
            return CommitState.InProgress;
        if ((states & Bit(ChangeState.Failed)) != 0)
            return CommitState.Failed;
        if ((states & Bit(ChangeState.Blocked)) != 0)
            return CommitState.Blocked;
        if ((states & Bit(ChangeState.Delayed)) != 0)
            return CommitState.Delayed;
        if ((states & Bit(ChangeState.Canceled)) != 0)
            return CommitState.Canceled;
        if ((states & (Bit(ChangeState.Applied) | Bit(ChangeState.Unchanged))) != 0)
            return CommitState.Applied;
        return states == 0 ? CommitState.NoChanges : CommitState.Superseded;
    }

    private static int Bit(ChangeState state) => 1 << (int)state;

    private void Count(List<CommitTally> page, bool[] resources)
    {
        if (page.Count == 0)
            return;
        var tallies = page.ToDictionary(tally => tally.Number);
        var lowest = tallies.Keys.Min();
        var highest = tallies.Keys.Max();
        for (var number = 1; number < _table.Changes.Count; number++)
        {
            ref var change = ref _table.Changes[number];
            if (change.Commit < lowest || change.Commit > highest || change.First == 0 || !resources[change.Resource])
                continue;
            if (!change.IsContinued && tallies.TryGetValue(change.Commit, out var tally))
                tally.Add(_table, change);
        }
    }

    private CommitItem ItemOf(CommitTally tally)
    {
        ref var commit = ref _table.Commits[tally.Number];
        return new CommitItem(
            _table.Shas[tally.Number]!,
            _visible[commit.Source] ? _table.Resources[commit.Source] : null,
            commit.Subject,
            ShortText.NameOf(_table.Persons[commit.Author])!,
            _table.Events[commit.First].Time,
            tally.State,
            tally.Counts
        )
        {
            EndedAt = tally.State == CommitState.InProgress ? null : tally.LastOutcome,
            Plan = tally.Plan,
        };
    }

    private CommitDetails DetailsOf(CommitTally tally)
    {
        var row = _table.Commits[tally.Number];
        var data = store.ReadEvent(row.Revision != 0 ? row.Revision : row.First)?.Data;
        // The index may have dropped all events that contain the commit, and kept only an outcome.
        if (data is null || EventText.CommitOf(data) is not { } commit)
            return new CommitDetails(ItemOf(tally), row.Subject, _table.Persons[row.Author]!, null, null, null);
        var revision = _visible[row.Source] ? RevisionOf(commit, data) : null;
        return new CommitDetails(ItemOf(tally), commit.Message, commit.Author, commit.Committer, commit.Time, revision);
    }

    private static RevisionDetails RevisionOf(Commit commit, PlatformEvent data)
    {
        var revision = new RevisionDetails(commit.Repository, commit.Branch);
        return data switch
        {
            PlatformEvent.RevisionObserved observed => revision with
            {
                Resources = observed.Resources,
                Problems = observed.Warnings,
                OmittedProblems = observed.OmittedWarnings,
            },
            PlatformEvent.RevisionRejected rejected => revision with
            {
                Problems = rejected.Errors,
                OmittedProblems = rejected.OmittedErrors,
            },
            _ => revision,
        };
    }
}
