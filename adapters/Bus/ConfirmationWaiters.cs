namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Tracks the callers that wait until Kafka has confirmed all events up to a sequence number. Not thread-safe.
/// </summary>
internal sealed class ConfirmationWaiters
{
    private readonly List<(long Sequence, TaskCompletionSource Done)> _waiters = [];

    public Task Add(long sequence)
    {
        var completion = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _waiters.Add((sequence, completion));
        return completion.Task;
    }

    /// <summary>Completes the waiters whose events are all confirmed.</summary>
    /// <param name="oldestPending">
    /// The sequence number of the oldest unconfirmed event; null if all events are confirmed.
    /// </param>
    public void Release(long? oldestPending) =>
        _waiters.RemoveAll(waiter => waiter.Sequence < (oldestPending ?? long.MaxValue) && waiter.Done.TrySetResult());
}
