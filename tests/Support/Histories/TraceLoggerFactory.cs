using GitOpsKafka.Cli.Simulation.Time;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Writes the log messages of a process to the trace.</summary>
internal sealed class TraceLoggerFactory(Trace trace, string process) : ILoggerFactory, ILogger
{
    /// <summary>Receives each exception after which a loop is restarted.</summary>
    public Action<Exception>? OnLoopFailure { get; init; }

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider) { }

    public void Dispose() { }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Information;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (eventId.Name == "LoopFailed")
            OnLoopFailure?.Invoke(exception!);
        if (IsEnabled(logLevel))
            trace.Add(
                $"{process} {logLevel}: "
                    + $"{formatter(state, exception)}{(exception is null ? "" : $" ({exception.GetType().Name}: {exception.Message})")}"
            );
    }
}
