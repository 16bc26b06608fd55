using CsCheck;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;
using static GitOpsKafka.Tests.Support.Events.HistoryLog;

namespace GitOpsKafka.Tests.Unit.Queries.History;

public sealed class AuditIndexTests : IDisposable
{
    private static readonly Viewer All = Viewer.Unrestricted;
    private static readonly Viewer Streaming = Viewer.OfNamespaces("streaming");

    private readonly LiveUpdates _live = new();
    private readonly AuditIndex _index;
    private readonly HistoryLog _log;

    public AuditIndexTests()
    {
        _index = new AuditIndex(TimeProvider.System, _live);
        _log = new HistoryLog(_index);
    }

    public void Dispose() => _index.Dispose();

    [Fact]
    public void Every_event_type_is_listed_with_its_description()
    {
        foreach (var data in SampleEvents.OneOfEach)
            _log.Publish(data);

        var events = _index.Events(All, new EventFilter { IsOldestFirst = true }, 0, 100).Items;

        Assert.Equal(SampleEvents.OneOfEach.Select(EventText.Describe), events.Select(item => item.Text));
    }

    [Fact]
    public void States_of_changes_equal_those_of_the_command_line()
    {
        var steps = Gen.Select(Gen.Int[0, 2], Gen.Int[0, 10], Gen.Int[-3, 0]).Array[1, 12];
        steps.Sample(
            sequence =>
            {
                using var index = new AuditIndex(TimeProvider.System);
                var log = new HistoryLog(index);
                foreach (var (change, kind, skew) in sequence)
                {
                    log.Now = log.Now.AddSeconds(skew);
                    log.Publish(EventOf($"c{change}", kind));
                }

                var expected = AuditLogProjection
                    .Of(log.Records.Select(SampleAuditLog.Envelope))
                    .Changes.Select(change => $"{change.Key} {new ChangeSummary(change.Value).Outcome}");
                var actual = index
                    .Changes(All, new ChangeFilter(), 0, 10)
                    .Items.Select(change => $"{change.Id} {OutcomeOf(change.State)}");
                Assert.Equal(expected, actual.Order(StringComparer.Ordinal));
            },
            iter: 300
        );
    }

    [Theory]
    [InlineData("ada@", null, null, null, 4)]
    [InlineData("KUBECTL", null, null, null, 4)]
    [InlineData(null, "orders", null, null, 7)]
    [InlineData(null, "KafkaTopic/streaming/orders", null, null, 0)]
    [InlineData(null, null, "change", null, 9)]
    [InlineData(null, null, "change.failed", null, 1)]
    [InlineData("grace", "invoices", "change.failed", null, 1)]
    [InlineData(null, null, null, "grow ORDERS", 4)]
    [InlineData(null, null, null, "drift", 1)]
    [InlineData(null, null, null, "refunds", 0)]
    public void Search_applies_the_person_and_the_commit_to_all_events_of_a_change(
        string? person,
        string? resource,
        string? type,
        string? text,
        int expected
    )
    {
        _log.Apply(RequestOf(_log.Observe("Grow orders"), Orders));
        var second = _log.Observe("Grow invoices", "Grace Hopper <grace@example.org>");
        _log.Fail(RequestOf(second, Invoices));
        _log.Drift(second, Orders);

        var filter = new EventFilter
        {
            Person = person,
            Resource = resource,
            Type = type,
            Text = text,
        };

        Assert.Equal(expected, _index.Events(All, filter, 0, 50).Total);
    }

    [Fact]
    public void Drift_does_not_belong_to_the_active_commit()
    {
        var commit = _log.Observe("Grow orders");
        _log.Apply(RequestOf(commit, Orders));
        var drift = _log.Drift(commit, Orders);

        Assert.Equal(4, _index.Events(All, new EventFilter { Commit = commit.ShortSha }, 0, 50).Total);
        Assert.Equal(1, Assert.Single(Commits(All)).Changes);
        var change = Assert.Single(_index.Changes(All, new ChangeFilter { Cause = "drift" }, 0, 50).Items);
        Assert.Equal((drift, "kubectl-edit", null), (change.Id, change.Person, change.Commit));
    }

    [Fact]
    public void Event_that_arrives_late_is_listed_at_its_time()
    {
        var start = _log.Now;
        _log.Now = start.AddMinutes(10);
        _log.Observe("Second");
        _log.Now = start;
        var first = _log.Observe("First");

        Assert.Equal(first.Sha, _index.Events(All, new EventFilter(), 1, 1).Items[0].Commit);
        var untilThen = new EventFilter { From = _log.Now, To = _log.Now };
        Assert.Equal(first.Sha, Assert.Single(_index.Events(All, untilThen, 0, 5).Items).Commit);
    }

