using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Commits the offsets of groups through their coordinators, and reads them back. Not thread-safe.</summary>
internal sealed class GroupCommitter(
    ClusterClient client,
    ActiveGroups activeGroups,
    IEnumerable<GroupState> groups,
    TimeProvider time
)
{
    /// <summary>A member that has been removed can rejoin before the commit arrives.</summary>
    private const int MaxRemovals = 3;

    private const ErrorCode StaleMemberEpoch = (ErrorCode)113;

    private readonly HashSet<string> _shareGroups =
    [
        .. groups.Where(group => group.Type == GroupKind.Share).Select(group => group.Name),
    ];

    /// <summary>Whether any member has been removed from its group.</summary>
    public bool HasRemovedMembers { get; private set; }

    /// <summary>Returns an offset of the group that a commit would change, or null if there is none.</summary>
    public async Task<ReplacedOffset?> FindReplacedAsync(
        string group,
        IEnumerable<CommittedOffset> offsets,
        CancellationToken cancellationToken
    )
    {
        var results = _shareGroups.Contains(group)
            ? await client.ReadShareOffsetsAsync([group], cancellationToken)
            : await client.ReadGroupOffsetsAsync([group], cancellationToken);
        if (results[group].Failure is { } failure)
        {
            throw failure.Code is { } code && IsPermanent((ErrorCode)code)
                ? ToException($"read the offsets of group {group}", (ErrorCode)code)
                : ClusterClient.ToException(failure);
        }

        var restored = offsets.ToDictionary(offset => offset.Partition, offset => offset.Offset);
        return results[group]
            .GetOrThrow()
            .Where(own => own.Offset >= 0 && restored.GetValueOrDefault(own.Partition, own.Offset) != own.Offset)
            .Select(own => new ReplacedOffset(group, own.Partition.Topic, own.Partition.Number, own.Offset))
            .FirstOrDefault();
    }

    /// <returns>False if the group has members, so that nothing was committed.</returns>
    public async Task<bool> TryCommitAsync(
        string group,
        IReadOnlyList<CommittedOffset> offsets,
        CancellationToken cancellationToken
    )
    {
        var found = (await client.FindCoordinatorsAsync([group], cancellationToken))[group];
        if (found.Failure is not null)
        {
            throw found.Failure.Code is { } code && IsPermanent((ErrorCode)code)
                ? ToException($"find the coordinator of group {group}", (ErrorCode)code)
                : ClusterClient.ToException(found.Failure);
        }

        var coordinator = found.GetOrThrow();
        if (_shareGroups.Contains(group))
            return await TrySetStartOffsetsAsync(coordinator, group, offsets, cancellationToken);
        var request = OffsetCommitMessage.Create(group, offsets);
        for (var removals = 0; ; removals++)
        {
            var error = await client.SendAsync(coordinator, request, cancellationToken);
            if (error == ErrorCode.NoError)
                break;
            if (!MeansActive(error))
                throw ToException(request.Operation, error);
            if (activeGroups == ActiveGroups.Wait || removals == MaxRemovals)
                return false;
            await RemoveMembersAsync(coordinator, group, cancellationToken);
        }

        await ReadBackAsync(coordinator, group, offsets, cancellationToken);
        return true;
    }

    /// <summary>Explains why the restore waits for groups that have members.</summary>
    public JobFault DescribeWait(List<string> active)
    {
        var subject = active.Count == 1 ? $"group {active[0]} has" : $"groups {RestoreErrors.List(active)} have";
        var remedy = activeGroups == ActiveGroups.Wait ? ", or let the restore remove them" : "";
        var message = active.Exists(_shareGroups.Contains)
            ? $"the {subject} members. Stop those consumers. Kafka cannot remove the members of a share group."
            : $"the consumer {subject} members. Stop those consumers{remedy}.";
        return new JobFault(BackupReasons.GroupActive, $"The restore waits because {message}");
    }

    private async Task<bool> TrySetStartOffsetsAsync(
        BrokerView coordinator,
        string group,
        IReadOnlyList<CommittedOffset> offsets,
        CancellationToken cancellationToken
    )
    {
        var request = AlterShareOffsetsMessage.Create(group, offsets);
        var error = await client.SendAsync(coordinator, request, cancellationToken);
        if (error == ErrorCode.NonEmptyGroup)
            return false;
        if (error != ErrorCode.NoError)
            throw ToException(request.Operation, error);
        await Propagation.WaitAsync(FindUnsetAsync, time, cancellationToken);
        return true;

        async Task<string?> FindUnsetAsync()
        {
            var result = (await client.ReadShareOffsetsAsync([group], cancellationToken))[group];
            if (result.Failure is not null)
                return result.Failure.Message;

            // Without a fence, a consumer may already have joined and advanced.
            var stored = result.GetOrThrow().ToDictionary(offset => offset.Partition, offset => offset.Offset);
            var unset = offsets.FirstOrDefault(offset =>
                stored.GetValueOrDefault(offset.Partition, -1) < offset.Offset
            );
            return unset is null ? null : $"share group {group} does not start at {unset.Offset} in {unset.Partition}";
        }
    }

    private static bool MeansActive(ErrorCode error) =>
        error
            is ErrorCode.UnknownMemberId
                or ErrorCode.IllegalGeneration
                or ErrorCode.RebalanceInProgress
                or StaleMemberEpoch;

    private static bool IsPermanent(ErrorCode error) =>
        error
            is ErrorCode.GroupAuthorizationFailed
                or ErrorCode.TopicAuthorizationFailed
                or ErrorCode.InvalidGroupId
                or ErrorCode.GroupIdNotFound
                or ErrorCode.OffsetMetadataTooLarge
                or ErrorCode.InvalidCommitOffsetSize;

    private static BackupException ToException(string operation, ErrorCode error)
    {
        const string Remedy = "Check the permissions of this client, or exclude the group.";
        return IsPermanent(error)
            ? RestoreErrors.Rejected(operation, new Error(error), Remedy)
            : RestoreErrors.FromKafka(operation, new Error(error), Remedy);
    }

    private async Task RemoveMembersAsync(BrokerView coordinator, string group, CancellationToken cancellationToken)
    {
        var members = await ListMembersAsync(coordinator, group, cancellationToken);
        if (members.IsEmpty)
            return;
        HasRemovedMembers = true;
        var request = LeaveGroupMessage.Create(group, members);
        var error = await client.SendAsync(coordinator, request, cancellationToken);
        if (error != ErrorCode.NoError && !MeansActive(error))
            throw ToException(request.Operation, error);
    }

    private async Task<ImmutableArray<GroupMember>> ListMembersAsync(
        BrokerView coordinator,
        string group,
        CancellationToken cancellationToken
    )
    {
        foreach (
            var protocol in new[] { RebalanceProtocol.Classic, RebalanceProtocol.Consumer, RebalanceProtocol.Streams }
        )
        {
            var request = MemberMessages.Describe(protocol, [group]);
            var response = await client.TrySendAsync(coordinator, request, cancellationToken);
            var members = CallResult.OfItem(group, response, "describe group");
            if (members.Failure is null)
                return members.GetOrThrow();
            if ((ErrorCode?)members.Failure.Code is not (ErrorCode.GroupIdNotFound or ErrorCode.UnsupportedVersion))
                throw ClusterClient.ToException(members.Failure);
        }

        return [];
    }

    private async Task ReadBackAsync(
        BrokerView coordinator,
        string group,
        IReadOnlyList<CommittedOffset> offsets,
        CancellationToken cancellationToken
    )
    {
        var result = (await client.ReadGroupOffsetsAsync([group], cancellationToken))[group];
        if (result.Failure is not null)
            throw ClusterClient.ToException(result.Failure);
        var stored = result.GetOrThrow().ToDictionary(offset => offset.Partition, offset => offset.Offset);
        var differing = offsets
            .Where(offset => stored.GetValueOrDefault(offset.Partition, -1) != offset.Offset)
            .ToList();
        if (differing.Count == 0)
            return;

        // Without a fence, a consumer may already have joined and advanced.
        var hasAdvanced = differing.TrueForAll(offset =>
            stored.GetValueOrDefault(offset.Partition, -1) > offset.Offset
        );
        if (hasAdvanced && !(await ListMembersAsync(coordinator, group, cancellationToken)).IsEmpty)
            return;
        throw RestoreErrors.Temporary(
            $"group {group} does not have offset {differing[0].Offset} for {differing[0].Partition} after its commit"
        );
    }
}
