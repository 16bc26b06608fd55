using GitOpsKafka.Clients.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class LogFormatterTests
{
    [Fact]
    public void Terse_entry_is_one_line_without_a_stack_trace() =>
        Assert.Equal(
            "2027-01-08T09:30:00.000Z warning: The watch failed: no answer\n",
            Format(isTerse: true, "The watch failed", new IOException("no answer\nfrom anybody"))
        );

    [Fact]
    public void Text_in_a_message_or_an_exception_starts_no_line_and_controls_no_terminal()
    {
        const string Text = "a\nerror: b\u001b[2J\u202e";
        const string Escaped = @"a\u000aerror: b\u001b[2J\u202e";

        var lines = Format(isTerse: false, Text, new IOException("outer", new FormatException(Text))).Split('\n');

        Assert.Equal(
            [
                $"2027-01-08T09:30:00.000Z warning: Groups[7] {Escaped}",
                "    System.IO.IOException: outer",
                $"     ---> System.FormatException: {Escaped}",
            ],
            lines[..3]
        );
    }

    [Fact]
    public async Task Process_uses_the_format()
    {
        await using var application = ProcessHost.CreateBuilder().Build();

        var name = application.Services.GetRequiredService<IOptions<ConsoleLoggerOptions>>().Value.FormatterName;

        Assert.IsType<LogFormatter>(application.Services.GetServices<ConsoleFormatter>().Single(f => f.Name == name));
    }

    private static string Format(bool isTerse, string message, Exception exception)
    {
        using var text = new StringWriter();
        var time = new FakeTimeProvider(new DateTimeOffset(2027, 1, 8, 9, 30, 0, TimeSpan.Zero));
        var entry = new LogEntry<string>(LogLevel.Warning, "Groups", 7, message, exception, (state, _) => state);
        new LogFormatter(time, isTerse).Write(entry, scopeProvider: null, text);
        return text.ToString();
    }
}
