using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Reads the state of a cluster with the Kafka protocol, and sends other requests to its brokers. It needs Kafka 3.1
/// or later and does not retry. A request that fails as a whole throws a <see cref="BackupException"/> whose inner
/// exception is a <see cref="ServerApiException"/>. A method that returns a result for each item reports failures
/// there instead, so that one broker does not affect the others. Thread-safe.
/// </summary>
internal sealed class ClusterClient : IDisposable
{
    /// <summary>Keeps responses small. Kafka returns about 3 KB of configuration for each topic.</summary>
    private const int MaxItemsPerRequest = 250;

    private readonly ImmutableArray<BrokerView> _bootstrap;
    private readonly BrokerPool _pool;
    private readonly BrokerCalls _calls;
    private volatile LiveCluster? _lastKnown;
    private volatile ExternalTarget? _external;

    /// <param name="timeout">The timeout of one request to one broker.</param>
    /// <param name="open">Opens an authenticated connection to a broker.</param>
    public ClusterClient(
        string bootstrap,
        Func<BrokerView, CancellationToken, Task<BrokerSession>> open,
        TimeSpan timeout,
        TimeProvider time
    )
    {
        try
        {
            var servers = bootstrap.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            _bootstrap = [.. servers.Select(KafkaMetadata.ParseServer)];
        }
        catch (ServerApiException failure)
        {
            throw new BackupException(
                BackupReasons.KafkaRequestFailed,
                $"Cannot connect to Kafka: {failure.Message}.",
                failure
            );
        }

        _pool = new BrokerPool(open, time);
        _calls = BrokerCalls.Pooled(_pool, timeout);
    }

    /// <summary>What may be written to a cluster that GitOpsKafka does not run. Null if there are no limits.</summary>
    public ExternalTarget? External
    {
        get => _external;
        set => _external = value;
    }

    /// <summary>The TLS and SASL settings, with which another client can connect to the same cluster.</summary>
    public required ConnectionSecurity Security { get; init; }

    /// <summary>Converts the failure of a request into the exception that users see.</summary>
    public static BackupException ToException(ServerApiException failure) =>
        new(
            BackupReasons.KafkaRequestFailed,
            $"A Kafka request failed: {failure.Message.TrimEnd('.')}. {RemedyFor(failure)}",
            failure
        );

    /// <summary>Sends a request to one broker.</summary>
    public Task<T> SendAsync<T>(BrokerView broker, BrokerRequest<T> request, CancellationToken cancellationToken) =>
        ConvertFailureAsync(_calls.RequestAsync(broker, request, cancellationToken));

