namespace GitOpsKafka.Backup.Retention;

/// <summary>
/// Keeps the retention that a store had under an earlier KafkaBackup, until a shorter one is approved. The reconciler
/// guards each edit of a resource, but only the store outlasts the resource. <see cref="Receive"/> and
/// <see cref="Unapproved"/> are thread-safe, and the rest has one caller.
/// </summary>
/// <param name="requested">The retention of the job. Null keeps every checkpoint.</param>
internal sealed class RetentionGuard(TimeSpan? requested, TimeProvider time)
{
    private volatile SyncRequest? _resource;
    private volatile bool _isApproved;
    private volatile StoredPeriod? _kept;
    private string? _settledBackup;

    /// <inheritdoc cref="BackupReport.UnapprovedRetention"/>
    public TimeSpan? Unapproved => _kept is { } kept && !MayReplace(kept) ? requested : null;

    public void Receive(SyncRequest request)
    {
        if (request.CreatedAt is not null)
            _resource = request;
        if (request.ApprovedRetention is { } approved && approved == requested)
            _isApproved = true;
    }

    /// <summary>Returns the period to apply now, and records it in the store.</summary>
    /// <param name="lastWrite">The time of the last checkpoint before this process; null if there was none.</param>
    /// <exception cref="BackupException">The store failed.</exception>
    public async Task<TimeSpan?> FindPeriodAsync(
        BackupRepository repository,
        DateTimeOffset? lastWrite,
        CancellationToken cancellationToken
    )
    {
        if (_settledBackup == repository.Format.Id)
            return requested;
        var earlier = _kept ?? await ReadAsync(repository, lastWrite, cancellationToken);
        if (
            earlier is not null
            && !MayReplace(earlier)
            && (
                _kept is not null
                || await new BackupRetention(repository, requested, time).ExpiresMoreThanAsync(
                    earlier.Period,
                    cancellationToken
                )
            )
        )
        {
            _kept = earlier;
            return earlier.Period;
        }

        if (await TryWriteAsync(repository, new StoredPeriod(requested, time.GetUtcNow()), cancellationToken))
            _settledBackup = repository.Format.Id;
        _kept = null;
        return requested;
    }

    /// <summary>A store without a readable record may have kept everything.</summary>
    private static async Task<StoredPeriod?> ReadAsync(
        BackupRepository repository,
        DateTimeOffset? lastWrite,
        CancellationToken cancellationToken
    )
    {
        if (lastWrite is not { } since)
            return null;
        try
        {
            if (await repository.GetDocumentAsync<StoredPeriod>(ObjectKeys.Period, cancellationToken) is { } stored)
                return stored;
        }
        catch (BackupException error) when (Damage.Of(error) is not null)
        {
            return new StoredPeriod(Period: null, DateTimeOffset.MinValue);
        }

        // After a restart, the last checkpoint would be one of this resource.
        var assumed = new StoredPeriod(Period: null, since);
        await TryWriteAsync(repository, assumed, cancellationToken);
        return assumed;
    }

    /// <returns>False if the store is full, which only the expiry can change.</returns>
    private static async Task<bool> TryWriteAsync(
        BackupRepository repository,
        StoredPeriod period,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await repository.PutDocumentAsync(ObjectKeys.Period, period, cancellationToken);
            return true;
        }
        catch (BackupException failure) when (failure.Reason == BackupReasons.StorageFull)
        {
            return false;
        }
    }

    private bool MayReplace(StoredPeriod earlier) => _isApproved || earlier.Time >= _resource?.CreatedAt;

    /// <summary>The retention that a pod has applied to the store at a time. Immutable.</summary>
    internal sealed record StoredPeriod(TimeSpan? Period, DateTimeOffset Time);
}
