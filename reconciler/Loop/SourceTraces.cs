using System.Diagnostics;
using GitOpsKafka.Clients.Tracing;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Carries the trace of one source from its pushes to the next poll, and from there to the first pass of the revision.
/// If several causes coalesce, the newest one is the parent and the others are links. Thread-safe.
/// </summary>
internal sealed class SourceTraces
{
    private const int MaxWaitingSpans = 32;

    private readonly Lock _gate = new();
    private readonly List<ActivityContext> _pushes = [];

    /// <summary>The polls whose revision no pass has covered yet.</summary>
    private readonly List<ActivityContext> _polls = [];

    /// <summary>The revision of the last entry in <see cref="_polls"/>.</summary>
    private Revision? _polled;

    /// <summary>The first pass of the newest valid revision.</summary>
    private ActivityContext _firstPass;

    /// <param name="push">The span of the push; the default value if it has none.</param>
    public void AddPush(ActivityContext push)
    {
        if (push == default)
            return;
        lock (_gate)
            Append(_pushes, push);
    }

    /// <summary>Starts the span of a poll. Without a push, it starts a new trace and may be discarded.</summary>
    public Activity? StartPoll()
    {
        lock (_gate)
            return _pushes.Count == 0 ? Spans.Start("poll") : Continue("poll", _pushes);
    }

    /// <summary>Records the poll that found a revision. Call it before a pass can see that revision.</summary>
    public void AddRevision(Revision revision, ActivityContext poll)
    {
        lock (_gate)
        {
            Append(_polls, poll);
            _polled = revision;
        }
    }

    /// <summary>
    /// Starts the span of a pass. A later pass of a revision, such as one that reverts drift, starts a new trace with a
    /// link to the first pass, and may be discarded.
    /// </summary>
    public Activity? StartPass(Revision revision)
    {
        lock (_gate)
        {
            if (!ReferenceEquals(revision, _polled))
                return Spans.Start("reconcile", links: _firstPass == default ? null : [_firstPass]);
            _polled = null;
            var span = Continue("reconcile", _polls);
            if (revision.IsValid)
                _firstPass = span?.Context ?? default;
            return span;
        }
    }

    private static void Append(List<ActivityContext> causes, ActivityContext cause)
    {
        if (causes.Count == MaxWaitingSpans)
            causes.RemoveAt(0);
        causes.Add(cause);
    }

    private static Activity? Continue(string name, List<ActivityContext> causes)
    {
        var span = Spans.Start(name, parent: causes[^1], links: causes[..^1]);
        span?.Keep();
        causes.Clear();
        return span;
    }
}
