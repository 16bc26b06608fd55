using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>Keeps log messages in memory. Thread-safe.</summary>
internal sealed class RecordedLog : ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<string> _messages = new();

    public bool Contains(string text) => Find(text) is not null;

    /// <summary>Returns the first message that contains the text, or null.</summary>
    public string? Find(string text) =>
        _messages.FirstOrDefault(message => message.Contains(text, StringComparison.Ordinal));

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    ) => _messages.Enqueue($"{formatter(state, exception)} {exception?.Message}");

    public void Dispose() => _messages.Clear();
}
