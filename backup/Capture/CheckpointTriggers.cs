using System.Threading.Channels;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Holds the commit and the checkpoint requests that the worker sent, and starts a round early for a new one, so that
/// each commit has a checkpoint. Thread-safe.
/// </summary>
internal sealed class CheckpointTriggers(TimeProvider time)
{
    /// <summary>The number of pending requests. The worker repeats a request that was dropped.</summary>
    private const int MaxRequests = 100;

    /// <summary>The worker repeats a request while it waits, and a pending request makes rounds frequent.</summary>
    private static readonly TimeSpan RequestLifetime = TimeSpan.FromMinutes(2);

    private readonly Lock _gate = new();
    private readonly List<(CheckpointRequest Request, long ReceivedAt)> _pending = [];
    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );
    private IReadOnlyList<string> _completed = [];
    private string? _commit;

    public bool HasPendingRequests
    {
        get
        {
            lock (_gate)
                return _pending.Count > 0;
        }
    }

    public void Receive(SyncRequest request)
    {
        lock (_gate)
        {
            if (request.Commit is { } commit && commit != _commit)
            {
                _commit = commit;
                _signal.Writer.TryWrite(true);
            }

            if (request.CheckpointRequest is not { } value || _completed.Contains(value))
                return;
            var isNew = _pending.RemoveAll(pending => pending.Request.Id == value) == 0;
            _pending.Add((new CheckpointRequest(value, request.CheckpointTopics), time.GetTimestamp()));
            if (_pending.Count > MaxRequests)
                _pending.RemoveAt(0);
            if (isNew)
                _signal.Writer.TryWrite(true);
        }
    }

    /// <summary>Returns the commit and the requests for a round that begins now.</summary>
    /// <returns>A null commit until the worker has sent one. The last checkpoint's commit may be outdated.</returns>
    public (string? Commit, IReadOnlyList<CheckpointRequest> Requests) BeginRound()
    {
        lock (_gate)
        {
            _signal.Reader.TryRead(out _);
            _pending.RemoveAll(pending => time.GetElapsedTime(pending.ReceivedAt) > RequestLifetime);
            return (_commit, _pending.ConvertAll(pending => pending.Request));
        }
    }

    /// <summary>Records the requests that the newest checkpoint lists as fulfilled.</summary>
    public void Complete(IReadOnlyList<string> requests)
    {
        lock (_gate)
        {
            _completed = requests;
            _pending.RemoveAll(pending => requests.Contains(pending.Request.Id));
        }
    }

    /// <summary>Waits for the delay, or until a new commit or request has arrived since the round began.</summary>
    public async Task WaitAsync(TimeSpan delay, CancellationToken cancellationToken)
    {
        if (delay <= TimeSpan.Zero)
            return;
        using var timeout = new CancellationTokenSource(delay, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        Task signaled = _signal.Reader.WaitToReadAsync(linked.Token).AsTask();
        await signaled.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
    }
}
