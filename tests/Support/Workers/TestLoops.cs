using System.Runtime.ExceptionServices;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Worker.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Support.Workers;

/// <summary>Runs a control loop on the work queue without a host. An unexpected failure ends the run.</summary>
internal static class TestLoops
{
    public static Task RunLoopAsync<TLoop>(this IServiceProvider services, CancellationToken cancellationToken)
        where TLoop : ControlLoop => services.RunLoopAsync(typeof(TLoop), cancellationToken);

    public static Task RunLoopAsync(this IServiceProvider services, Type loop, CancellationToken cancellationToken) =>
        RunAsync(
            (ControlLoop)services.GetRequiredService(loop),
            services.GetRequiredService<WatchCaches>(),
            services.GetRequiredService<TimeProvider>(),
            services.GetService<WorkerAssignment>() ?? new WorkerAssignment(),
            services.GetRequiredService<ILogger<WorkQueue>>(),
            cancellationToken
        );

    public static Task RunAsync(
        ControlLoop loop,
        WatchCaches caches,
        TimeProvider time,
        WorkerAssignment assignment,
        CancellationToken cancellationToken
    ) => RunAsync(loop, caches, time, assignment, NullLogger<WorkQueue>.Instance, cancellationToken);

    /// <summary>Reconciles the only object of a loop once, without the queue.</summary>
    public static Task<LoopResult> ReconcileOnceAsync<TLoop>(this IServiceProvider services)
        where TLoop : ControlLoop
    {
        var loop = services.GetRequiredService<TLoop>();
        var observed = new ObservedState(services.GetRequiredService<WatchCaches>().Observe());
        var live = loop.Settings.Types.SelectMany(type => observed.OfType(type).Values).Single();
        return loop.ReconcileAsync(new WorkItem(live) { Observed = observed }, default);
    }

    private static async Task RunAsync(
        ControlLoop loop,
        WatchCaches caches,
        TimeProvider time,
        WorkerAssignment assignment,
        ILogger<WorkQueue> logger,
        CancellationToken cancellationToken
    )
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var meters = new UnobservedMeters();
        var failures = new FailureLog(stop);
        var supervisor = new LoopSupervisor(meters, time, failures);
        var metrics = new WorkQueueMetrics(meters, time);
        var queue = new WorkQueue(caches, assignment, new DependentIndex(caches), supervisor, metrics, time, logger);
        try
        {
            await queue.RunAsync(loop, stop.Token);
        }
        catch (OperationCanceledException) when (failures.First is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    private sealed class FailureLog(CancellationTokenSource stop) : ILogger<LoopSupervisor>
    {
        public Exception? First { get; private set; }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            First ??= exception;
            stop.Cancel();
        }
    }
}
