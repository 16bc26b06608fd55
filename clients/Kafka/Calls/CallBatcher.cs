namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>
/// Combines calls that each concern one item into as few requests as possible. The first call is sent immediately, and
/// calls that arrive while its request is in flight are sent together in the next request. An idle batcher therefore
/// adds no delay, and concurrent callers share the 30 ms that a broker needs per request (it handles the requests of
/// one connection sequentially). Every response comes from a request that was sent after its call was made.
/// Thread-safe.
/// </summary>
/// <param name="nameOf">
/// Returns the name of a call. Calls with the same name are sent in order, in separate requests. A call whose name is
/// null can share a request with any other call.
/// </param>
/// <param name="weightOf">Returns how much a call adds to the size of its request, at least 1.</param>
/// <param name="maxWeight">The maximum size of a request. A heavier call is sent alone.</param>
/// <param name="send">
/// Sends a batch and returns one response per call, in order. If it throws, all calls of the batch fail with that
/// exception.
/// </param>
internal sealed class CallBatcher<TCall, TResponse>(
    Func<TCall, string?> nameOf,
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
        var pending = new PendingCall(call, nameOf(call), weightOf(call), cancellationToken);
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
        var batch = new List<PendingCall>();
        var remaining = new List<PendingCall>();
        var names = new HashSet<string>(StringComparer.Ordinal);
        var weight = 0L;
        foreach (var next in pending)
        {
            // A call that does not fit also reserves its name, so that a later, lighter call cannot overtake it.
            var isFirstOfName = next.Name is null || names.Add(next.Name);
            if (isFirstOfName && (batch.Count == 0 || weight + next.Weight <= maxWeight))
            {
                weight += next.Weight;
                batch.Add(next);
            }
            else
            {
                remaining.Add(next);
            }
        }

        return (batch, remaining);
    }

    private sealed record PendingCall(TCall Call, string? Name, int Weight, CancellationToken CallerToken)
    {
        // Continuations run asynchronously, so that one caller cannot delay the others.
        public TaskCompletionSource<TResponse> Response { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
