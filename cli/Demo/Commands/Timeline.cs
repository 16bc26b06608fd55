using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary>
/// Prints the messages of the demo, interleaved with the events of the audit log in the order of their
/// publication. It wraps lines at <see cref="Width"/> columns. Thread-safe.
/// </summary>
internal sealed class Timeline(CliConsole console, TimeProvider time) : IDemoTimeline
{
    public const int Width = 120;

    private const int StepCount = 7;
    private const int EventTypeWidth = 19;
    private const int SubjectWidth = 24;

    private readonly Lock _lock = new();
    private readonly EventSequencer _sequencer = new();
    private readonly List<EventEnvelope> _events = [];
    private readonly long _started = time.GetTimestamp();

    public IReadOnlyList<EventEnvelope> Events
    {
        get
        {
            lock (_lock)
                return [.. _events];
        }
    }

    public TimeSpan Elapsed => time.GetElapsedTime(_started);

    public void BeginStep(int number, string title)
    {
        Write("");
        Write($"Step {number} of {StepCount}: {title}", Tone.Strong);
    }

    public void WriteCommand(string commandLine) => Write($"$ {commandLine}", Tone.Strong);

    public void Write(string text, Tone tone = Tone.Plain)
    {
        lock (_lock)
        {
            foreach (var line in text.Split('\n'))
            {
                var indent = Math.Min(line.Length - line.TrimStart().Length + 3, Width / 2);
                console.Write(LineWrapper.Wrap(line, Width, indent).Select(part => StyledLine.Of((part, tone))));
            }
        }
    }

    void IDemoTimeline.Write(string text, StatusLevel level) => Write(text, level.ToTone());

    /// <summary>Prints the table of <c>audit list</c> without its first and last columns.</summary>
    public void WriteChanges(IEnumerable<ChangeSummary> changes)
    {
        foreach (var row in ChangeTable.Lines(changes, rejections: []))
            Write(new StyledLine(row.Parts[1..^1]).ToString());
    }

    public void WriteSummary(AuditLogReport report) =>
        Write(VerificationLines.Summary(report, isAnchored: false).ToString());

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
                if (EventCodec.Decode(record.Bytes) is not DecodedEvent.Known known)
                    continue;
                lock (_lock)
                {
                    foreach (var envelope in _sequencer.Add(known.Envelope))
                        Record(envelope);
                }
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested) { }
    }

    private void Record(EventEnvelope envelope)
    {
        _events.Add(envelope);
        // Each restart holds and releases the evictions, which would bury the story. 'audit follow' shows these writes.
        if (envelope.Data is PlatformEvent.WriteStarted or PlatformEvent.WriteFinished)
            return;

        var elapsed = $"{Elapsed.TotalSeconds, 5:0.0}s  ";
        var type = $"{EventText.ShortType(envelope.Data)} ".PadRight(EventTypeWidth);
        var subject = $"{envelope.Subject.Kind}/{envelope.Subject.Name} ".PadRight(SubjectWidth);
        var prefixWidth = elapsed.Length + type.Length + subject.Length;
        // The name of a resource that a user adds during --serve can be of any length.
        var indent = Math.Min(prefixWidth, Width / 2);
        var lines = LineWrapper.Wrap(DemoEventText.Describe(envelope.Data), Width - indent, 0).ToList();
        console.Write(
            StyledLine.Of(
                (elapsed, Tone.Faint),
                (type, EventText.LevelOf(envelope.Data).ToTone()),
                (subject, Tone.Plain),
                (lines[0], Tone.Faint)
            )
        );
        console.Write(lines.Skip(1).Select(line => StyledLine.Of((new string(' ', indent) + line, Tone.Faint))));
    }
}
