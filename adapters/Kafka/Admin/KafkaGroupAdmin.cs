using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>
/// Implements <see cref="IKafkaGroupAdmin"/> with requests to any broker or to the coordinator. Thread-safe.
/// </summary>
internal sealed class KafkaGroupAdmin(KafkaMetadata metadata, BrokerCalls calls)
{
    private const string OffsetsTopic = "__consumer_offsets";
    private const ErrorCode StaleMemberEpoch = (ErrorCode)113;

    public async Task<ImmutableSortedDictionary<string, string>> DescribeConfigAsync(
        string group,
        CancellationToken cancellationToken
    )
    {
        var request = ConfigsMessage.ForGroupOverrides([group]);
        if (await RequestAnyAsync(request, cancellationToken) is not [var response])
            throw new ServerApiException(
                isRejection: false,
                $"{request.Operation}: the broker's response is malformed"
            );

        if (response.Error.Code == ErrorCode.InvalidRequest)
            throw new ServerApiException(
                isRejection: true,
                $"the brokers cannot configure group {group}, which needs Kafka 4.0 or later; remove spec.config"
            );
        ThrowIfError($"describe the configuration of group {group}", response.Error);
        return response
            .Settings.Where(setting => setting.Value is not null)
            .ToImmutableSortedDictionary(setting => setting.Name, setting => setting.Value!, StringComparer.Ordinal);
    }

    public async Task AlterConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        bool validateOnly,
        CancellationToken cancellationToken
    )
    {
        var request = AlterConfigsMessage.ForGroup(group, changes, validateOnly);
        ThrowIfError(request.Operation, await RequestAnyAsync(request, cancellationToken));
    }

    public async Task<GroupPosition> DescribePositionAsync(
        string group,
        bool isShareGroup,
        CancellationToken cancellationToken
    )
    {
        // FindCoordinator would create the offsets topic, and a preview must write nothing.
        var view = await metadata.ReadAsync([OffsetsTopic], cancellationToken);
        if (
            view.Topics.Any(topic => KafkaErrors.IsNoSuchTopic(topic.Error))
            && !await HasGroupsAsync(view, cancellationToken)
        )
            return new GroupPosition(HasMembers: false, new Dictionary<PartitionId, StoredOffset>());

        var coordinator = await FindCoordinatorAsync(group, cancellationToken);
        var listed = (await calls.RequestAsync(coordinator, GroupMessages.ListGroups, cancellationToken)).Find(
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
        var offsets = ValueOf(await calls.RequestAsync(coordinator, request, cancellationToken), group);
        return new GroupPosition(
            listed is { State: not ("Empty" or "Dead") },
            offsets
                .Where(offset => offset.Offset >= 0)
                .ToDictionary(offset => offset.Partition, offset => new StoredOffset(offset.Offset, offset.Metadata))
        );
    }

    public async Task<bool> TrySetOffsetsAsync(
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
        var error = await calls.RequestAsync(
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

        ThrowIfError(request.Operation, new Error(error));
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
                calls.RequestAsync(broker, GroupMessages.ListGroups, cancellationToken)
            )
        );
        return listings.Any(groups => groups.Count > 0);
    }

    private async Task<BrokerView> FindCoordinatorAsync(string group, CancellationToken cancellationToken) =>
        ValueOf(await RequestAnyAsync(GroupMessages.FindCoordinators([group]), cancellationToken), group);

    private async Task<T> RequestAnyAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken)
    {
        var view = await metadata.ReadAsync([], cancellationToken);
        return await calls.RequestAnyAsync(view.Cluster.Brokers, request, cancellationToken);
    }

    private static T ValueOf<T>(Dictionary<string, CallResult<T>> response, string group)
    {
        var result = CallResult.OfItem(
            group,
            new CallResult<Dictionary<string, CallResult<T>>>(response),
            "query group"
        );
        return result.Failure is { } failure ? throw Classify(failure) : result.GetOrThrow();
    }

    private static void ThrowIfError(string operation, Error error)
    {
        if (error.IsError)
            throw Classify(KafkaErrors.ToException(operation, error));
    }

    /// <summary>These errors are permanent for a request that names one group.</summary>
    private static ServerApiException Classify(ServerApiException failure) =>
        (ErrorCode?)failure.Code
            is ErrorCode.GroupAuthorizationFailed
                or ErrorCode.InvalidGroupId
                or ErrorCode.GroupIdNotFound
                or ErrorCode.OffsetMetadataTooLarge
                or ErrorCode.InvalidCommitOffsetSize
            ? new ServerApiException(isRejection: true, failure.Message, failure) { Code = failure.Code }
            : failure;
}
