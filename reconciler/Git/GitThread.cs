using System.Collections.Concurrent;
using System.Diagnostics;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// A named thread that runs blocking libgit2 work in order, so that a slow server does not occupy a thread pool thread.
/// It is a background thread, so it never keeps the process alive.
/// </summary>
internal sealed class GitThread : IDisposable
{
    private readonly BlockingCollection<Action> _work = [];

    private readonly Action _onExit;
    private bool _isDisposed;
    private readonly Thread _thread;

    /// <param name="onExit">Runs on the thread after the last work item.</param>
    public GitThread(string name, Action onExit)
    {
        _onExit = onExit;
        _thread = new Thread(Run) { Name = name, IsBackground = true };
        _thread.Start();
    }

    /// <summary>
    /// Queues the work behind all earlier work. When the token is canceled, the returned task is canceled immediately.
    /// The work itself stops when it next checks its token, or at the network timeout.
    /// </summary>
    public Task<T> RunAsync<T>(Func<T> work, CancellationToken cancellationToken)
    {
        var completion = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        var span = Activity.Current;
        _work.Add(() => Complete(completion, work, span, cancellationToken), cancellationToken);
        return completion.Task.WaitAsync(cancellationToken);
    }

    /// <summary>
    /// Stops accepting work and waits up to one second for the running work; after that, the thread exits on its own.
    /// Further calls do nothing, because the service container disposes a service once for each type that it is
    /// registered as.
    /// </summary>
    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
            return;
        _work.CompleteAdding();
        _thread.Join(TimeSpan.FromSeconds(1));
    }

    private static void Complete<T>(
        TaskCompletionSource<T> completion,
        Func<T> work,
        Activity? span,
        CancellationToken cancellationToken
    )
    {
        try
        {
            cancellationToken.ThrowIfCancellationRequested();
            Activity.Current = span;
            completion.TrySetResult(work());
        }
        catch (OperationCanceledException canceled)
        {
            completion.TrySetCanceled(canceled.CancellationToken);
        }
        catch (Exception failure)
        {
            completion.TrySetException(failure);
        }
    }

    private void Run()
    {
        foreach (var action in _work.GetConsumingEnumerable())
            action();
        _onExit();
        _work.Dispose();
    }
}
