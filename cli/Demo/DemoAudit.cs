using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Demo;

/// <summary>
/// The last step of the demo. It shows that the audit log is complete and that tampering is detected.
/// </summary>
internal sealed class DemoAudit(DemoPlatform platform, IDemoTimeline timeline, CancellationToken cancellationToken)
{
    public async Task ShowAsync()
    {
        timeline.BeginStep(7, "The event topic is the audit log");
        await platform.Publisher.FlushAsync(cancellationToken);
        var records = new List<AuditLogRecord>();
        await foreach (
            var record in platform.AuditLog.ReadAsync(new AuditLogStart.Beginning(), follow: false, cancellationToken)
        )
            records.Add(record);
        timeline.WriteCommand("gitopskafka audit list   # shown without the TIME and MESSAGE columns");
        var changes = ChangesOf(records);
        timeline.WriteChanges(changes);
        timeline.Expect(
            changes.All(change => !change.IsOpen),
            $"the log has {Print.Count(changes.Count, "change")}, each with its author and outcome"
        );

        timeline.WriteCommand("gitopskafka audit verify");
        var verification = AuditLogVerifier.Verify(records);
        timeline.WriteSummary(verification);
        timeline.Expect(verification.IsIntact, "the hash chains are consistent");

        timeline.WriteCommand("gitopskafka audit verify --file copy.jsonl   # a copy of the log with one altered byte");
        var (copy, offset) = FlipOneBit(records);
        var report = AuditLogVerifier.Verify(copy);
        foreach (var finding in report.Findings)
            timeline.Write(finding.Describe(), StatusLevel.Error);
        timeline.Expect(
            report.Findings.Any(finding => PositionOf(finding)?.Offset == offset),
            "verification finds the altered record"
        );
    }

    private static AuditLogPosition? PositionOf(AuditLogFinding finding) =>
        finding switch
        {
            AuditLogFinding.Altered altered => altered.Position,
            AuditLogFinding.Malformed malformed => malformed.Position,
            AuditLogFinding.KeyMismatch mismatch => mismatch.Position,
            _ => null,
        };

    private static List<ChangeSummary> ChangesOf(List<AuditLogRecord> records) =>
        [
            .. AuditLogProjection
                .Of(
                    records
                        .Select(record => EventCodec.Decode(record.Bytes))
                        .OfType<DecodedEvent.Known>()
                        .Select(known => known.Envelope)
                )
                .Changes.Values.Select(history => new ChangeSummary(history))
                .OrderBy(change => change.Time),
        ];

    private static (List<AuditLogRecord> Copy, long Offset) FlipOneBit(List<AuditLogRecord> records)
    {
        var index = records.Count / 2;
        var bytes = records[index].Bytes.ToArray();
        // Flip a bit inside a string value, so that the event stays well-formed and only its content changes.
        var position = bytes.AsSpan().IndexOf("example.com"u8) is >= 0 and var match ? match : bytes.Length / 2;
        bytes[position] ^= 1;
        List<AuditLogRecord> copy = [.. records];
        copy[index] = records[index] with { Bytes = bytes };
        return (copy, records[index].Offset);
    }
}
