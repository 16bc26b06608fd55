using System.Net;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.Extensions.Time.Testing;
using static GitOpsKafka.Tests.Unit.Clients.Kubernetes.Json;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class WatchCacheTests : IDisposable
{
    private static readonly KubernetesApiException Unreachable = new(default, "Unreachable", "no answer");
    private static readonly KubernetesApiException Gone = new(HttpStatusCode.Gone, "Expired", "too old");
    private static readonly KubernetesApiException NoSuchType = new(
        HttpStatusCode.NotFound,
        "NotFound",
        "the server could not find the requested resource"
    );

    private readonly ManualSynchronizationContext _context = new();
    private readonly FakeTimeProvider _time = new();
    private readonly WatchedApiFake _api = new();
    private readonly MemoryLog<WatchCache> _log = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly WatchCache _cache;
    private readonly Task _run;

    public WatchCacheTests()
    {
        _api.Objects.Add(Topic("orders", "1"));
        _cache = new WatchCache(_api, new WatchScope(Topics), _time, new Random(1), _log);
        _run = _cache.RunAsync(_stop.Token);
        _context.Drain();
    }

    public void Dispose()
    {
        _stop.Cancel();
        _context.Drain();
        _context.Dispose();
        _stop.Dispose();
        Assert.True(_run.IsCompletedSuccessfully);
    }

    [Fact]
    public void Cache_contains_the_list_and_watches_from_its_resource_version()
    {
        Assert.True(_cache.IsSynced);
        Assert.Equal([Key("orders")], _cache.Snapshot.Keys);
        Assert.Equal(["1"], _api.WatchedFrom);
    }

    [Fact]
    public void Cache_applies_watch_events()
    {
        var before = _cache.Snapshot;

        RunSteps(
            () => _api.Emit(WatchEventType.Added, Topic("bills", "2")),
            () => _api.Emit(WatchEventType.Modified, Topic("orders", "3"))
        );
        Assert.Equal("2 3", string.Join(' ', _cache.Snapshot.Values.Select(topic => topic.ResourceVersion).Order()));

        RunSteps(() => _api.Emit(WatchEventType.Deleted, Topic("orders", "4")));
        Assert.Equal([Key("bills")], _cache.Snapshot.Keys);
        Assert.Equal([Key("orders")], before.Keys);
    }

    [Fact]
    public void Closed_watch_resumes_from_the_last_resource_version_without_a_relist()
    {
        RunSteps(() => _api.EmitBookmark("8"), _api.CloseWatch);

        Assert.Equal(["1", "8"], _api.WatchedFrom);
        Assert.Equal(1, _api.ListCount);
    }

    [Fact]
    public void Expired_resource_version_triggers_an_immediate_relist()
    {
        var cached = _cache.Snapshot[Key("orders")];
        _api.Objects.Add(Topic("bills", "5"));
        _api.Version = "6";

        RunSteps(() => _api.FailWatch(Gone));

        Assert.Equal(2, _api.ListCount);
        Assert.Equal(["1", "6"], _api.WatchedFrom);
        Assert.Equal(2, _cache.Snapshot.Count);
        Assert.Same(cached, _cache.Snapshot[Key("orders")]);
    }

    [Fact]
    public void Relist_removes_deleted_objects()
    {
        _api.Objects.Clear();

        RunSteps(() => _api.FailWatch(Gone));

        Assert.Empty(_cache.Snapshot);
    }

    [Fact]
    public void Relist_without_changes_keeps_the_cache_version()
    {
        var version = _cache.Version;

        RunSteps(() => _api.FailWatch(Gone));

        Assert.Equal(2, _api.ListCount);
        Assert.Equal(version, _cache.Version);
    }

    /// <summary>An API server accepts a watch from a future resource version, and sends nothing on it.</summary>
    [Fact]
    public void Cache_relists_after_an_outage_because_etcd_may_have_been_restored()
    {
        RunSteps(() => _api.Emit(WatchEventType.Added, Topic("bills", "90")));
        _api.Failure = Unreachable;
        RunSteps(() => _api.FailWatch(Unreachable));
        AdvanceTime(TimeSpan.FromSeconds(5));

        _api.Failure = null;
        AdvanceTime(TimeSpan.FromSeconds(30));

        Assert.Equal([Key("orders")], _cache.Snapshot.Keys);
        Assert.Equal("1", _api.WatchedFrom[^1]);
    }

    [Fact]
    public void Broken_connection_and_throttling_cause_no_relist()
    {
        _api.Failure = new KubernetesApiException(HttpStatusCode.TooManyRequests, "TooManyRequests", "try again");
        RunSteps(() => _api.FailWatch(Unreachable));
        AdvanceTime(TimeSpan.FromMinutes(1));

        Assert.Equal(1, _api.ListCount);
    }

    [Fact]
    public void Failures_never_empty_the_snapshot()
    {
        _api.Failure = Unreachable;
        RunSteps(() => _api.FailWatch(Gone));
        AdvanceTime(TimeSpan.FromMinutes(10));

        Assert.True(_cache.IsSynced);
        Assert.Single(_cache.Snapshot);
        Assert.True(_cache.IsStale);
    }

    [Fact]
    public void Retry_backoff_grows_from_200_milliseconds_to_30_seconds()
    {
        var attempts = new List<double>();
        _api.Failure = Unreachable;
        RunSteps(() => _api.FailWatch(Unreachable));
        var startedAt = _time.GetUtcNow();
        int CountRequests() => _api.WatchedFrom.Count + _api.ListCount;
        for (var requests = CountRequests(); attempts.Count < 14; requests = CountRequests())
        {
            AdvanceTime(TimeSpan.FromMilliseconds(50));
            if (CountRequests() > requests)
                attempts.Add((_time.GetUtcNow() - startedAt).TotalSeconds);
        }

        var delays = attempts.Zip(attempts.Skip(1), (previous, next) => next - previous).Prepend(attempts[0]).ToList();
        Assert.InRange(delays[0], 0.2, 0.35);
        Assert.All(delays.Take(6).Zip(delays.Skip(1)), pair => Assert.True(pair.First < pair.Second));
        Assert.All(delays.Skip(8), delay => Assert.InRange(delay, 20, 30.1));
    }

    [Fact]
    public void Recovery_clears_staleness_and_resets_the_backoff()
    {
        _api.Failure = Unreachable;
        RunSteps(() => _api.FailWatch(Unreachable));
        AdvanceTime(TimeSpan.FromMinutes(5));
        Assert.True(_cache.IsStale);

        _api.Failure = null;
        AdvanceTime(TimeSpan.FromSeconds(30));
        RunSteps(() => _api.EmitBookmark("9"));
        Assert.False(_cache.IsStale);
        Assert.Equal(_time.GetUtcNow(), _cache.LastSyncedAt);

        var watches = _api.WatchedFrom.Count;
        RunSteps(() => _api.FailWatch(Unreachable));
        AdvanceTime(TimeSpan.FromMilliseconds(300));
        Assert.Equal(watches + 1, _api.WatchedFrom.Count);
    }

    [Theory]
    [InlineData(false, 2)]
    [InlineData(true, 1)]
    public void Watch_that_resumes_after_one_failure_never_becomes_stale(bool sendsBookmark, int lists)
    {
        RunSteps(() => _api.FailWatch(Unreachable));
        AdvanceTime(TimeSpan.FromMinutes(1));
        if (sendsBookmark)
            RunSteps(() => _api.EmitBookmark("9"));
        AdvanceTime(TimeSpan.FromMinutes(5));

        Assert.False(_cache.IsStale);
        Assert.Equal(lists, _api.ListCount);
    }

    [Fact]
    public void Failure_is_logged_once_an_hour_and_recovery_is_logged_once()
    {
        _api.Failure = Unreachable;
        RunSteps(() => _api.FailWatch(Unreachable));
        AdvanceTime(TimeSpan.FromMinutes(59));
        Assert.Single(_log.Lines, line => line.StartsWith("Warning", StringComparison.Ordinal));

        AdvanceTime(TimeSpan.FromMinutes(2));
        Assert.Equal(2, _log.Lines.Count(line => line.StartsWith("Warning", StringComparison.Ordinal)));

        _api.Failure = null;
        AdvanceTime(TimeSpan.FromSeconds(31));
        RunSteps(() => _api.EmitBookmark("9"), () => _api.EmitBookmark("10"));
        Assert.Single(_log.Lines, line =>
            line.Contains("recovered", StringComparison.Ordinal)
            && line.StartsWith("Information", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Cache_keeps_a_type_that_a_restarted_server_does_not_serve_yet()
    {
        _api.Failure = NoSuchType;
        RunSteps(() => _api.FailWatch(Gone));

        Assert.True(_cache.IsSynced);
        Assert.Single(_cache.Snapshot);
        AdvanceTime(TimeSpan.FromMinutes(3));
        Assert.True(_cache.IsStale);

        var lists = _api.ListCount;
        _api.Failure = null;
        AdvanceTime(TimeSpan.FromSeconds(30));

        Assert.Equal(lists + 1, _api.ListCount);
        Assert.False(_cache.IsStale);
    }

    [Fact]
    public void Watch_that_always_closes_immediately_does_not_cause_a_busy_loop()
    {
        for (var i = 0; i < 5; i++)
            RunSteps(_api.CloseWatch);

        Assert.Single(_api.WatchedFrom);
    }

    [Fact]
    public void Wait_completes_on_the_next_change_or_immediately_after_a_missed_change()
    {
        var version = _cache.Version;
        var waiting = _cache.WaitForChangeAsync(version, default);
        Assert.False(waiting.IsCompleted);

        RunSteps(() => _api.EmitBookmark("2"));
        Assert.False(waiting.IsCompleted);
        RunSteps(() => _api.Emit(WatchEventType.Added, Topic("bills", "3")));

        Assert.True(waiting.IsCompletedSuccessfully);
        Assert.True(_cache.WaitForChangeAsync(version, default).IsCompletedSuccessfully);
    }

    [Fact]
    public void Wait_can_be_canceled()
    {
        using var cancellation = new CancellationTokenSource();
        var waiting = _cache.WaitForChangeAsync(_cache.Version, cancellation.Token);

        cancellation.Cancel();
        _context.Drain();

        Assert.True(waiting.IsCanceled);
    }

    private void RunSteps(params ReadOnlySpan<Action> steps)
    {
        foreach (var step in steps)
        {
            step();
            _context.Drain();
        }
    }

    private void AdvanceTime(TimeSpan duration)
    {
        for (var elapsed = TimeSpan.Zero; elapsed < duration; elapsed += TimeSpan.FromMilliseconds(50))
        {
            _time.Advance(TimeSpan.FromMilliseconds(50));
            _context.Drain();
        }
    }
}