    /// <summary>Sends an idempotent request to one broker after another, until one responds.</summary>
    public Task<T> SendAnyAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken) =>
        ConvertFailureAsync(_calls.RequestAnyAsync(Candidates(), request, cancellationToken));

    /// <summary>Sends a request to one broker, and returns the response or the failure.</summary>
    public async Task<CallResult<T>> TrySendAsync<T>(
        BrokerView broker,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return new CallResult<T>(await _calls.RequestAsync(broker, request, cancellationToken));
        }
        catch (ServerApiException failure)
        {
            return new CallResult<T>(default, failure);
        }
    }

    /// <summary>Reads the brokers, and the topics with their ids and leaders. It never creates a topic.</summary>
    /// <param name="topics">Null for all topics, empty for none.</param>
    public async Task<LiveCluster> DescribeAsync(
        IReadOnlyCollection<string>? topics,
        CancellationToken cancellationToken
    )
    {
        var cluster = await SendAnyAsync(MetadataMessage.WithTopicIds(topics), cancellationToken);
        _lastKnown = cluster with { Topics = ImmutableDictionary<string, LiveTopic>.Empty };
        return cluster;
    }

    /// <summary>Reads the configuration of topics. A topic that does not exist is omitted.</summary>
    public async Task<Dictionary<string, TopicConfiguration>> DescribeConfigsAsync(
        IEnumerable<string> topics,
        CancellationToken cancellationToken
    )
    {
        var configurations = new Dictionary<string, TopicConfiguration>(StringComparer.Ordinal);
        foreach (var chunk in topics.Chunk(MaxItemsPerRequest))
        {
            foreach (var topic in await SendAnyAsync(ConfigsMessage.ForTopics(chunk), cancellationToken))
            {
                if (KafkaErrors.IsNoSuchTopic(topic.Error))
                    continue;
                if (topic.Error.IsError)
                    throw ToException(KafkaErrors.ToException($"describe topic {topic.Name}", topic.Error));
                configurations[topic.Name] = new TopicConfiguration(
                    ValuesOf(topic, setting => setting.Source == ConfigSource.DynamicTopicConfig),
                    ValuesOf(topic, setting => TopicConfiguration.EffectiveKeys.Contains(setting.Name))
                );
            }
        }

        return configurations;
    }

    /// <summary>Reads one offset of each partition from its leader.</summary>
    /// <returns>A result for every partition.</returns>
    public async Task<Dictionary<PartitionId, CallResult<long>>> ListOffsetsAsync(
        IEnumerable<LivePartition> partitions,
        OffsetKind kind,
        CancellationToken cancellationToken
    )
    {
        var requests = partitions
            .GroupBy(partition => partition.Leader)
            .Select(led => ListOffsetsAsync(led.Key, [.. led], kind, cancellationToken));
        return (await Task.WhenAll(requests)).SelectMany(results => results).ToDictionary();
    }

    /// <summary>Lists the groups that can have offsets.</summary>
    /// <returns>A result for every broker, with the groups that it coordinates.</returns>
    public Task<CallResult<List<ListedGroup>>[]> ListGroupsAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    ) =>
        Task.WhenAll(
            cluster.Brokers.Select(broker => TrySendAsync(broker, GroupMessages.ListGroups, cancellationToken))
        );

    /// <summary>Finds the coordinator of each group. Kafka creates its offsets topic if it is missing.</summary>
    /// <returns>A result for every group.</returns>
    public async Task<Dictionary<string, CallResult<BrokerView>>> FindCoordinatorsAsync(
        IEnumerable<string> groups,
        CancellationToken cancellationToken
    )
    {
        var coordinators = new Dictionary<string, CallResult<BrokerView>>(StringComparer.Ordinal);
        foreach (var chunk in groups.Chunk(MaxItemsPerRequest))
        {
            var found = await SendAnyAsync(GroupMessages.FindCoordinators(chunk), cancellationToken);
            var response = new CallResult<Dictionary<string, CallResult<BrokerView>>>(found);
            foreach (var group in chunk)
                coordinators[group] = CallResult.OfItem(group, response, "find the coordinator of group");
        }

        return coordinators;
    }

    /// <summary>Reads all committed offsets of each group. A group that does not exist has none.</summary>
    /// <returns>A result for every group.</returns>
    public Task<Dictionary<string, CallResult<List<CommittedOffset>>>> ReadGroupOffsetsAsync(
        IEnumerable<string> groups,
        CancellationToken cancellationToken
    ) => ReadOffsetsAsync(groups, GroupMessages.FetchOffsets, cancellationToken);

    /// <summary>Reads the start offsets of share groups. An offset that Kafka does not know is -1.</summary>
    /// <returns>A result for every group.</returns>
    public Task<Dictionary<string, CallResult<List<CommittedOffset>>>> ReadShareOffsetsAsync(
        IEnumerable<string> groups,
        CancellationToken cancellationToken
    ) => ReadOffsetsAsync(groups, ShareOffsetsMessage.Create, cancellationToken);

    private async Task<Dictionary<string, CallResult<List<CommittedOffset>>>> ReadOffsetsAsync(
        IEnumerable<string> groups,
        Func<string[], BrokerRequest<Dictionary<string, CallResult<List<CommittedOffset>>>>> createRequest,
        CancellationToken cancellationToken
    )
    {
        var offsets = new Dictionary<string, CallResult<List<CommittedOffset>>>(StringComparer.Ordinal);
        var coordinators = await FindCoordinatorsAsync(groups, cancellationToken);
        foreach (var (group, coordinator) in coordinators.Where(entry => entry.Value.Failure is not null))
            offsets[group] = new(null, coordinator.Failure);

        var available = coordinators.Where(entry => entry.Value.Failure is null);
        foreach (var coordinated in available.GroupBy(entry => entry.Value.GetOrThrow(), entry => entry.Key))
        {
            CallResult<Dictionary<string, CallResult<List<CommittedOffset>>>> response = default;
            foreach (var chunk in coordinated.Chunk(MaxItemsPerRequest))
            {
                // A broker that did not respond would delay each further request by the whole timeout.
                if (response.Failure is null)
                {
                    var request = createRequest(chunk);
                    response = await TrySendAsync(coordinated.Key, request, cancellationToken);
                }

                foreach (var group in chunk)
                    offsets[group] = CallResult.OfItem(group, response, "read the offsets of group");
            }
        }

        return offsets;
    }

    /// <summary>Reads all ACLs.</summary>
    /// <returns>Null if the cluster has no authorizer.</returns>
    public Task<List<LiveAcl>?> DescribeAclsAsync(CancellationToken cancellationToken) =>
        SendAnyAsync(AclsMessage.Verbatim, cancellationToken);

    /// <summary>Reads all client quotas.</summary>
    public Task<List<LiveQuota>> DescribeQuotasAsync(CancellationToken cancellationToken) =>
        SendAnyAsync(QuotasMessage.Verbatim, cancellationToken);

    public void Dispose() => _pool.Dispose();

    private ImmutableArray<BrokerView> Candidates() => _bootstrap.AddRange(_lastKnown?.Brokers ?? []);

    private async Task<Dictionary<PartitionId, CallResult<long>>> ListOffsetsAsync(
        BrokerView? leader,
        List<LivePartition> partitions,
        OffsetKind kind,
        CancellationToken cancellationToken
    )
    {
        var request = ListOffsetsMessage.Create(
            partitions.ConvertAll(partition => (partition.Id, partition.LeaderEpoch)),
            kind switch
            {
                OffsetKind.LogStart => ListOffsetsMessage.Earliest,
                OffsetKind.LocalLogStart => ListOffsetsMessage.EarliestLocal,
                _ => ListOffsetsMessage.Latest,
            },
            readCommitted: kind == OffsetKind.LastStable
        );
        var response = leader is null
            ? new(null, KafkaErrors.ToException("list offsets", new Error(ErrorCode.LeaderNotAvailable)))
            : await TrySendAsync(leader, request, cancellationToken);
        return partitions.ToDictionary(
            partition => partition.Id,
            partition =>
                CallResult.OfItem(partition.Id, response, "list the offsets of partition").Map(found => found.Offset)
        );
    }

    private static string RemedyFor(ServerApiException failure) =>
        failure.InnerException is UnsupportedApiVersionException
            ? "Upgrade the brokers. Backups and restores identify topics by ID, which needs at least Kafka 3.1."
            : "Check that the brokers are available and accept this client.";

    private static SortedDictionary<string, string> ValuesOf(ConfigsResponse topic, Func<SettingResponse, bool> include)
    {
        var values = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var setting in topic.Settings.Where(include))
        {
            if (setting.Value is not null)
                values[setting.Name] = setting.Value;
        }

        return values;
    }

    private static async Task<T> ConvertFailureAsync<T>(Task<T> request)
    {
        try
        {
            return await request;
        }
        catch (ServerApiException failure)
        {
            throw ToException(failure);
        }
    }
}
