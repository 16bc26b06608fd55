using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Queries.KafkaState;

/// <summary>The state of one cluster, and the schedule of its polls. Thread-safe.</summary>
/// <param name="uid">The UID of the resource. A recreated cluster starts with no state.</param>
internal sealed class PolledCluster(string uid)
{
    /// <summary>The time between polls while a page of the cluster is open.</summary>
    public static readonly TimeSpan ViewedInterval = TimeSpan.FromSeconds(5);

    public static readonly TimeSpan BackgroundInterval = TimeSpan.FromMinutes(2);

    /// <summary>An open page reloads after each poll, which renews this period.</summary>
    private static readonly TimeSpan ViewPeriod = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan ViewedRetryInterval = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan BackgroundRetryInterval = TimeSpan.FromMinutes(5);

    /// <summary>A new cluster is unreachable until its brokers start, so the first retries come sooner.</summary>
    private static readonly TimeSpan FirstRetryInterval = TimeSpan.FromSeconds(5);

    /// <summary>A large cluster is polled less often, so that polls take at most a fifth of the time.</summary>
    private const int IdleFactor = 4;

    private const int MaxViewedTopics = 50;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, DateTimeOffset> _viewedTopics = new(StringComparer.Ordinal);
    private volatile ClusterState _state = ClusterState.Unknown;
    private DateTimeOffset _viewedAt = DateTimeOffset.MinValue;
    private DateTimeOffset? _finishedAt;
    private TimeSpan _duration;
    private int _failures;
    private bool _hasNewTopic;

    public string Uid => uid;

    public ClusterState State => _state;

    /// <param name="topic">A topic whose configuration the page shows; null if there is none.</param>
    public void MarkViewed(string? topic, DateTimeOffset now)
    {
        lock (_gate)
        {
            _viewedAt = now;
            if (topic is null)
                return;
            _hasNewTopic |= !_viewedTopics.ContainsKey(topic);
            _viewedTopics[topic] = now;
            if (_viewedTopics.Count > MaxViewedTopics)
                _viewedTopics.Remove(_viewedTopics.MinBy(entry => entry.Value).Key);
        }
    }

    public bool IsViewed(DateTimeOffset now)
    {
        lock (_gate)
            return now - _viewedAt < ViewPeriod;
    }

    public DateTimeOffset DueAt(DateTimeOffset now)
    {
        var isViewed = IsViewed(now);
        lock (_gate)
            return _finishedAt is { } finishedAt ? finishedAt + Pause(isViewed) : DateTimeOffset.MinValue;
    }

    /// <summary>Starts a poll.</summary>
    /// <returns>The topics that were viewed recently.</returns>
    public string[] Begin(DateTimeOffset now)
    {
        lock (_gate)
        {
            _hasNewTopic = false;
            foreach (var (topic, viewedAt) in _viewedTopics)
            {
                if (now - viewedAt >= ViewPeriod)
                    _viewedTopics.Remove(topic);
            }
            return [.. _viewedTopics.Keys];
        }
    }

    public void Finish(ClusterState state, DateTimeOffset startedAt, DateTimeOffset now)
    {
        lock (_gate)
        {
            _state = state;
            _finishedAt = now;
            _duration = now - startedAt;
            _failures = state.Layout.Error is null ? 0 : _failures + 1;
        }
    }

    private TimeSpan Pause(bool isViewed)
    {
        if (_failures > 0)
        {
            var limit = isViewed ? ViewedRetryInterval : BackgroundRetryInterval;
            return new Backoff(FirstRetryInterval, limit).Delay(_failures - 1);
        }
        var interval = isViewed ? ViewedInterval : BackgroundInterval;
        if (_hasNewTopic)
            interval = TimeSpan.Zero;
        var idle = _duration * IdleFactor;
        return interval > idle ? interval : idle;
    }
}
