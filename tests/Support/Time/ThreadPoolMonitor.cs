using System.Diagnostics.Tracing;

namespace GitOpsKafka.Tests.Support.Time;

/// <summary>
/// Detects when and where code on the current thread queues work to the thread pool. The runtime raises an event for
/// each item on the thread that queues it. Source:
/// https://github.com/dotnet/runtime/blob/main/src/libraries/System.Private.CoreLib/src/System/Threading/ThreadPoolWorkQueue.cs.
/// </summary>
internal sealed class ThreadPoolMonitor : EventListener
{
    private const string SourceName = "System.Diagnostics.Eventing.FrameworkEventSource";

    private const string EnqueueEventName = "ThreadPoolEnqueueWork";

    [ThreadStatic]
    private static bool _isEnabled;

    [ThreadStatic]
    private static int _count;

    [ThreadStatic]
    private static string? _firstStackTrace;

    /// <summary>Starts or stops counting on the current thread.</summary>
    public static void SetEnabled(bool isEnabled)
    {
        _ = Holder.Instance;
        (_isEnabled, _count, _firstStackTrace) = (isEnabled, 0, null);
    }

    /// <summary>
    /// Returns the number of items that were queued since the last call, and the stack trace of the first one.
    /// </summary>
    public static (int Count, string? StackTrace) ReadAndReset()
    {
        var result = (_count, _firstStackTrace);
        (_count, _firstStackTrace) = (0, null);
        return result;
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == SourceName)
            EnableEvents(eventSource, EventLevel.Verbose, EventKeywords.All);
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (!_isEnabled || eventData.EventName != EnqueueEventName)
            return;
        if (_count++ == 0)
            _firstStackTrace = Environment.StackTrace;
    }

    private static ThreadPoolMonitor Start()
    {
        var monitor = new ThreadPoolMonitor();
        // The pool checks for listeners only occasionally, at the latest when a worker thread starts dispatching.
        using var workerStarted = new ManualResetEventSlim();
        ThreadPool.UnsafeQueueUserWorkItem(_ => workerStarted.Set(), null);
        workerStarted.Wait();
        return monitor;
    }

    /// <summary>
    /// Holds the instance in a separate class, because events arrive during its construction and must not block on the
    /// type initializer.
    /// </summary>
    private static class Holder
    {
        public static readonly ThreadPoolMonitor Instance = Start();
    }
}
