using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// Waits until a platform on real servers is at rest. The reconciler must have read the newest commit, and every change
/// must have an outcome or have failed. No delay proves that nothing else follows, so the detector then waits until the
/// platform has the expected state, or until nothing new has happened for longer than any loop sleeps.
/// </summary>
internal sealed class RestDetector(RealPlatform platform)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan ShortQuiet = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LongQuiet = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(4);

    /// <param name="isAsExpected">
    /// Returns whether the platform has the state that the simulator came to rest in.
    /// </param>
    /// <returns>False if the platform still changes at the deadline.</returns>
    public async Task<bool> WaitAsync(Func<Task<bool>> isAsExpected)
    {
        var (firstEvent, firstWrite) = (platform.Events.Count, platform.Writes.Count);
        var (total, sinceChange, sinceNews) = (Stopwatch.StartNew(), Stopwatch.StartNew(), Stopwatch.StartNew());
        var (version, news) = (-1, 0);
        while (total.Elapsed < Deadline)
        {
            await Task.Delay(PollInterval);
            if (await platform.IsBusyAsync() || HasOpenWork())
            {
                sinceChange.Restart();
                sinceNews.Restart();
            }
            else if (platform.Version != version)
            {
                version = platform.Version;
                sinceChange.Restart();
                // A change that keeps failing repeats its events and writes, and is at rest.
                var distinct =
                    platform.Events.Skip(firstEvent).DistinctBy(data => (data.EventType, data.About)).Count()
                    + platform.Writes.Skip(firstWrite).DistinctBy(write => (write.Target, write.Detail)).Count();
                if (distinct != news)
                    sinceNews.Restart();
                news = distinct;
            }
            else if (sinceChange.Elapsed >= ShortQuiet)
            {
                var isOver = sinceNews.Elapsed >= LongQuiet || await isAsExpected();
                if (isOver && platform.Version == version)
                    return true;
                sinceChange.Restart();
            }
        }

        return false;
    }

    private bool HasOpenWork()
    {
        var events = platform.Envelopes;
        var isRead =
            platform.Head is null
            || events.Any(envelope =>
                envelope.Data switch
                {
                    PlatformEvent.RevisionObserved observed => observed.Commit.Sha == platform.Head,
                    PlatformEvent.RevisionRejected rejected => rejected.Commit.Sha == platform.Head,
                    _ => false,
                }
            );
        var failed = events
            .Select(envelope => envelope.Data)
            .OfType<PlatformEvent.ChangeFailed>()
            .Select(failure => failure.ChangeId);
        return !isRead || AuditLogProjection.Of(events).Open.Any(change => !failed.Contains(change.ChangeId));
    }
}
