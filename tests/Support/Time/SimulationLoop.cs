using System.Runtime.ExceptionServices;

namespace GitOpsKafka.Tests.Support.Time;

/// <summary>
/// Runs asynchronous code on the calling thread only, one continuation at a time. When no continuation is ready, the
/// clock jumps to the next timer. Two runs of the same program with the same seed take the same steps. Not thread-safe.
/// Nothing keeps running after <see cref="Run(Func{Task})"/> returns.
/// </summary>
/// <remarks>
/// Awaiting the following stays on the loop: tasks, channels, <see cref="PeriodicTimer"/>,
/// <c>SemaphoreSlim.WaitAsync()</c>, and sources with <see cref="TaskCreationOptions.RunContinuationsAsynchronously"/>.
/// The following leave the loop through the thread pool: <c>Task.Run</c>, <c>ChannelReader.ReadAllAsync</c> (which
/// awaits without the context), <c>SemaphoreSlim.WaitAsync(token)</c> if it has to wait, a canceled wait on a channel,
/// <c>AsTask()</c> on a channel's ValueTask, <c>WhenAny</c> or <c>WaitAsync</c> over a source that runs continuations
/// asynchronously, and <c>CancelAsync</c>. The loop detects each case, and either waits for it or rejects it with a
/// stack trace. See <see cref="SimulationLimits.ThreadPoolTimeout"/>.
/// </remarks>
/// <param name="limits">The limits of the run. Defaults to <see cref="SimulationLimits.Default"/>.</param>
/// <param name="shuffle">
/// Picks the next ready continuation at random, to explore interleavings. Null picks the oldest.
/// </param>
public sealed class SimulationLoop(VirtualClock clock, SimulationLimits? limits = null, Random? shuffle = null)
{
    private readonly SimulationLimits _limits = limits ?? SimulationLimits.Default;

    /// <summary>The number of continuations and timers that have run so far.</summary>
    public long Steps { get; private set; }

    /// <summary>Runs a program until its task completes.</summary>
    /// <exception cref="SimulationDeadlockException">
    /// Nothing is left to run, and the task has not completed.
    /// </exception>
    /// <exception cref="SimulationLimitException">The program exceeded the step limit or the time limit.</exception>
    /// <exception cref="ForeignThreadException">
    /// Work left the loop under <see cref="SimulationLimits.Strict"/>.
    /// </exception>
    public void Run(Func<Task> main)
    {
        var previousContext = SynchronizationContext.Current;
        var context = new LoopContext(Environment.CurrentManagedThreadId, _limits.ThreadPoolTimeout, shuffle);
        ThreadPoolMonitor.SetEnabled(isEnabled: true);
        SynchronizationContext.SetSynchronizationContext(context);
        try
        {
            var task = main();
            context.WaitForThreadPool();
            while (!task.IsCompleted)
                Step(context);
            Rethrow(task);
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(previousContext);
            ThreadPoolMonitor.SetEnabled(isEnabled: false);
        }
    }

    /// <inheritdoc cref="Run(Func{Task})"/>
    public T Run<T>(Func<Task<T>> main)
    {
        var result = default(T);
        Run(async Task () => result = await main());
        return result!;
    }

    private void Step(LoopContext context)
    {
        if (++Steps > _limits.MaxSteps)
            throw new SimulationLimitException(
                $"the simulation exceeded {_limits.MaxSteps} steps at virtual time {clock.Elapsed}"
            );
        if (clock.Elapsed > _limits.MaxTime)
            throw new SimulationLimitException(
                $"the simulation exceeded {_limits.MaxTime} of virtual time after {Steps} steps"
            );
        if (!context.RunOne() && !clock.FireNext())
            ThrowIfDeadlocked(context);
        context.WaitForThreadPool();
    }

    private static void ThrowIfDeadlocked(LoopContext context)
    {
        // This real-time wait happens only before an error. It reveals the true cause if a continuation from another
        // thread is still in flight.
        if (context.WaitForForeign(TimeSpan.FromMilliseconds(200)))
            return;
        throw new SimulationDeadlockException(
            "deadlock: no continuation is ready, no timer is set, and the program has not finished"
        );
    }

    private static void Rethrow(Task task)
    {
        if (task.IsCanceled)
            throw new TaskCanceledException(task);
        if (task.Exception is { } failure)
            ExceptionDispatchInfo.Throw(failure.InnerExceptions[0]);
    }
}