    [Fact]
    public void Lists_are_sorted_by_time_if_the_partitions_arrive_one_after_another()
    {
        var log = new HistoryLog();
        log.Apply(RequestOf(log.Observe("First"), Invoices));
        log.Apply(RequestOf(log.Observe("Second"), Orders));
        log.Apply(RequestOf(log.Observe("Third"), Invoices));

        foreach (var record in log.Records.OrderBy(record => record.Key != Orders.ToString()))
            _index.Add(record);

        var changes = _index.Changes(All, new ChangeFilter(), 0, 10).Items;
        Assert.Equal(["Third", "Second", "First"], Commits(All).Select(commit => commit.Subject));
        Assert.Equal(["Third", "Second", "First"], changes.Select(change => change.CommitSubject));
        Assert.All(Commits(All), commit => Assert.Equal(1, commit.Changes));
    }

    [Fact]
    public void Commits_of_one_push_are_listed_in_the_order_of_Git()
    {
        var head = _log.Observe("Third");
        _log.Apply(RequestOf(CommitOf("Second") with { Sequence = head.Sequence, NewerCommits = 1 }, Orders));
        _log.Apply(RequestOf(CommitOf("First") with { Sequence = head.Sequence, NewerCommits = 2 }, Invoices));

        Assert.Equal(["Third", "Second", "First"], Commits(All).Select(commit => commit.Subject));
    }

    [Fact]
    public void Merged_change_names_its_author_and_the_merger()
    {
        var edit = new MergedCommit(Hash("Grow"), "Bob <bob@example.org>", "Grow");
        _log.Apply(RequestOf(CommitOf("Merge") with { Merged = edit }, Orders));

        var change = Assert.Single(_index.Changes(All, new ChangeFilter(), 0, 10).Items);
        Assert.Equal("Bob, merged by Ada Lovelace", change.Person);
    }

    [Fact]
    public void Change_that_recurs_under_its_id_is_listed_as_new()
    {
        var recurring = RequestOf(CommitOf("Grow orders"), Orders);
        _log.Apply(recurring);
        _log.Apply(RequestOf(CommitOf("Grow invoices"), Invoices));

        _log.Publish(recurring);

        var newest = _index.Changes(All, new ChangeFilter(), 0, 1).Items[0];
        Assert.Equal((recurring.ChangeId, ChangeState.Pending, null), (newest.Id, newest.State, newest.StartedAt));
    }

    [Fact]
    public void Time_range_selects_the_changes_that_overlap_it()
    {
        _log.Apply(RequestOf(CommitOf("Ended before"), Orders));
        var open = _log.Start(RequestOf(CommitOf("Still open"), Orders));
        var from = _log.Now.AddSeconds(2);
        var overlapping = _log.Apply(RequestOf(CommitOf("Overlaps"), Orders));
        var to = _log.Now;
        _log.Apply(RequestOf(CommitOf("Began after"), Orders));

        var changes = _index.Changes(
            All,
            new ChangeFilter
            {
                Resource = Orders,
                From = from,
                To = to,
            },
            0,
            10
        );

        Assert.Equal([overlapping, open], changes.Items.Select(change => change.Id));
    }

    [Fact]
    public void Copy_of_a_request_does_not_reopen_its_change()
    {
        _log.Apply(RequestOf(CommitOf("Grow orders"), Orders));

        _log.Copy(_log.Records[0]);

        Assert.Equal(3, _index.Events(All, new EventFilter(), 0, 10).Total);
        Assert.Equal(ChangeState.Applied, Assert.Single(_index.HistoryOf(All, Orders).Changes.Items).State);
    }

    [Fact]
    public void Altered_copy_is_listed_next_to_the_original()
    {
        _log.Observe("Grow orders");

        _log.Copy(_log.Records[0], "Ada Lovelace", "Eve");

        Assert.Equal(
            ["Eve", "Ada Lovelace"],
            _index.Events(All, new EventFilter(), 0, 9).Items.Select(item => item.Person)
        );
    }

