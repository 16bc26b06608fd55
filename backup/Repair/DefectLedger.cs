using GitOpsKafka.Backup.Comparison;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Repair;

/// <summary>
/// Keeps the <see cref="DefectList"/> of the running backup in memory and in the store. The samples and the drills
/// add defects, and the rounds close them. Thread-safe.
/// </summary>
internal sealed class DefectLedger(ILogger logger)
{
    private readonly Lock _gate = new();
    private volatile DefectList _current = DefectList.Empty;
    private volatile string? _backupId;
    private volatile DefectList? _stored;
    private int _isSaving;

    public DefectList Current => _current;

    /// <summary>Reads the list, unless it is already that of this backup.</summary>
    public async Task LoadAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        if (_backupId == repository.Format.Id)
            return;
        DefectList? stored = null;
        try
        {
            stored = await DefectList.ReadAsync(repository, cancellationToken);
        }
        catch (BackupException failure) when (Damage.Of(failure) is { } damage)
        {
            // The samples find the defects of the newest recovery point again.
            logger.CheckStateDiscarded(damage.Key, damage.Problem);
        }

        lock (_gate)
        {
            _stored = stored;
            _current = stored ?? DefectList.Empty;
            _backupId = repository.Format.Id;
        }
    }

    public Task AddAsync(
        BackupRepository repository,
        IReadOnlyList<RangeFinding> findings,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) => UpdateAsync(repository, list => list.Add(findings, now), cancellationToken);

    /// <summary>Closes the defects that a stored checkpoint no longer has.</summary>
    /// <param name="known">The list whose gaps the checkpoint has. Later defects stay open for another round.</param>
    public Task CloseAsync(
        BackupRepository repository,
        DefectList known,
        Checkpoint checkpoint,
        CancellationToken cancellationToken
    )
    {
        var closed = known.Close(checkpoint);
        return UpdateAsync(
            repository,
            list => new([.. list.Defects.Select(defect => closed.GetValueOrDefault(defect, defect))]),
            cancellationToken
        );
    }

    public Task ExpireAsync(BackupReader reader, DateTimeOffset now, CancellationToken cancellationToken) =>
        UpdateAsync(reader.Repository, list => list.Expire(reader.FirstSequence, now), cancellationToken);

    private async Task UpdateAsync(
        BackupRepository repository,
        Func<DefectList, DefectList> change,
        CancellationToken cancellationToken
    )
    {
        lock (_gate)
        {
            if (_backupId != repository.Format.Id)
                return;
            var next = change(_current);
            if (!next.Defects.SequenceEqual(_current.Defects))
            {
                Log(next.Defects.Except(_current.Defects));
                _current = next;
            }
        }

        await SaveAsync(repository, cancellationToken);
    }

    /// <summary>One caller at a time writes, until the store is current. Each round repeats a failed write.</summary>
    private async Task SaveAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        while (!ReferenceEquals(_stored, _current) && Interlocked.Exchange(ref _isSaving, 1) == 0)
        {
            try
            {
                var list = _current;
                await list.WriteAsync(repository, cancellationToken);
                _stored = list;
            }
            finally
            {
                Interlocked.Exchange(ref _isSaving, 0);
            }
        }
    }

    private void Log(IEnumerable<Defect> changed)
    {
        foreach (var defect in changed)
        {
            var range = defect.Range.Describe();
            if (defect.ClosedBy is { } sequence)
                logger.DefectClosed(sequence, range);
            else
                logger.DefectFound(range);
        }
    }
}
