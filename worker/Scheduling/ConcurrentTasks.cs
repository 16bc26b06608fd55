namespace GitOpsKafka.Worker.Scheduling;

/// <summary>
/// Runs tasks that their owner does not wait for individually. Disposal cancels the tasks and waits until they have
/// ended. Thread-safe.
/// </summary>
internal sealed class ConcurrentTasks(CancellationToken cancellationToken) : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
    private readonly Lock _gate = new();
    private readonly List<Task> _tasks = [];
    private bool _isDisposed;

    /// <summary>Starts a task, unless disposal has begun.</summary>
    public void Start(Func<CancellationToken, Task> run)
    {
        CancellationToken token;
        lock (_gate)
        {
            if (_isDisposed)
                return;
            token = _stop.Token;
        }

        var task = run(token);
        lock (_gate)
            _tasks.Add(task);
    }

    /// <summary>Releases the tasks that have ended, and rethrows the exception of one that failed.</summary>
    public Task ReapAsync()
    {
        lock (_gate)
        {
            _tasks.RemoveAll(task => task.IsCompletedSuccessfully || task.IsCanceled);
            return _tasks.Find(task => task.IsFaulted) ?? Task.CompletedTask;
        }
    }

    public async ValueTask DisposeAsync()
    {
        List<Task> running;
        lock (_gate)
        {
            _isDisposed = true;
            running = [.. _tasks];
        }

        // CancelAsync would use the thread pool, which makes the simulation nondeterministic.
#pragma warning disable VSTHRD103
        _stop.Cancel();
#pragma warning restore VSTHRD103
        // Keep the exception that ended the owner.
        await Task.WhenAll(running)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _stop.Dispose();
    }
}