    [Fact]
    public void Unknown_and_unreadable_records_are_listed()
    {
        var request = _log.Publish(RequestOf(CommitOf("Grow orders"), Orders));

        _log.Copy(request, "change.requested.v1", "change.requested.v2");
        _log.Append(0, "", "not JSON"u8.ToArray());
        _log.Append(0, "", ReadOnlyMemory<byte>.Empty);
        _log.Append(0, "", ReadOnlyMemory<byte>.Empty);

        var events = _index.Events(All, new EventFilter(), 0, 10).Items;
        Assert.Equal(
            ["unreadable", "unreadable", "unreadable", "io.gitopskafka.change.requested.v2", "change.requested"],
            events.Select(item => item.Type)
        );
        Assert.Equal(5, events.DistinctBy(item => item.Id).Count());
        Assert.Equal(2, _index.Events(Streaming, new EventFilter(), 0, 10).Total);
    }

    [Theory]
    [InlineData("\"effects\":[", "\"effects\":[null,")]
    [InlineData("\"deltas\":[", "\"deltas\":[null,")]
    [InlineData("\"after\":6", "\"after\":\"\\ud800\"")]
    public void Event_with_invalid_data_does_not_break_the_lists(string oldText, string newText)
    {
        var other = new HistoryLog();
        _log.Copy(other.Publish(RequestOf(CommitOf("Grow orders"), Orders)), oldText, newText);

        Assert.Single(_index.Events(All, new EventFilter(), 0, 10).Items);
        var change = Assert.Single(_index.Changes(All, new ChangeFilter(), 0, 10).Items);
        Assert.Equal(EventItems.InvalidDataText, change.Remark);
    }

    [Fact]
    public void State_of_a_commit_follows_its_changes()
    {
        var commit = _log.Observe("Grow orders");
        var states = new List<CommitState> { Commits(All)[0].State };

        var id = _log.Start(RequestOf(commit, Orders));
        states.Add(Commits(All)[0].State);
        _log.Publish(new PlatformEvent.ChangeFailed(id, Orders, "RefusedByKafka", "Rejected.", false, 1));
        states.Add(Commits(All)[0].State);
        _log.Apply(RequestOf(commit, Orders) with { ChangeId = "retry" });
        states.Add(Commits(All)[0].State);

        Assert.Equal([CommitState.NoChanges, CommitState.InProgress, CommitState.Failed, CommitState.Applied], states);
    }

    [Fact]
    public void Commit_is_no_longer_blocked_after_its_change_is_reverted()
    {
        var cause = CauseData.Of(new Cause.FromCommit(_log.Observe("Delete orders")));
        var reason = new BlockReason("DeletionProtected", "Remove the protection first.");
        _log.Publish(new PlatformEvent.ChangeBlocked("c1", ChangeOperation.Delete, Orders, cause, reason, []));
        var blocked = Commits(All)[0].State;

        _log.Publish(new PlatformEvent.ChangeUnblocked(Orders, reason.Code, _log.Now));

        Assert.Equal((CommitState.Blocked, CommitState.Superseded), (blocked, Commits(All)[0].State));
        Assert.Equal(ChangeState.Withdrawn, _index.HistoryOf(All, Orders).Changes.Items[0].State);
    }

    [Fact]
    public void Limited_viewer_gets_only_the_commits_and_counts_of_the_own_changes()
    {
        var shared = _log.Observe("Grow both");
        _log.Apply(RequestOf(shared, Orders));
        _log.Fail(RequestOf(shared, Invoices));
        _log.Apply(RequestOf(_log.Observe("Grow invoices"), Invoices));

        var commit = Assert.Single(Commits(Streaming));

        Assert.Equal(
            (shared.Sha, CommitState.Applied, 1, null),
            (commit.Sha, commit.State, commit.Changes, commit.Source)
        );
        Assert.Equal(0, _index.Commits(Streaming, new CommitFilter { Source = Source }, 0, 10).Total);
        Assert.Equal(0, _index.Commits(Streaming, new CommitFilter { Namespace = "payments" }, 0, 10).Total);
        Assert.Equal(0, _index.HistoryOf(Streaming, Invoices).Changes.Total);
        Assert.Equal("streaming", Assert.Single(_index.NamespacesFor(Streaming)));
    }

    [Fact]
    public async Task Event_wakes_only_the_viewers_who_may_see_it()
    {
        _index.ReportLive();
        var waiting = _live.WaitAsync(Streaming, _live.Version, CancellationToken.None);
        var version = _live.Version;

        _log.Publish(RequestOf(CommitOf("Grow invoices"), Invoices));
        _log.Append(0, "", "not JSON"u8.ToArray());
        Assert.False(_live.WaitAsync(Streaming, version, CancellationToken.None).IsCompleted);
        _log.Publish(RequestOf(CommitOf("Grow orders"), Orders));

        await waiting.WaitAsync(TimeSpan.FromSeconds(60));
    }

