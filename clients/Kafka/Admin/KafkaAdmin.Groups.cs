using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Describes consumer groups with a few requests per broker. A broker lists only the groups that it coordinates, so no
// FindCoordinator request is needed. That request would also create the offsets topic.
public sealed partial class KafkaAdmin
{
    private const string OffsetsTopic = "__consumer_offsets";
    private const string EmptyState = "Empty";
    private const int GroupsPerRequest = 250;

    public async Task<ConsumerGroupsView> DescribeGroupsAsync(NameSelection groups, CancellationToken cancellationToken)
    {
        var view = await _metadata.ReadAsync([OffsetsTopic], cancellationToken);
        var brokers = await Task.WhenAll(
            view.Cluster.Brokers.Select(broker => DescribeGroupsOfAsync(broker, groups, cancellationToken))
        );

        // Two brokers can list a group while its coordinator moves. The former coordinator then rejects OffsetFetch.
        var views = brokers
            .SelectMany(broker => broker.Groups)
            .OrderBy(group => group.Offsets is Observed<IReadOnlyDictionary<PartitionId, long>>.Unknown)
            .DistinctBy(group => group.Id, StringComparer.Ordinal)
            .OrderBy(group => group.Id, StringComparer.Ordinal);
        var problem = brokers.Select(broker => broker.Problem).FirstOrDefault(reason => reason is not null);
        return new ConsumerGroupsView([.. views], problem ?? MissingCoordinators(view))
        {
            Denied = [.. brokers.SelectMany(broker => broker.Denied).Distinct().Order(StringComparer.Ordinal)],
            ShareGroups = [.. brokers.SelectMany(broker => broker.ShareGroups).DistinctBy(group => group.Id)],
        };
    }

    /// <summary>Detects groups that no live broker lists, because their offsets partition is offline.</summary>
    private static string? MissingCoordinators(MetadataView view)
    {
        var live = view.Cluster.Brokers.Select(broker => broker.Id).ToHashSet();
        var offline = view
            .Topics.SelectMany(topic => topic.Partitions)
            .Count(partition => partition.Leader is not { } leader || !live.Contains(leader));
        return offline == 0 ? null : $"list groups: {offline} partition(s) of {OffsetsTopic} have no leader";
    }

    private async Task<ConsumerGroupsView> DescribeGroupsOfAsync(
        BrokerView broker,
        NameSelection selection,
        CancellationToken cancellationToken
    )
    {
        var requests = new BrokerBatches(_shortCalls, broker);
        var listing = await requests.TrySendAsync(GroupMessages.ListGroups, cancellationToken);
        if (listing.Failure is not null)
            return new ConsumerGroupsView([], listing.Failure.Message);

        // A share coordinator that times out must not fail the requests for the other groups.
        var shareRequests = new BrokerBatches(_shortCalls, broker);
        var shareTopics = await shareRequests.SendAsync(
            listing.GetOrThrow().Where(group => group.IsShareGroup).Select(group => group.Id).Where(selection.Matches),
            GroupsPerRequest,
            chunk => ShareOffsetsMessage.Create(chunk),
            starts => starts.Select(start => start.Partition.Topic).ToImmutableHashSet(),
            cancellationToken
        );

        var listed = listing
            .GetOrThrow()
            .FindAll(group => group.ClientType is "" or "consumer" or "streams" && selection.Matches(group.Id));
        var members = new Dictionary<string, Observed<ImmutableArray<GroupMember>>>(StringComparer.Ordinal);
        foreach (var protocol in listed.Where(group => group.State != EmptyState).GroupBy(group => group.Protocol))
        {
            var described = await requests.SendAsync(
                protocol.Select(group => group.Id),
                GroupsPerRequest,
                chunk => MemberMessages.Describe(protocol.Key, chunk),
                list => list,
                cancellationToken
            );
            foreach (var (group, result) in described)
                members[group] = result;
        }

        // The offsets are read last, so that little time passes until the caller reads the end offsets.
        var offsets = await requests.SendAsync(
            listed.Select(group => group.Id),
            GroupsPerRequest,
            chunk => GroupMessages.FetchOffsets(chunk),
            ByPartition,
            cancellationToken
        );
        var noMembers = new Observed<ImmutableArray<GroupMember>>.Known([]);
        var groups = listed.Select(group => new ConsumerGroupView(
            group.Id,
            group.Protocol,
            group.State,
            members.GetValueOrDefault(group.Id, noMembers),
            offsets[group.Id]
        ));
        var shareGroups = shareTopics.Select(group => new ShareGroupView(group.Key, group.Value));
        var denied = requests.DeniedGroups.Union(shareRequests.DeniedGroups).ToList();
        return new ConsumerGroupsView([.. groups.ExceptBy(denied, group => group.Id)], null)
        {
            Denied = [.. denied],
            ShareGroups = [.. shareGroups.ExceptBy(denied, group => group.Id)],
        };
    }

    private static IReadOnlyDictionary<PartitionId, long> ByPartition(List<CommittedOffset> offsets) =>
        offsets.ToImmutableDictionary(offset => offset.Partition, offset => offset.Offset);
}
