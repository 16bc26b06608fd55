using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// Writes each log entry as one line that starts with its time in UTC, followed by the indented stack trace. Messages
/// contain text from repositories and servers, which must not forge an entry. Thread-safe.
/// </summary>
/// <param name="isTerse">Whether to omit the category, and to print only the message of an exception.</param>
public sealed class LogFormatter(TimeProvider time, bool isTerse, bool includesScopes = false) : ConsoleFormatter(Id)
{
    private const string Id = "gitopskafka";

    /// <summary>Makes the console logger use this format.</summary>
    public static ILoggingBuilder AddTo(ILoggingBuilder logging, bool isTerse)
    {
        logging.Services.AddSingleton<ConsoleFormatter>(services => new LogFormatter(
            TimeProvider.System,
            isTerse,
            services.GetRequiredService<IOptions<SimpleConsoleFormatterOptions>>().Value.IncludeScopes
        ));
        logging.Services.PostConfigure<ConsoleLoggerOptions>(console =>
        {
            if (console.FormatterName is null or ConsoleFormatterNames.Simple)
                console.FormatterName = Id;
        });
        return logging.AddConsole();
    }

    public override void Write<TState>(
        in LogEntry<TState> logEntry,
        IExternalScopeProvider? scopeProvider,
        TextWriter textWriter
    )
    {
        var severity = logEntry.LogLevel switch
        {
            >= LogLevel.Error => "error",
            LogLevel.Warning => "warning",
            LogLevel.Information => "info",
            _ => "debug",
        };
        var exception = logEntry.Exception;
        var message = logEntry.Formatter(logEntry.State, exception);
        if (!isTerse)
            message = $"{logEntry.Category}[{logEntry.EventId.Id}] {message}";
        else if (exception is not null)
            message = $"{message}: {exception.Message.Split('\n', 2)[0].TrimEnd('\r')}";

        textWriter.Write(time.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture));
        textWriter.Write($" {severity}: {TerminalText.Escape(message)}");
        if (includesScopes)
            scopeProvider?.ForEachScope((scope, text) => text.Write(TerminalText.Escape($" => {scope}")), textWriter);
        textWriter.Write('\n');
        foreach (var line in isTerse || exception is null ? [] : TerminalText.LinesOf(exception))
            textWriter.Write($"    {line}\n");
    }
}
