using GitOpsKafka.Clients.Network;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Delivers the messages for one receiver in the background, one at a time. Each message has its own backoff, so one
/// that keeps failing does not delay the others. Adding a message never waits. Thread-safe.
/// </summary>
/// <param name="send">Throws <see cref="DeliveryException"/> or <see cref="DesiredSourceException"/>.</param>
internal sealed class DeliveryQueue<T>(
    Func<T, CancellationToken, Task> send,
    DeliveryReporter reporter,
    TimeProvider time
)
{
    internal const int Capacity = 100;

    private readonly Backoff _backoff = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(5)) { Jitter = 0.25 };
    private readonly TimeSpan _maxRetryAfter = TimeSpan.FromHours(1);
    private readonly TimeSpan _maxAge = TimeSpan.FromDays(1);
    private readonly long _startedAt = time.GetTimestamp();
    private readonly Lock _gate = new();
    private readonly List<Entry> _waiting = [];
    private readonly WakeUpSignal _added = new(time);

    private TimeSpan Now => time.GetElapsedTime(_startedAt);

    /// <summary>Adds a message. If the queue is full, the oldest message is dropped.</summary>
    /// <param name="subject">
    /// Messages with the same subject are sent in order, and one that failed is not retried after a newer one.
    /// </param>
    public void Add(string subject, T message)
    {
        bool isFull;
        lock (_gate)
        {
            _waiting.RemoveAll(entry => entry.Failures > 0 && entry.Subject == subject);
            isFull = _waiting.Count >= Capacity;
            if (isFull)
                _waiting.RemoveAt(0);
            _waiting.Add(new Entry(subject, message, Now));
        }

        if (isFull)
            reporter.ReportDropped("the queue is full");
        _added.Signal();
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (TakeDue(out var wait) is not { } entry)
            {
                await _added.WaitAsync(wait, cancellationToken);
                continue;
            }

            if (await TrySendAsync(entry, cancellationToken) is not { } failure)
            {
                reporter.ReportDelivered();
                continue;
            }

            reporter.ReportFailed(failure.Message);
            if (failure.IsPermanent || Now - entry.AddedAt >= _maxAge)
                reporter.ReportDropped(failure.Message);
            else
                ScheduleRetry(entry);
            // A rate limit applies to all messages.
            if (failure.RetryAfter is { Ticks: > 0 } pause)
                await Task.Delay(pause < _maxRetryAfter ? pause : _maxRetryAfter, time, cancellationToken);
        }
    }

    /// <summary>Removes and returns the oldest message that is due, or null if there is none.</summary>
    /// <param name="wait">The time until the next message is due.</param>
    private Entry? TakeDue(out TimeSpan wait)
    {
        lock (_gate)
        {
            var now = Now;
            wait = _waiting.Count == 0 ? Timeout.InfiniteTimeSpan : _waiting.Min(entry => entry.DueAt) - now;
            var index = _waiting.FindIndex(entry => entry.DueAt <= now);
            if (index < 0)
                return null;
            var due = _waiting[index];
            _waiting.RemoveAt(index);
            return due;
        }
    }

    private async Task<DeliveryException?> TrySendAsync(Entry entry, CancellationToken cancellationToken)
    {
        try
        {
            await send(entry.Message, cancellationToken);
            return null;
        }
        catch (DeliveryException failure)
        {
            return failure;
        }
        catch (DesiredSourceException unusableSecret)
        {
            return new DeliveryException(unusableSecret.Message, unusableSecret);
        }
    }

    /// <summary>The delay doubles from 1 second, and has up to 25% of jitter.</summary>
    private void ScheduleRetry(Entry entry)
    {
        var delay = _backoff.Delay(entry.Failures, new Random());
        lock (_gate)
        {
            if (_waiting.Exists(newer => newer.Subject == entry.Subject))
                return;
            var index = _waiting.FindLastIndex(other => other.AddedAt < entry.AddedAt) + 1;
            _waiting.Insert(index, entry with { Failures = entry.Failures + 1, DueAt = Now + delay });
        }
    }

    private sealed record Entry(string Subject, T Message, TimeSpan AddedAt)
    {
        public int Failures { get; init; }

        public TimeSpan DueAt { get; init; }
    }
}
