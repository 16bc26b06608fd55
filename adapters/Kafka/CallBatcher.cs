namespace GitOpsKafka.Adapters.Kafka;

/// <summary>
/// Combines calls that each concern one topic into as few requests as possible. The first call is sent immediately, and
/// calls that arrive while its request is in flight are sent together in the next request. An idle batcher therefore
/// adds no delay, and concurrent callers share the 30 ms that a broker needs per request (it handles the requests of
/// one connection sequentially). Every response comes from a request that was sent after its call was made.
/// Thread-safe.
/// </summary>
/// <param name="nameOf">Returns the name of a call. Two calls with the same name never share a request.</param>
/// <param name="weightOf">Returns how much a call adds to the size of its request, at least 1.</param>
/// <param name="maxWeight">The maximum size of a request. A heavier call is sent alone.</param>
/// <param name="send">
/// Sends a batch and returns one response per call, in order. If it throws, all calls of the batch fail with that
/// exception.
/// </param>
internal sealed class CallBatcher<TCall, TResponse>(
    Func<TCall, string> nameOf,
    Func<TCall, int> weightOf,
    int maxWeight,
    Func<IReadOnlyList<TCall>, Task<IReadOnlyList<TResponse>>> send
)
{
    private readonly Lock _gate = new();
    private List<PendingCall> _pending = [];
    private bool _isSending;

    /// <summary>
    /// Queues a call and waits for its response. A call that is canceled while it is queued is not sent. After it was
    /// sent, cancellation only discards the response.
    /// </summary>
    public async Task<TResponse> RequestAsync(TCall call, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var pending = new PendingCall(call, cancellationToken);
        if (Enqueue(pending))
            _ = SendAllAsync();
        return await pending.Response.Task.WaitAsync(cancellationToken);
    }

    private bool Enqueue(PendingCall pending)
    {
        lock (_gate)
        {
            _pending.Add(pending);
            var isFirst = !_isSending;
            _isSending = true;
            return isFirst;
        }
    }

    /// <summary>
    /// Sends batches until the queue is empty. Never throws, because failures are passed to the callers.
    /// </summary>
    private async Task SendAllAsync()
    {
        while (TakeBatch() is { Count: > 0 } batch)
            await SendAsync(batch);
    }

    private async Task SendAsync(List<PendingCall> batch)
    {
        try
        {
            var responses = await send([.. batch.Select(pending => pending.Call)]);
            for (var i = 0; i < batch.Count; i++)
                batch[i].Response.TrySetResult(responses[i]);
        }
        catch (Exception failure)
        {
            foreach (var pending in batch)
                pending.Response.TrySetException(failure);
        }
    }

    private List<PendingCall> TakeBatch()
    {
        lock (_gate)
        {
            var (batch, remaining) = Split(_pending.Where(pending => !pending.CallerToken.IsCancellationRequested));
            _pending = remaining;
            _isSending = batch.Count > 0;
            return batch;
        }
    }

    private (List<PendingCall> Batch, List<PendingCall> Remaining) Split(IEnumerable<PendingCall> pending)
    {
        var (batch, remaining, names, weight) = (
            new List<PendingCall>(),
            new List<PendingCall>(),
            new HashSet<string>(StringComparer.Ordinal),
            0
        );
        foreach (var next in pending)
        {
            var fits = (batch.Count == 0 || weight + weightOf(next.Call) <= maxWeight) && names.Add(nameOf(next.Call));
            weight += fits ? weightOf(next.Call) : 0;
            (fits ? batch : remaining).Add(next);
        }

        return (batch, remaining);
    }

    private sealed class PendingCall(TCall call, CancellationToken callerToken)
    {
        public TCall Call => call;

        public CancellationToken CallerToken => callerToken;

        // Continuations run asynchronously, so that one caller cannot delay the others.
        public TaskCompletionSource<TResponse> Response { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
