using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Observers.Groups;
using GitOpsKafka.Platform.Kinds.Groups;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Groups;

/// <summary>
/// Applies the offset reset of a group at most once. Each step continues from the record and from Kafka, so the worker
/// can stop at any point. Thread-safe. See decision 0077.
/// </summary>
internal sealed class OffsetResetter(
    IKafkaAdminProvider kafka,
    OperationTracker operations,
    DeletionGate gate,
    TimeProvider time
) : IBackgroundStep
{
    public const string GroupActive = nameof(GroupActive);

    private const int CoordinatorLoading = 14;
    private const int GroupAuthorizationFailed = 30;

    /// <summary>How long a reset waits for a topic or a partition, which the same commit may create.</summary>
    private static readonly TimeSpan PartitionTimeout = TimeSpan.FromMinutes(5);

    /// <summary>After this time, no write of an interrupted reset is still on its way to Kafka.</summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromMinutes(2);

    public OperationType Type => GroupResets.Instance;

    public Task ContinueAsync(TrackedOperation operation, ObservedState cached, CancellationToken cancellationToken) =>
        ResumeAsync(operation, operation.Record.Parent, cancellationToken);

    /// <returns>Either the result of the step, or the finished record, or neither if there is no reset.</returns>
    public async Task<(StepResult? Step, KafkaOperation? Finished)> AdvanceAsync(
        ChangeRun run,
        CancellationToken cancellationToken
    )
    {
        var group = (KafkaGroup)run.Desired.Value;
        if (group.Spec.OffsetReset is not { } reset)
            return default;

        var cluster = await kafka.For(group.ClusterKey).DescribeClusterAsync(cancellationToken);
        var request = GroupResets.RequestOf(group, cluster.ClusterId) with
        {
            ReportedResult = GroupResets.FindReported(group, run.Resource.Live),
        };
        return await operations.AdvanceAsync(run, request, TakeStepAsync, cancellationToken);

        async Task<StepResult> TakeStepAsync(TrackedOperation operation)
        {
            var (status, now) = (operation.Status, time.GetUtcNow());
            try
            {
                if (operation.Record.IsRunning)
                    await ResumeAsync(operation, group.ClusterKey, cancellationToken);
                else if (reset.HasExpired(now))
                    await operation.FinishAsync(
                        OperationPhase.Expired,
                        $"its last day was {reset.Until}",
                        cancellationToken
                    );
                else if (status.Reason == GroupStatus.InvalidReset && now - status.Since > PartitionTimeout)
                    await operation.FinishAsync(OperationPhase.Rejected, status.Message, cancellationToken);
                else
                    return await StartAsync(run, operation, cancellationToken);
            }
            catch (ServerApiException invalid) when (invalid.Reason == GroupStatus.InvalidReset)
            {
                if (ResetTargets.IsMissingPartition(invalid))
                    return operations.Wait(run, GroupStatus.InvalidReset, invalid.Message);
                await operation.FinishAsync(OperationPhase.Rejected, invalid.Message, cancellationToken);
            }

            return operation.Record.IsRunning
                ? operations.Wait(run, "Progressing", "waiting to find out whether Kafka applies the canceled reset")
                : new StepResult.Replan();
        }
    }

    private async Task<StepResult> StartAsync(
        ChangeRun run,
        TrackedOperation operation,
        CancellationToken cancellationToken
    )
    {
        var group = (KafkaGroup)run.Desired.Value;
        var reset = group.Spec.OffsetReset!;
        var admin = kafka.For(group.ClusterKey);
        if (await ConfirmMovesAsync(run, group, cancellationToken) is not { } moves)
            return WaitForMembers(run, group);

        // This reset overwrites the marks that show the result of an interrupted one.
        foreach (var interrupted in await operations.FindRunningAsync(operation.Record, cancellationToken))
            await ResumeAsync(interrupted, group.ClusterKey, cancellationToken);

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

        await operations.StartAsync(operation, new ResetRecord(reset.Id, moves, reset.ShareGroup), cancellationToken);
        var targets = moves.ToDictionary(
            move => move.Id,
            move => new StoredOffset(move.To, ResetEvidence.AppliedMark(reset.Id))
        );
        try
        {
            if (await admin.TrySetGroupOffsetsAsync(group.GroupId, reset.ShareGroup, targets, cancellationToken))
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

    private async Task ResumeAsync(TrackedOperation operation, ResourceKey cluster, CancellationToken cancellationToken)
    {
        var started = operation.Status.ReadState<ResetRecord>()!;
        var position = await kafka
            .For(cluster)
            .DescribeGroupPositionAsync(operation.Record.Spec.Target, started.IsShareGroup, cancellationToken);

        // A postponed reset would be canceled immediately, although Kafka may still receive its write.
        var mustWait = operation.Record.IsCancelRequested && time.GetUtcNow() - operation.Status.Since < WriteTimeout;
        if (ResetEvidence.Of(started, position) is { } state)
            await FinishAsync(operation, state, cancellationToken);
        else if (!mustWait)
            await operation.PostponeAsync(cancellationToken);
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

    private StepResult.Requeue WaitForMembers(ChangeRun run, KafkaGroup group) =>
        operations.Wait(
            run,
            GroupActive,
            $"waiting for the members of group {group.GroupId} to leave; stop its consumers until the reset is applied"
        );
}