    [Theory]
    [InlineData(400, long.MaxValue)]
    [InlineData(int.MaxValue, 40_000)]
    public void Index_at_its_limit_drops_the_oldest_events_and_keeps_the_others_readable(int maxEvents, long maxBytes)
    {
        using var folder = new TempFolder("audit-index");
        var scratch = folder.CreateFolder("scratch");
        var limits = new AuditIndexLimits(scratch, maxEvents) { MaxScratchBytes = maxBytes };
        using var index = new AuditIndex(TimeProvider.System, null, limits);
        var log = new HistoryLog(index);

        for (var i = 0; i < 300; i++)
            log.Apply(RequestOf(log.Observe($"Commit {i}"), Orders, i));

        var events = index.Events(All, new EventFilter(), 0, int.MaxValue).Items;
        Assert.InRange(events.Length, 100, 600);
        var kept = log.Records.TakeLast(events.Length).Reverse().Select(SampleAuditLog.Envelope).ToList();
        Assert.Equal(kept.Select(envelope => EventText.Describe(envelope.Data)), events.Select(item => item.Text));
        Assert.Equal(kept[^1].Time.AddSeconds(-1), index.StatusFor(All).DroppedUntil);
        var commits = index.Commits(All, new CommitFilter(), 0, int.MaxValue).Items;
        Assert.Equal("Commit 299", commits[0].Subject);
        Assert.All(commits, commit => Assert.Equal(CommitState.Applied, commit.State));
        Assert.InRange(commits.Length, events.Length / 4, (events.Length / 4) + 1);
        if (!OperatingSystem.IsWindows())
        {
            Assert.Empty(Directory.GetFiles(scratch));
            var ownerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
            Assert.Equal(ownerOnly, File.GetUnixFileMode(Assert.Single(Directory.GetDirectories(scratch))));
        }
    }

    [Fact]
    public void Record_that_cannot_be_stored_is_added_once_the_file_is_usable()
    {
        using var folder = new TempFolder("audit-index");
        var scratch = folder.File("scratch");
        var obstacle = Directory.CreateDirectory(Path.Combine(scratch, "gitopskafka-audit", "index.db"));
        using var index = new AuditIndex(TimeProvider.System, null, new AuditIndexLimits(scratch, 1000));
        var log = new HistoryLog(index);
        log.Observe(new string('x', 40_000));

        Assert.Throws<IOException>(() => log.Observe("Grow orders"));
        obstacle.Delete();
        index.Add(log.Records[^1]);

        Assert.Equal(2, index.Events(All, new EventFilter(), 0, 10).Items.Length);
    }

    private static PlatformEvent EventOf(string id, int kind)
    {
        var request = SampleEvents.Requested(id, Orders);
        return kind switch
        {
            0 or 1 => request,
            2 => new PlatformEvent.ChangeBlocked(
                id,
                request.Operation,
                Orders,
                request.Cause,
                new("Held", "Wait."),
                []
            ),
            3 => new PlatformEvent.ChangeStarted(id, Orders, "worker-0", 1),
            4 => new PlatformEvent.ChangeProgressed(id, Orders, "restart", 1, 3),
            5 => new PlatformEvent.ChangeApplied(id, Orders, [], 1, false),
            6 => new PlatformEvent.ChangeFailed(id, Orders, "Unreachable", "Retrying.", true, 1),
            7 => new PlatformEvent.ChangeFailed(id, Orders, "RefusedByKafka", "Rejected.", false, 1),
            8 => new PlatformEvent.ChangeSuperseded(id, Orders, 8) { FormerLeader = new("ns", "lease", "uid", 1) },
            9 => new PlatformEvent.DriftDetected(id, Orders, null, [], []),
            _ => new PlatformEvent.ChangeUnchanged(id, Orders),
        };
    }

    private static string OutcomeOf(ChangeState state) =>
        state switch
        {
            ChangeState.Pending or ChangeState.Running => "open",
            ChangeState.Withdrawn => "blocked",
            _ => state.ToString().ToLowerInvariant(),
        };

    private List<CommitItem> Commits(Viewer viewer) => [.. _index.Commits(viewer, new CommitFilter(), 0, 50).Items];
}
