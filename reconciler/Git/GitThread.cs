namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Runs blocking libgit2 work in order on a named thread, so that a slow server does not occupy a thread pool thread.
/// It is a background thread that ends with the work, so it never keeps the process alive. Thread-safe.
/// </summary>
internal sealed class GitThread(string name)
{
    // Without lazy cancellation, canceled work would let its successor start before its predecessor has ended.
    private const TaskContinuationOptions InOrder =
        TaskContinuationOptions.LongRunning
        | TaskContinuationOptions.LazyCancellation
        | TaskContinuationOptions.RunContinuationsAsynchronously;

    private readonly Lock _gate = new();
    private Task _last = Task.CompletedTask;

    /// <summary>
    /// Queues the work behind all earlier work. When the token is canceled, the returned task is canceled immediately.
    /// The work itself stops when it next checks its token, or at the network timeout.
    /// </summary>
    public Task<T> RunAsync<T>(Func<T> work, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var next = _last.ContinueWith(_ => Run(work), cancellationToken, InOrder, TaskScheduler.Default);
            _last = next;
            return next.WaitAsync(cancellationToken);
        }
    }

    private T Run<T>(Func<T> work)
    {
        Thread.CurrentThread.Name = name;
        return work();
    }
}
