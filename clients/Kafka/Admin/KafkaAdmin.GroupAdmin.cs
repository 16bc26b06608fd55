using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Changes single groups with requests to any broker or to the coordinator.
public sealed partial class KafkaAdmin
{
    private const ErrorCode StaleMemberEpoch = (ErrorCode)113;

    public async Task<ImmutableSortedDictionary<string, string>> DescribeGroupConfigAsync(
        string group,
        CancellationToken cancellationToken
    )
    {
        var request = ConfigsMessage.ForGroupOverrides([group]);
        var response = SingleResponse(request.Operation, await RequestLiveBrokerAsync(request, cancellationToken));
        if (response.Error.Code == ErrorCode.InvalidRequest)
            throw new ServerApiException(
                isRejection: true,
                $"the brokers cannot configure group {group}, which needs Kafka 4.0 or later; remove spec.config"
            );
        ThrowIfGroupError($"describe the configuration of group {group}", response.Error);
        return response
            .Settings.Where(setting => setting.Value is not null)
            .ToImmutableSortedDictionary(setting => setting.Name, setting => setting.Value!, StringComparer.Ordinal);
    }

    public Task AlterGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => SendGroupConfigAsync(group, changes, validateOnly: false, cancellationToken);

    public Task ValidateGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => SendGroupConfigAsync(group, changes, validateOnly: true, cancellationToken);

    public async Task<GroupPosition> DescribeGroupPositionAsync(
        string group,
        bool isShareGroup,
        CancellationToken cancellationToken
    )
    {
        // FindCoordinator would create the offsets topic, and a preview must write nothing.
        var view = await _metadata.ReadAsync([OffsetsTopic], cancellationToken);
        if (
            view.Topics.Any(topic => KafkaErrors.IsNoSuchTopic(topic.Error))
            && !await HasGroupsAsync(view, cancellationToken)
        )
            return new GroupPosition(HasMembers: false, new Dictionary<PartitionId, StoredOffset>());

        var coordinator = await FindCoordinatorAsync(group, cancellationToken);
        var listed = (await _shortCalls.RequestAsync(coordinator, GroupMessages.ListGroups, cancellationToken)).Find(
            candidate => candidate.Id == group
        );
        if (listed is not null && listed.IsShareGroup != isShareGroup)
            throw new ServerApiException(
                isRejection: true,
                $"group {group} is {(isShareGroup ? "not a" : "a")} share group; correct spec.offsetReset.shareGroup"
            )
            {
                Reason = "InvalidReset",
            };

        var request = isShareGroup ? ShareOffsetsMessage.Create([group]) : GroupMessages.FetchOffsets([group]);
        var offsets = ResultOfGroup(await _shortCalls.RequestAsync(coordinator, request, cancellationToken), group);
        return new GroupPosition(
            listed is { State: not ("Empty" or "Dead") },
            offsets
                .Where(offset => offset.Offset >= 0)
                .ToDictionary(offset => offset.Partition, offset => new StoredOffset(offset.Offset, offset.Metadata))
        );
    }

    public async Task<bool> TrySetGroupOffsetsAsync(
        string group,
        bool isShareGroup,
        IReadOnlyDictionary<PartitionId, StoredOffset> offsets,
        CancellationToken cancellationToken
    )
    {
        List<CommittedOffset> committed =
        [
            .. offsets.Select(entry => new CommittedOffset(entry.Key, entry.Value.Offset, entry.Value.Metadata)),
        ];
        var request = isShareGroup
            ? AlterShareOffsetsMessage.Create(group, committed)
            : OffsetCommitMessage.Create(group, committed);
        var error = await _shortCalls.RequestAsync(
            await FindCoordinatorAsync(group, cancellationToken),
            request,
            cancellationToken
        );
        if (
            error
            is ErrorCode.UnknownMemberId
                or ErrorCode.IllegalGeneration
                or ErrorCode.RebalanceInProgress
                or ErrorCode.NonEmptyGroup
                or StaleMemberEpoch
        )
            return false;

        ThrowIfGroupError(request.Operation, new Error(error));
        return true;
    }

    /// <summary>
    /// A hosted service can hide the offsets topic, and any group proves that it exists. The requested group itself may
    /// be unlisted because its coordinator is unavailable or because this principal may not describe it.
    /// </summary>
    private async Task<bool> HasGroupsAsync(MetadataView view, CancellationToken cancellationToken)
    {
        var listings = await Task.WhenAll(
            view.Cluster.Brokers.Select(broker =>
                _shortCalls.RequestAsync(broker, GroupMessages.ListGroups, cancellationToken)
            )
        );
        return listings.Any(groups => groups.Count > 0);
    }

    private async Task SendGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        bool validateOnly,
        CancellationToken cancellationToken
    )
    {
        var request = AlterConfigsMessage.ForGroup(group, changes, validateOnly);
        ThrowIfGroupError(request.Operation, await RequestLiveBrokerAsync(request, cancellationToken));
    }

    private async Task<BrokerView> FindCoordinatorAsync(string group, CancellationToken cancellationToken) =>
        ResultOfGroup(await RequestLiveBrokerAsync(GroupMessages.FindCoordinators([group]), cancellationToken), group);

    private async Task<T> RequestLiveBrokerAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken) =>
        await _shortCalls.RequestAnyAsync(await ListBrokersAsync(cancellationToken), request, cancellationToken);

    private static T ResultOfGroup<T>(Dictionary<string, CallResult<T>> response, string group)
    {
        var result = CallResult.OfItem(
            group,
            new CallResult<Dictionary<string, CallResult<T>>>(response),
            "query group"
        );
        return result.Failure is { } failure ? throw ClassifyForGroup(failure) : result.GetOrThrow();
    }

    private static void ThrowIfGroupError(string operation, Error error)
    {
        if (error.IsError)
            throw ClassifyForGroup(KafkaErrors.ToException(operation, error));
    }

    /// <summary>These errors are permanent for a request that names one group.</summary>
    private static ServerApiException ClassifyForGroup(ServerApiException failure) =>
        (ErrorCode?)failure.Code
            is ErrorCode.GroupAuthorizationFailed
                or ErrorCode.InvalidGroupId
                or ErrorCode.GroupIdNotFound
                or ErrorCode.OffsetMetadataTooLarge
                or ErrorCode.InvalidCommitOffsetSize
            ? new ServerApiException(isRejection: true, failure.Message, failure) { Code = failure.Code }
            : failure;
}
