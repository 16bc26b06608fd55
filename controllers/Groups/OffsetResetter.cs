using System.Collections.Immutable;
using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Groups;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Groups;

/// <summary>
/// Applies the offset reset of a group at most once, and records it in the group's <see cref="ResetLedger"/>. Each call
/// continues from the ledger and from Kafka, so the worker can stop at any point. Thread-safe. See decision 0077.
/// </summary>
internal sealed class OffsetResetter(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    DeletionGate gate,
    TimeProvider time
)
{
    private const string GroupActive = nameof(GroupActive);
    private const int CoordinatorLoading = 14;
    private const int GroupAuthorizationFailed = 30;

    /// <summary>
    /// After this time, a waiting change frees its slot in the worker, and the reconciler requests it again.
    /// </summary>
    private const int MaxWaitMinutes = 30;

    /// <returns>Either the result of the step, or the result of the reset, or neither if there is no reset.</returns>
    public async Task<(StepResult? Step, OffsetResetStatus? Result)> AdvanceAsync(
        ChangeRun run,
        CancellationToken cancellationToken
    )
    {
        var group = (KafkaGroup)run.Desired.Value;
        if (group.Spec.OffsetReset is not { } reset)
            return default;

        var key = ResetLedger.KeyOf(group);
        var ledger = new ResetLedger(group, await kubernetes.GetAsync(key, cancellationToken));

        // An interrupted reset is settled first, even under another ID, because the next one overwrites its marks.
        var record = ledger.Records?.FirstOrDefault(found => found.State == ResetState.Started)
            ?? ledger.Find(reset.Id);
        if (record is { State: not ResetState.Started })
        {
            Audit(run, record);
            return (null, record.ToStatus());
        }

        if (GroupStatus.Read(run.Resource.Live)?.OffsetReset is { } reported && reported.Id == reset.Id)
            return (null, reported);
        if (ledger.Records is null)
            return (
                new StepResult.Requeue(
                    "ResetLedgerUnreadable",
                    $"{key} cannot be parsed, so it is unknown whether this reset was applied; restore it, or delete "
                        + "it to apply the reset"
                ),
                null
            );

        try
        {
            var step = record is null
                ? await StartAsync(run, ledger, cancellationToken)
                : await ResumeAsync(run, ledger, record, cancellationToken);
            return (step, null);
        }
        catch (ServerApiException missing) when (ResetTargets.IsMissingPartition(missing))
        {
            // The same commit may create the topic or add the partition.
            return (new StepResult.Requeue(ResetTargets.InvalidReset, missing.Message), null);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // Another worker has written the ledger, so the next step decides from its record.
            return (new StepResult.Replan(), null);
        }
    }

    private async Task<StepResult> StartAsync(ChangeRun run, ResetLedger ledger, CancellationToken cancellationToken)
    {
        var group = ledger.Group;
        var reset = group.Spec.OffsetReset!;
        var started = new ResetRecord(reset.Id, ResetState.Started, time.GetUtcNow(), run.Request.ChangeId, [])
        {
            IsShareGroup = reset.ShareGroup,
        };
        if (reset.HasExpired(started.Time))
            return await FinishAsync(run, ledger, started, ResetState.Expired, cancellationToken);

        // Unlike other changes, a reset can wait for long, and nothing has been written yet.
        if (run.Resource.Live is { } live && Suspension.IsAnnotated(live))
            return Wait(run, Suspension.BlockCode, $"the reset is held; run: {Suspension.ResumeCommand(group.Key)}");

        var admin = kafka.For(group.ClusterKey);
        if (await ConfirmMovesAsync(run, group, cancellationToken) is not { } moves)
            return WaitForMembers(run, group);

        var previous = moves
            .Where(move => move.From is not null && !reset.ShareGroup)
            .ToDictionary(
                move => move.Id,
                move => new StoredOffset(move.From!.Value, ResetEvidence.PreparedMark(reset.Id))
            );
        if (
            previous.Count > 0
            && !await admin.TrySetGroupOffsetsAsync(group.GroupId, isShareGroup: false, previous, cancellationToken)
        )
            return WaitForMembers(run, group);

        started = started with { Moves = moves };
        ledger = await WriteAsync(ledger, reset.Id, started, cancellationToken);
        var targets = moves.ToDictionary(
            move => move.Id,
            move => new StoredOffset(move.To, ResetEvidence.AppliedMark(reset.Id))
        );
        try
        {
            if (await admin.TrySetGroupOffsetsAsync(group.GroupId, reset.ShareGroup, targets, cancellationToken))
                return await FinishAsync(run, ledger, started, ResetState.Applied, cancellationToken);
        }
        catch (ServerApiException failure)
            when (reset.ShareGroup && failure.Code is CoordinatorLoading or GroupAuthorizationFailed)
        {
            // These errors precede any write, which the offsets of a share group could not show later.
            await WriteAsync(ledger, reset.Id, record: null, cancellationToken);
            throw;
        }

        await WriteAsync(ledger, reset.Id, record: null, cancellationToken);
        return WaitForMembers(run, group);
    }

    /// <returns>Null if the group has members.</returns>
    private async Task<ImmutableArray<OffsetMove>?> ConfirmMovesAsync(
        ChangeRun run,
        KafkaGroup group,
        CancellationToken cancellationToken
    )
    {
        if (await ResolveAsync() is not { } moves)
            return null;

        // A denial at the write itself would leave a started record, whose result is unknown for a share group.
        var confirmedAt = run.ConfirmedAt;
        await gate.RequireConfirmationAsync(cancellationToken);

        // A consumer may have committed offsets during the confirmation.
        return run.ConfirmedAt == confirmedAt ? moves : await ResolveAsync();

        async Task<ImmutableArray<OffsetMove>?> ResolveAsync()
        {
            var admin = kafka.For(group.ClusterKey);
            var reset = group.Spec.OffsetReset!;
            var position = await admin.DescribeGroupPositionAsync(group.GroupId, reset.ShareGroup, cancellationToken);
            return position.HasMembers
                ? null
                : (await ResetTargets.ResolveAsync(admin, reset, position, cancellationToken)).Moves;
        }
    }

    private async Task<StepResult> ResumeAsync(
        ChangeRun run,
        ResetLedger ledger,
        ResetRecord started,
        CancellationToken cancellationToken
    )
    {
        var position = await kafka
            .For(ledger.Group.ClusterKey)
            .DescribeGroupPositionAsync(ledger.Group.GroupId, started.IsShareGroup, cancellationToken);
        if (ResetEvidence.Of(started, position) is { } state)
            return await FinishAsync(run, ledger, started, state, cancellationToken);

        await WriteAsync(ledger, started.Id, record: null, cancellationToken);
        return new StepResult.Replan();
    }

    private async Task<StepResult> FinishAsync(
        ChangeRun run,
        ResetLedger ledger,
        ResetRecord started,
        ResetState state,
        CancellationToken cancellationToken
    )
    {
        var finished = started with { State = state, Time = time.GetUtcNow(), Change = run.Request.ChangeId };
        await WriteAsync(ledger, started.Id, finished, cancellationToken);

        // A newer change can supersede this one before its next step.
        Audit(run, finished);
        return new StepResult.Replan();
    }

    private async Task<ResetLedger> WriteAsync(
        ResetLedger ledger,
        string id,
        ResetRecord? record,
        CancellationToken cancellationToken
    )
    {
        var desired = Preconditions.Require(ledger.With(id, record), ledger.Live);
        return new ResetLedger(
            ledger.Group,
            await kubernetes.ApplyAsync(desired, ObjectWriter.Options, cancellationToken)
        );
    }

    /// <summary>
    /// A change that is delivered again reports its reset again, because its outcome was not published. If a newer
    /// change has replaced that one, it reports the offsets, which the status does not have yet.
    /// </summary>
    private static void Audit(ChangeRun run, ResetRecord record)
    {
        var isOwn = record.Change == run.Request.ChangeId;
        if (!isOwn && GroupStatus.Read(run.Resource.Live)?.OffsetReset?.Id == record.Id)
            return;

        var group = (KafkaGroup)run.Desired.Value;
        var isCurrent = isOwn && record.Id == group.Spec.OffsetReset!.Id;
        if (isCurrent && record.State == ResetState.Applied)
            run.RecordOnce(new GroupEffect.ResetGroupOffsets(group.GroupId, group.Spec.OffsetReset!));

        var prefix =
            (isCurrent ? "" : $"earlier reset {record.Id}: ")
            + (record.State == ResetState.Applied ? "" : "unconfirmed ");
        run.CompletedSteps.AddRange([
            .. record.DescribeMoves(group.GroupId).Select(line => prefix + line).Except(run.CompletedSteps),
        ]);
    }

    private StepResult.Requeue WaitForMembers(ChangeRun run, KafkaGroup group) =>
        Wait(
            run,
            GroupActive,
            $"waiting for the members of group {group.GroupId} to leave; stop its consumers until the reset is applied"
        );

    private StepResult.Requeue Wait(ChangeRun run, string reason, string message) =>
        new(reason, message)
        {
            Progress = $"{Math.Min((int)(time.GetUtcNow() - run.StartedAt).TotalMinutes, MaxWaitMinutes)}",
            IsQueued = true,
        };
}
