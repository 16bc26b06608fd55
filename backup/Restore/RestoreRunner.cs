using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Restore.Losses;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Runs a restore, or resumes it if the store has its id. Only completion is final: after a failure, another runner
/// with the same id continues, and restores a topic that has been deleted meanwhile from its beginning. Thread-safe.
/// See decision 0045.
/// </summary>
/// <param name="open">Opens the backup. It is called again after a temporary failure, until it succeeds.</param>
/// <param name="client">The target cluster. Its timeout must be at least 30 seconds.</param>
internal sealed class RestoreRunner(
    Func<CancellationToken, Task<BackupRepository>> open,
    ClusterClient client,
    RestoreSettings settings,
    TimeProvider time,
    ILogger logger
) : IDisposable
{
    private static readonly TimeSpan PinRenewalInterval = TimeSpan.FromHours(6);
    private static readonly TimeSpan JournalPollInterval = TimeSpan.FromSeconds(5);

    /// <summary>How long a cancellation retries a store that it has never been able to read.</summary>
    private static readonly TimeSpan UnreadStoreTimeout = TimeSpan.FromMinutes(1);

    private readonly RestoreContext _context = new(client, settings, time);
    private readonly SemaphoreSlim _exclusive = new(1);
    private readonly CancellationTokenSource _canceled = new();
    private BackupRepository? _repository;
    private RestoreSteps? _steps;
    private long? _pinnedAt;
    private bool _hasReadJournal;
    private bool _isDiscarded;

    /// <summary>How long temporary failures may prevent progress before the restore fails. Null for no limit.</summary>
    public TimeSpan? RetryTimeout { get; init; }

    /// <inheritdoc cref="RestoreContext.RejoinDelay"/>
    public TimeSpan RejoinDelay
    {
        get => _context.RejoinDelay;
        init => _context.RejoinDelay = value;
    }

    /// <inheritdoc cref="SyncRequest.Pause"/>
    public string? Pause
    {
        get => _context.Pause;
        set => _context.Pause = value;
    }

    /// <summary>Returns the KafkaTopics whose configuration is applied after the restore.</summary>
    public Func<CancellationToken, Task<IReadOnlyList<DeclaredTopic>>> ReadDeclaredTopics { get; init; } =
        static _ => Task.FromResult<IReadOnlyList<DeclaredTopic>>([]);

    /// <summary>The current state. A fault in a phase other than Failed is being retried.</summary>
    public JobReport Report => Status.Current;

    private RestoreStatus Status => _context.Status;

    private bool IsPinDue => _pinnedAt is not { } at || time.GetElapsedTime(at) >= PinRenewalInterval;

    private RestoreRetries Retries => new(Status, RetryTimeout, time, logger);

    /// <summary>Returns when the restore has completed, has failed or is being canceled.</summary>
    /// <exception cref="OperationCanceledException">The token was canceled. The restore can be resumed.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _canceled.Token);
        await _exclusive.WaitAsync(cancellationToken);
        try
        {
            stop.Token.ThrowIfCancellationRequested();
            RestoreIds.Check(settings.Id);
            await Retries.RunAsync(() => AttemptAsync(stop.Token), stop.Token);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // If only CancelAsync has stopped the restore, that method reports the result.
            cancellationToken.ThrowIfCancellationRequested();
        }
        catch (Exception failure)
        {
            await CleanUpAfterFailureAsync(cancellationToken);
            Fail(failure);
        }
        finally
        {
            _exclusive.Release();
        }
    }

    /// <summary>Cancels the restore, and keeps the records that it has written.</summary>
    public Task CancelAsync(CancellationToken cancellationToken) => CancelAsync(deleteTopics: false, cancellationToken);

    /// <summary>
    /// Stops the restore, lifts the overlay and removes the fence. It retries temporary failures, and can be called
    /// repeatedly. A restore that has completed stays completed.
    /// </summary>
    /// <param name="deleteTopics">Whether the topics that the restore has begun to write are deleted.</param>
    public async Task CancelAsync(bool deleteTopics, CancellationToken cancellationToken)
    {
        await _canceled.CancelAsync();
        await _exclusive.WaitAsync(cancellationToken);
        try
        {
            if (_isDiscarded || Status.Report.Phase == RestorePhase.Completed)
                return;
            Status.Advance(Report.Fault);
            RestoreIds.Check(settings.Id);
            await Retries.RunAsync(() => AttemptCancelAsync(deleteTopics, cancellationToken), cancellationToken);
        }
        catch (BackupException failure)
        {
            Fail(failure);
        }
        finally
        {
            _exclusive.Release();
        }
    }

    public void Dispose()
    {
        _exclusive.Dispose();
        _canceled.Dispose();
    }

    private async Task AttemptAsync(CancellationToken cancellationToken)
    {
        var repository = _repository ??= await open(cancellationToken);
        var journal = new RestoreJournal(repository, settings.Id);
        if (await EndIfResultIsGoneAsync(journal, cancellationToken))
            return;
        if (await EndIfCompletedAsync(repository, cancellationToken))
            return;
        await KeepPinAsync(repository, cancellationToken);
        _context.RequireWritable();
        _steps ??= await PlanAsync(repository, journal, cancellationToken);

        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watch = WatchJournalAsync(repository, _steps, attempt);
        try
        {
            await _steps.RunAsync(attempt.Token);
        }
        finally
        {
            // If the watch has stopped the steps, its error replaces their cancellation.
            await attempt.CancelAsync();
            await watch;
        }

        // The CLI prints the warnings, and not the list.
        var report = Status.Report;
        if (report.Missing.Count > 0)
            report = report with
            {
                Warnings = RestoreStatus.Limit([LossErrors.Describe(report.Missing), .. report.Warnings]),
            };
        report = report with
        {
            Phase = RestorePhase.Completed,
            RestoredRecords = report.TotalRecords,
            UntouchedTopics = await CompletedRestore.FindUntouchedAsync(
                _steps.Stored,
                settings,
                client,
                cancellationToken
            ),
            NeedsCleanup = false,
            FinishedAt = time.GetUtcNow(),
        };
        await journal.WriteReportAsync(report, cancellationToken);
        await RestorePins.ReleaseAsync(repository, settings.Id, cancellationToken);
        Status.End(report, fault: null);
        logger.RestoreCompleted(settings.Id, report.TotalRecords, report.Groups);
    }

    /// <summary>Renews an existing pin, because a restore can be paused for longer than its pin lasts.</summary>
    private async Task KeepPinAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        if (!IsPinDue)
            return;
        if (await repository.Store.GetAsync(ObjectKeys.Pins + settings.Id, cancellationToken) is not null)
            await RestorePins.RenewAsync(repository, settings.Id, time, cancellationToken);
        _pinnedAt = time.GetTimestamp();
    }

    private async Task<bool> EndIfResultIsGoneAsync(RestoreJournal journal, CancellationToken cancellationToken)
    {
        if (await journal.ReadReportAsync(cancellationToken) is null)
            return false;

        if (await CompletedRestore.FindFaultAsync(journal, settings, client, cancellationToken) is not { } fault)
            return false;
        Status.Update(report => report with { WasAlreadyCompleted = true });
        Fail(new BackupException(fault.Reason, fault.Message));
        return true;
    }

    private async Task<bool> EndIfCompletedAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        if (await new RestoreJournal(repository, settings.Id).ReadReportAsync(cancellationToken) is not { } report)
            return false;

        // A crash may have left the pin. Reading first lets read-only credentials report the earlier result.
        if (await repository.Store.GetAsync(ObjectKeys.Pins + settings.Id, cancellationToken) is not null)
            await RestorePins.ReleaseAsync(repository, settings.Id, cancellationToken);
        Status.End(report with { WasAlreadyCompleted = _steps is null }, fault: null);
        return true;
    }

    /// <summary>Makes and stores the plan, or repeats the stored one.</summary>
    private async Task<RestoreSteps> PlanAsync(
        BackupRepository repository,
        RestoreJournal journal,
        CancellationToken cancellationToken
    )
    {
        var stored = await ReadStoredPlanAsync(journal, cancellationToken);
        var reader = await BackupReader.OpenPinnedAsync(repository, settings.Id, time, cancellationToken);
        var plan = await RestorePlanner.PlanAsync(reader, settings, stored, time.GetUtcNow(), cancellationToken);
        plan = ExternalLimits.Apply(plan, client.External);
        if (stored is null)
        {
            var check = new TargetCheck(reader, client, time)
            {
                DeclaredTopics = await ReadDeclaredTopics(cancellationToken),
            };
            (stored, var rejection) = await check.CheckAsync(plan, settings, cancellationToken);
            Status.Update(report => report with { Warnings = RestoreStatus.Limit(stored.Warnings) });
            if (rejection is not null)
                throw rejection;
            Status.Update(report => report with { NeedsCleanup = true });
            await journal.CreatePlanAsync(stored, cancellationToken);
        }

        var steps = new RestoreSteps(_context, reader, plan, stored);
        Status.Update(report =>
            report with
            {
                Checkpoint = plan.Checkpoint,
                Topics = steps.Topics.Count,
                TotalRecords = steps.Topics.Sum(topic => topic.Records),
                TotalBytes = steps.Topics.Sum(topic => topic.Bytes),
                StartedAt = stored.StartedAt,
                Warnings = RestoreStatus.Limit(stored.Warnings),
            }
        );
        Status.Advance();
        return steps;
    }

    /// <summary>Reads the plan, and whether an earlier process may have left its fence.</summary>
    private async Task<StoredPlan?> ReadStoredPlanAsync(RestoreJournal journal, CancellationToken cancellationToken)
    {
        var stored = await journal.ReadPlanAsync(cancellationToken);
        var isFenced = AclFence.Owned(await journal.ReadFenceAsync(cancellationToken)).Any();
        Status.Update(report => report with { IsFenced = isFenced, NeedsCleanup = stored is not null });
        _hasReadJournal = true;
        return stored;
    }

    /// <summary>
    /// Stops an attempt if another process cancels or supersedes the restore, or if the cluster no longer allows it.
    /// It also keeps retention suspended while the restore runs for days.
    /// </summary>
    private async Task WatchJournalAsync(
        BackupRepository repository,
        RestoreSteps steps,
        CancellationTokenSource attempt
    )
    {
        var journal = new RestoreJournal(repository, settings.Id);
        while (!attempt.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(JournalPollInterval, time, attempt.Token);
                steps.RequireAllowed();
                await journal.RequireCurrentAsync(steps.Stored, attempt.Token);
                if (!IsPinDue)
                    continue;
                await RestorePins.RenewAsync(repository, settings.Id, time, attempt.Token);
                _pinnedAt = time.GetTimestamp();
            }
            catch (BackupException failure)
                when (failure.Reason
                        is BackupReasons.RestoreCanceled
                            or BackupReasons.RestoreInvalid
                            or BackupReasons.ObserveOnly
                            or BackupReasons.Paused
                            or BackupReasons.NotOwned
                )
            {
                await attempt.CancelAsync();
                throw;
            }
            catch (BackupException failure)
            {
                logger.RestoreDelayed(failure.Reason, failure.Message);
            }
            catch (OperationCanceledException) when (attempt.IsCancellationRequested)
            {
                return;
            }
        }
    }

    private async Task AttemptCancelAsync(bool deleteTopics, CancellationToken cancellationToken)
    {
        var cleanup = new RestoreCleanup(_context);
        try
        {
            var repository = _repository ??= await open(cancellationToken);
            if (await EndIfCompletedAsync(repository, cancellationToken))
                return;
            await ReadStoredPlanAsync(new RestoreJournal(repository, settings.Id), cancellationToken);
            await cleanup.DiscardAsync(repository, deleteTopics, cancellationToken);
        }
        catch (BackupException failure) when (MayGiveUpOnStore(failure))
        {
            var isFenced = _hasReadJournal ? Status.Report.IsFenced : await cleanup.MayBeFencedAsync(cancellationToken);
            Status.Update(report => report with { IsFenced = isFenced });
            if (isFenced)
                throw;
            logger.CleanupFailed(settings.Id, failure.Message);
        }

        _isDiscarded = true;
        End(RestoreErrors.Canceled(settings.Id).ToFault());
        logger.RestoreWasCanceled(settings.Id);
    }

    /// <summary>A store that is gone must not block the deletion of a KafkaRestore that has no known plan.</summary>
    private bool MayGiveUpOnStore(BackupException failure)
    {
        if (
            RetryTimeout is not null
            || failure.Reason == BackupReasons.KafkaRequestFailed
            || Status.Report.NeedsCleanup
        )
            return false;
        return !RestoreErrors.IsTemporary(failure) || Status.SinceProgress >= UnreadStoreTimeout;
    }

    /// <summary>
    /// Leaves nothing behind if the restore failed before it began to write. Otherwise the fence stays, so that no
    /// client uses an incomplete topic.
    /// </summary>
    private async Task CleanUpAfterFailureAsync(CancellationToken cancellationToken)
    {
        var cleanup = new RestoreCleanup(_context);
        try
        {
            if (_repository is null || !_hasReadJournal)
            {
                var isFenced = await cleanup.MayBeFencedAsync(cancellationToken);
                Status.Update(report => report with { IsFenced = isFenced });
                return;
            }

            var journal = new RestoreJournal(_repository, settings.Id);
            var stored = await journal.ReadPlanAsync(cancellationToken);
            var isOwnPlan = stored is null || stored.StartedAt == _steps?.Stored.StartedAt;
            if (isOwnPlan && (await journal.ReadProgressAsync(cancellationToken)).Version == 0)
                await cleanup.DiscardAsync(_repository, deleteTopics: false, cancellationToken);
        }
        catch (BackupException failure)
        {
            logger.CleanupFailed(settings.Id, failure.Message);
        }
    }

    private void Fail(Exception failure)
    {
        var fault = RestoreErrors.ToFault(failure);
        End(fault);
        logger.RestoreFailed(failure is BackupException ? null : failure, settings.Id, fault.Reason, fault.Message);
    }

    private void End(JobFault fault) =>
        Status.End(Status.Report with { Phase = RestorePhase.Failed, FinishedAt = time.GetUtcNow() }, fault);
}
