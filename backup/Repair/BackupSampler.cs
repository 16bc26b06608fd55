using GitOpsKafka.Backup.Comparison;

namespace GitOpsKafka.Backup.Repair;

/// <summary>
/// Compares one bounded sample of a backup after another with Kafka, and records the defects. Together, the samples
/// of a pass read every object and offset that a restore of the newest recovery point reads. Not thread-safe.
/// </summary>
internal sealed class BackupSampler(
    BackupRepository repository,
    SampleState state,
    SourceReader source,
    DefectLedger ledger,
    TimeProvider time
)
{
    public SampleState State { get; private set; } = state;

    /// <summary>The damaged objects that the last sample found, even if no record is lost with them.</summary>
    public IReadOnlyList<DamagedObject> DamagedObjects { get; private set; } = [];

    /// <param name="checkpoint">The newest recovery point.</param>
    /// <exception cref="BackupException">Kafka or the store failed. The next call repeats the sample.</exception>
    public async Task<ComparisonReport> SampleAsync(Checkpoint checkpoint, CancellationToken cancellationToken)
    {
        var reader = await BackupReader.OpenAsync(repository, cancellationToken);
        var beginsPass = State.Records.LastTopic.Length == 0;
        var (records, report) = await StepAsync(reader, checkpoint, State.Records, onlyHoles: false, cancellationToken);
        var hasSkipped = State.HasSkipped || report.Unread.Count > 0;
        var endsPass = records.IsAtEnd(checkpoint);
        State = State with
        {
            Records = endsPass ? new SampleCursor() : records,
            HasSkipped = hasSkipped && !endsPass,
            CheckedAt = endsPass && !hasSkipped ? time.GetUtcNow() : State.CheckedAt,
        };

        // In a large backup, Kafka could delete the records of a hole before the pass over the records reaches it.
        if (!beginsPass || !endsPass)
        {
            var (holes, _) = await StepAsync(reader, checkpoint, State.Holes, onlyHoles: true, cancellationToken);
            State = State with { Holes = holes.IsAtEnd(checkpoint) ? new SampleCursor() : holes };
        }

        var isDamaged = reader.DamagedObjects.Count > 0 && !await HasExpiredAsync(reader, cancellationToken);
        DamagedObjects = isDamaged ? reader.DamagedObjects : [];
        await ledger.ExpireAsync(reader, time.GetUtcNow(), cancellationToken);
        await repository.PutDocumentAsync(SampleState.Key, State, cancellationToken);
        return report;
    }

    private async Task<(SampleCursor Cursor, ComparisonReport Report)> StepAsync(
        BackupReader reader,
        Checkpoint checkpoint,
        SampleCursor previous,
        bool onlyHoles,
        CancellationToken cancellationToken
    )
    {
        var cursor = previous.Continue(checkpoint);
        var comparison = new BackupComparison(reader, checkpoint, cursor.Ranges, source);
        var sequence = await comparison.StepAsync(cursor.Sequence, onlyHoles, cancellationToken);
        var report = comparison.Report;

        // A sample does not pin the backup, so an object that retention has just deleted looks like damage.
        var hasDamage = report.Findings.Any(finding => finding.Problem == RangeProblem.Damaged);
        if (hasDamage && await HasExpiredAsync(reader, cancellationToken))
            return (cursor, new ComparisonReport(0, 0, []));

        await ledger.AddAsync(repository, report.Defects, time.GetUtcNow(), cancellationToken);
        return (cursor with { Sequence = sequence, Ranges = comparison.Remaining }, report);
    }

    /// <summary>Returns whether retention has expired checkpoints since the reader was opened.</summary>
    private async Task<bool> HasExpiredAsync(BackupReader reader, CancellationToken cancellationToken) =>
        (await BackupReader.OpenAsync(repository, cancellationToken)).FirstSequence != reader.FirstSequence;
}
