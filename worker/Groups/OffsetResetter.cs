using GitOpsKafka.Clients.Observers.Groups;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Groups;

/// <summary>
/// Applies the offset reset of a group at most once. Each step continues from the record and from Kafka, so the worker
/// can stop at any point. Thread-safe. See decision 0077.
/// </summary>
internal sealed class OffsetResetter(
    IKafkaAdminProvider kafka,
    OperationRunner operations,
    DeletionGate gate,
    TimeProvider time
)
{
    public const string GroupActive = nameof(GroupActive);

    private const int CoordinatorLoading = 14;
    private const int GroupAuthorizationFailed = 30;

    /// <summary>How long a reset waits for a topic or a partition, which the same commit may create.</summary>
    private static readonly TimeSpan PartitionTimeout = TimeSpan.FromMinutes(5);

    /// <returns>Either the result of the step, or the finished record, or neither if there is no reset.</returns>
    public async Task<(StepResult? Step, KafkaOperation? Finished)> AdvanceAsync(
        ChangeRun run,
        CancellationToken cancellationToken
    )
    {
        var group = (KafkaGroup)run.Desired.Value;
        if (group.Spec.OffsetReset is null)
            return default;

        var cluster = await kafka.For(group.ClusterKey).DescribeClusterAsync(cancellationToken);
        var request = GroupResets.RequestOf(group, cluster.ClusterId);
        return await operations.AdvanceAsync(run, request, TakeStepAsync, cancellationToken);

        async Task<StepResult> TakeStepAsync(TrackedOperation operation)
        {
            if (operation.Record.IsWaiting)
                return await TryStartAsync(run, operation, cancellationToken);

            // The record may name the cluster as it was called before a rename.
            await ResumeAsync(operation, group.ClusterKey, cancellationToken);
            return operation.Record.IsRunning
                ? operations.Wait(run, "Progressing", "waiting to find out whether Kafka applies the canceled reset")
                : new StepResult.Replan();
        }
    }

    /// <summary>Finishes a running reset as its offsets show, or postpones it if Kafka has not received it.</summary>
    public async Task ResumeAsync(TrackedOperation operation, ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (operation.Status.ReadState<ResetRecord>() is not { } started)
        {
            await operation.FinishAsync(
                OperationPhase.Unconfirmed,
                "its record lacks the offsets that would show its result",
                cancellationToken
            );
            return;
        }

        var position = await kafka
            .For(cluster)
            .DescribeGroupPositionAsync(operation.Record.Spec.Target, started.IsShareGroup, cancellationToken);

        // A postponed reset would be canceled immediately, although Kafka may still receive its write.
        var mustWait =
            operation.Record.IsCancelRequested
            && time.GetUtcNow() - operation.Status.Since < OperationResult.SettleDelay;
        if (ResetEvidence.Of(started, position) is { } state)
            await FinishAsync(operation, state, cancellationToken);
        else if (!mustWait)
            await operation.PostponeAsync(cancellationToken);
    }

    /// <summary>Starts a waiting reset, unless it has expired or is invalid.</summary>
    private async Task<StepResult> TryStartAsync(
        ChangeRun run,
        TrackedOperation operation,
        CancellationToken cancellationToken
    )
    {
        var reset = GroupResets.Instance.ParametersOf(operation.Record);
        var (status, now) = (operation.Status, time.GetUtcNow());
        try
        {
            if (reset.HasExpired(now))
                await operation.FinishAsync(
                    OperationPhase.Expired,
                    $"its last day was {reset.Until}",
                    cancellationToken
                );
            else if (status.Reason == GroupStatus.InvalidReset && now - status.Since > PartitionTimeout)
                await operation.FinishAsync(OperationPhase.Rejected, status.Message, cancellationToken);
            else
                return await StartAsync(run, operation, reset, cancellationToken);
        }
        catch (ServerApiException invalid) when (invalid.Reason == GroupStatus.InvalidReset)
        {
            if (ResetTargets.IsMissingPartition(invalid))
                return operations.Wait(run, GroupStatus.InvalidReset, invalid.Message);
            await operation.FinishAsync(OperationPhase.Rejected, invalid.Message, cancellationToken);
        }

        return new StepResult.Replan();
    }

    private async Task<StepResult> StartAsync(
        ChangeRun run,
        TrackedOperation operation,
        OffsetReset reset,
        CancellationToken cancellationToken
    )
    {
        var group = operation.Record.Spec.Target;
        var admin = kafka.For(operation.Record.Parent);
        if (await ConfirmMovesAsync(run, admin, group, reset, cancellationToken) is not { } moves)
            return WaitForMembers(run, group);

        // This reset overwrites the marks that show the result of an interrupted one.
        foreach (var interrupted in await operations.FindRunningAsync(operation.Record, cancellationToken))
            await ResumeAsync(interrupted, operation.Record.Parent, cancellationToken);

        var previous = moves
            .Where(move => move.From is not null && !reset.ShareGroup)
            .ToDictionary(
                move => move.Id,
                move => new StoredOffset(move.From!.Value, ResetEvidence.PreparedMark(reset.Id))
            );
        if (
            previous.Count > 0
            && !await admin.TrySetGroupOffsetsAsync(group, isShareGroup: false, previous, cancellationToken)
        )
            return WaitForMembers(run, group);

        await operations.StartAsync(operation, new ResetRecord(reset.Id, moves, reset.ShareGroup), cancellationToken);
        var targets = moves.ToDictionary(
            move => move.Id,
            move => new StoredOffset(move.To, ResetEvidence.AppliedMark(reset.Id))
        );
        try
        {
            if (await admin.TrySetGroupOffsetsAsync(group, reset.ShareGroup, targets, cancellationToken))
            {
                await FinishAsync(operation, ResetState.Applied, cancellationToken);
                return new StepResult.Replan();
            }
        }
        catch (ServerApiException failure)
            when (reset.ShareGroup && failure.Code is CoordinatorLoading or GroupAuthorizationFailed)
        {
            // These errors precede any write, which the offsets of a share group could not show later.
            await operation.PostponeAsync(cancellationToken);
            throw;
        }

        await operation.PostponeAsync(cancellationToken);
        return WaitForMembers(run, group);
    }

    /// <returns>Null if the group has members.</returns>
    private async Task<ImmutableArray<OffsetMove>?> ConfirmMovesAsync(
        ChangeRun run,
        IKafkaAdmin admin,
        string group,
        OffsetReset reset,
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
            var position = await admin.DescribeGroupPositionAsync(group, reset.ShareGroup, cancellationToken);
            return position.HasMembers
                ? null
                : (await ResetTargets.ResolveAsync(admin, reset, position, cancellationToken)).Moves;
        }
    }

    private static Task FinishAsync(
        TrackedOperation operation,
        ResetState state,
        CancellationToken cancellationToken
    ) =>
        operation.FinishAsync(
            state == ResetState.Applied ? OperationPhase.Succeeded : OperationPhase.Unconfirmed,
            state == ResetState.Applied ? null : "the offsets do not show whether Kafka has applied all of it",
            [.. operation.Status.ReadState<ResetRecord>()!.DescribeMoves(operation.Record.Spec.Target)],
            cancellationToken
        );

    private StepResult.Requeue WaitForMembers(ChangeRun run, string group) =>
        operations.Wait(
            run,
            GroupActive,
            $"waiting for the members of group {group} to leave; stop its consumers until the reset is applied"
        );
}
