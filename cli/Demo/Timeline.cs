using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Demo;

/// <summary>
/// Prints the messages of the demo, interleaved with the events of the audit log as they arrive. Thread-safe.
/// </summary>
internal sealed class Timeline(CliConsole console, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly List<EventEnvelope> _events = [];
    private readonly long _started = time.GetTimestamp();

    /// <summary>All events that have arrived so far.</summary>
    public IReadOnlyList<EventEnvelope> Events
    {
        get
        {
            lock (_lock)
                return [.. _events];
        }
    }

    public TimeSpan Elapsed => time.GetElapsedTime(_started);

    public void BeginStep(int number, string title) =>
        Print(StyledLine.Empty, StyledLine.Of(($"{number}. {title}", Tone.Strong)));

    public void Write(string text, Tone tone = Tone.Plain) =>
        Print(StyledLine.Of((FormatElapsed(), Tone.Faint), (text, tone)));

    /// <summary>Prints an expectation and whether it was met.</summary>
    /// <exception cref="DemoFailedException">The expectation was not met.</exception>
    public void Expect(bool condition, string expectation)
    {
        Write($"{(condition ? "✔" : "✗")} {expectation}", condition ? Tone.Success : Tone.Error);
        if (!condition)
            throw new DemoFailedException($"expectation failed: {expectation}");
    }

    /// <summary>Prints events until canceled.</summary>
    public async Task FollowAsync(AuditLogReader auditLog, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (
                var record in auditLog.ReadAsync(new AuditLogStart.Beginning(), follow: true, cancellationToken)
            )
            {
                if (EventCodec.Decode(record.Bytes) is DecodedEvent.Known known)
                    Record(known.Envelope);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested) { }
    }

    private void Record(EventEnvelope envelope)
    {
        lock (_lock)
            _events.Add(envelope);
        Print(
            StyledLine.Of(
                (FormatElapsed(), Tone.Faint),
                (EventText.ShortType(envelope.Data).PadRight(20), EventText.LevelOf(envelope.Data).ToTone()),
                (envelope.Subject + "  ", Tone.Plain),
                (EventText.Describe(envelope.Data), Tone.Faint)
            )
        );
    }

    private void Print(params ReadOnlySpan<StyledLine> lines)
    {
        lock (_lock)
        {
            foreach (var line in lines)
                console.Write(line);
        }
    }

    private string FormatElapsed() => $"{Elapsed.TotalSeconds, 6:0.0}s  ";
}
