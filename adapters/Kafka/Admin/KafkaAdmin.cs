using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Connections;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Network;
using GitOpsKafka.Platform.BackupProtocol;
using GitOpsKafka.Platform.Credentials;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>
/// The admin client of one Kafka cluster. It connects on the first call, reconnects automatically, and combines
/// concurrent calls for topics and users into shared requests (decisions 0028 and 0035).
/// The broker may still apply a call that was canceled or timed out, so observe the state again afterward. Thread-safe.
/// </summary>
public sealed class KafkaAdmin : IKafkaAdmin, IDisposable
{
    /// <summary>
    /// Health is polled every few seconds, also for unhealthy clusters. If a request takes longer, its result is
    /// unknown until the next poll.
    /// </summary>
    private static readonly TimeSpan MaxHealthTimeout = TimeSpan.FromSeconds(5);

    private readonly ClientSecurity _security;
    private readonly BrokerPool _pool;
    private readonly KafkaMetadata _metadata;
    private readonly KafkaTopics _topics;
    private readonly KafkaTopicWrites _topicWrites;
    private readonly KafkaBrokerSettings _settings;
    private readonly KafkaHealth _health;
    private readonly KafkaPlacement _placement;
    private readonly ControllerCalls _controller;
    private readonly TimeSpan _controllerTimeout;
    private readonly KafkaControllers _controllers;
    private readonly KafkaLoggers _loggers;
    private readonly ZooKeeperMetadata _zooKeeper;
    private readonly KafkaFeatures _features;
    private readonly KafkaUserReader _userReader;
    private readonly KafkaUsers _users;
    private readonly KafkaUserProbe _userProbe;
    private readonly KafkaLoginProbe _loginProbe;
    private readonly KafkaGroups _groups;
    private readonly KafkaGroupAdmin _groupAdmin;
    private readonly KafkaOffsets _offsets;

    /// <param name="timeout">The timeout of one request.</param>
    /// <param name="credentials">
    /// The client certificate and trusted CAs for TLS; null for plaintext connections.
    /// </param>
    /// <param name="forwarder">Null if every broker is reached directly.</param>
    public KafkaAdmin(
        string bootstrap,
        TimeSpan timeout,
        KafkaCredentials? credentials = null,
        IPortForwarder? forwarder = null
    )
        : this(new KafkaEndpoint(bootstrap, credentials), timeout, forwarder) { }

    /// <summary>Creates a client for a cluster that GitOpsKafka does not run.</summary>
    /// <param name="timeout">The timeout of one request.</param>
    /// <param name="forwarder">Null if every broker is reached directly.</param>
    public KafkaAdmin(ResolvedConnection connection, TimeSpan timeout, IPortForwarder? forwarder = null)
        : this(KafkaEndpoint.Of(connection), timeout, forwarder) { }

    internal KafkaAdmin(KafkaEndpoint endpoint, TimeSpan timeout, IPortForwarder? forwarder)
    {
        var security = endpoint.CreateSecurity(TimeProvider.System);
        _security = security;
        _pool = new BrokerPool(OpenAsync, TimeProvider.System);
        _metadata = new KafkaMetadata(endpoint.Bootstrap, BrokerCalls.Pooled(_pool, timeout / 3));
        _topics = new KafkaTopics(_metadata);
        var calls = BrokerCalls.Pooled(_pool, timeout);
        var shortCalls = BrokerCalls.Pooled(_pool, timeout / 3);
        var unpooledCalls = new BrokerCalls(security, timeout / 3, forwarder);
        _controller = new ControllerCalls(calls, DescribeClusterAsync);
        _controllerTimeout = timeout / 2;
        _topicWrites = new KafkaTopicWrites(_controller, _metadata, timeout);
        _settings = new KafkaBrokerSettings(calls);
        _placement = new KafkaPlacement(_metadata, calls, DescribeClusterAsync, timeout);
        _controllers = new KafkaControllers(unpooledCalls);
        _loggers = new KafkaLoggers(unpooledCalls);
        _zooKeeper = new ZooKeeperMetadata(timeout / 3, forwarder);
        _features = new KafkaFeatures(calls, DescribeClusterAsync);
        _userReader = new KafkaUserReader(_metadata);
        _users = new KafkaUsers(_metadata, _controller);
        _userProbe = new KafkaUserProbe(_metadata, calls);
        _loginProbe = new KafkaLoginProbe(_metadata, endpoint.IsExternal, timeout / 3, forwarder);
        _groupAdmin = new KafkaGroupAdmin(_metadata, shortCalls);
        _groups = new KafkaGroups(_metadata, shortCalls);
        _offsets = new KafkaOffsets(_metadata, shortCalls);
        _health = new KafkaHealth(
            _metadata,
            unpooledCalls,
            new BrokerCalls(security, timeout < MaxHealthTimeout ? timeout : MaxHealthTimeout, forwarder: forwarder)
        );

        async Task<BrokerSession> OpenAsync(BrokerView broker, CancellationToken cancellationToken)
        {
            var session = await security.OpenAsync(broker, forwarder, cancellationToken);
            return endpoint.Pin is { } pin ? await pin.AdmitAsync(broker, session, cancellationToken) : session;
        }
    }

    public async Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken) =>
        (await _metadata.ReadAsync([], cancellationToken)).Cluster with
        {
            TokenSubject = _security.TokenSubject,
        };

    public Task<KafkaHealthView> DescribeHealthAsync(bool hasQuorum, CancellationToken cancellationToken) =>
        _health.DescribeAsync(hasQuorum, cancellationToken);

    public Task<KafkaPlacementView> DescribePlacementAsync(CancellationToken cancellationToken) =>
        _placement.DescribePlacementAsync(cancellationToken);

    public Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    ) => _topics.DescribeAsync(names, cancellationToken);

    public Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) =>
        _topics.ListAsync(cancellationToken);

    public Task<IReadOnlyList<PartitionId>> ListPartitionsAsync(
        NameSelection topics,
        CancellationToken cancellationToken
    ) => _topics.ListPartitionsAsync(topics, cancellationToken);

    public Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
        _userReader.ListAsync(name, cancellationToken);

    public async Task<bool> HasBrokerConfigAsync(string name, CancellationToken cancellationToken) =>
        await _settings.HasAsync((await DescribeClusterAsync(cancellationToken)).Brokers[0], name, cancellationToken);

    public Task CreateTopicAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        _topicWrites.CreateAsync(
            new NewTopic(name, partitions, checked((short)replicationFactor), config),
            cancellationToken
        );

    public Task ValidateTopicCreationAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        _topicWrites.ValidateAsync(
            new NewTopic(name, partitions, checked((short)replicationFactor), config),
            cancellationToken
        );

    public Task ValidateTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => _topics.ValidateConfigAsync(name, changes, cancellationToken);

    public Task AlterTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => _topics.AlterConfigAsync(name, changes, cancellationToken);

    public Task IncreasePartitionsAsync(string name, int count, CancellationToken cancellationToken) =>
        _topicWrites.IncreasePartitionsAsync(name, count, cancellationToken);

    public Task<bool> DeleteTopicAsync(string name, CancellationToken cancellationToken) =>
        _topicWrites.DeleteAsync(name, cancellationToken);

    public async Task<ClusterSettingsView> DescribeBrokerConfigsAsync(CancellationToken cancellationToken)
    {
        var cluster = await DescribeClusterAsync(cancellationToken);
        return new ClusterSettingsView(
            cluster.ClusterId,
            await _settings.DescribeAsync(cluster.Brokers, cancellationToken)
        );
    }

    public async Task AlterBrokerConfigAsync(
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) =>
        await _settings.AlterAsync(
            (await DescribeClusterAsync(cancellationToken)).Brokers,
            broker,
            changes,
            cancellationToken
        );

    public async Task ValidateBrokerConfigAsync(
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        var cluster = await DescribeClusterAsync(cancellationToken);
        await _settings.ValidateAsync(cluster.Brokers, changes, cancellationToken);
    }

    /// <summary>
    /// Makes the broker reload its keystore by deleting a setting that is not set. Any change to a broker's own dynamic
    /// configuration triggers the reload, and this change leaves no value that would later override the broker's
    /// configuration file. Source: KIP-226 and KAFKA-14136.
    /// </summary>
    public Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken) =>
        AlterBrokerConfigAsync(
            broker,
            new Dictionary<string, string?> { [$"listener.name.{listener}.ssl.keystore.location"] = null },
            cancellationToken
        );

    public Task<ImmutableArray<ReassignmentView>> ListReassignmentsAsync(CancellationToken cancellationToken) =>
        _placement.ListReassignmentsAsync(cancellationToken);

    public Task<ImmutableArray<PartitionError>> ReassignAsync(
        IReadOnlyCollection<PartitionPlacement> placements,
        CancellationToken cancellationToken
    ) => _placement.ReassignAsync(placements, cancellationToken);

    public Task<ImmutableArray<PartitionError>> CancelReassignmentsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) => _placement.CancelReassignmentsAsync(partitions, cancellationToken);

    public Task<ImmutableArray<PartitionError>> MoveToLogDirsAsync(
        int broker,
        IReadOnlyDictionary<PartitionId, string> paths,
        CancellationToken cancellationToken
    ) => _placement.MoveToLogDirsAsync(broker, paths, cancellationToken);

    public Task<ImmutableArray<PartitionError>> ElectPreferredLeadersAsync(
        IReadOnlyCollection<PartitionId>? partitions,
        CancellationToken cancellationToken
    ) => _placement.ElectPreferredLeadersAsync(partitions, cancellationToken);

    public Task<ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>> DescribeLogDirsAsync(
        CancellationToken cancellationToken
    ) => _placement.DescribeLogDirsAsync(cancellationToken);

    public Task<QuorumView> DescribeQuorumAsync(CancellationToken cancellationToken) =>
        _controller.RequestAsync(QuorumMessage.Request, cancellationToken);

    public Task AddVoterAsync(string clusterId, NewVoter voter, CancellationToken cancellationToken) =>
        _controller.RequestAsync(VoterMessage.Add(clusterId, voter, _controllerTimeout), cancellationToken);

    public Task RemoveVoterAsync(
        string clusterId,
        int id,
        DirectoryId directory,
        CancellationToken cancellationToken
    ) => _controller.RequestAsync(VoterMessage.Remove(clusterId, id, directory), cancellationToken);

    public Task<QuorumView> DescribeControllersAsync(
        ImmutableArray<BrokerView> controllers,
        CancellationToken cancellationToken
    ) => _controllers.DescribeQuorumAsync(controllers, cancellationToken);

    public Task AddVoterDirectlyAsync(QuorumAddress quorum, NewVoter voter, CancellationToken cancellationToken) =>
        _controllers.RequestLeaderAsync(
            quorum,
            VoterMessage.Add(quorum.ClusterId, voter, _controllerTimeout),
            cancellationToken
        );

    public Task RemoveVoterDirectlyAsync(
        QuorumAddress quorum,
        int id,
        DirectoryId directory,
        CancellationToken cancellationToken
    ) =>
        _controllers.RequestLeaderAsync(
            quorum,
            VoterMessage.Remove(quorum.ClusterId, id, directory),
            cancellationToken
        );

    public Task<ZooKeeperView> DescribeZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        _zooKeeper.DescribeAsync(address, cancellationToken);

    public Task ReleaseZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        _zooKeeper.ReleaseAsync(address, cancellationToken);

    public Task<ImmutableSortedDictionary<string, string>> DescribeLoggersAsync(
        BrokerView node,
        CancellationToken cancellationToken
    ) => _loggers.DescribeAsync(node, cancellationToken);

    public Task SetLoggersAsync(
        BrokerView node,
        IReadOnlyDictionary<string, string> levels,
        CancellationToken cancellationToken
    ) => _loggers.SetAsync(node, levels, cancellationToken);

    public Task<ImmutableArray<int>> RefreshRemovedControllersAsync(
        QuorumAddress quorum,
        CancellationToken cancellationToken
    ) => _controllers.RefreshRemovedControllersAsync(quorum, cancellationToken);

    public Task<bool> UnregisterBrokerAsync(int id, CancellationToken cancellationToken) =>
        _controller.RequestAsync(UnregisterMessage.Create(id), cancellationToken);

    public Task<FeaturesView> DescribeFeaturesAsync(CancellationToken cancellationToken) =>
        _features.DescribeFeaturesAsync(cancellationToken);

    public Task UpgradeFeaturesAsync(
        IReadOnlyDictionary<string, int> levels,
        bool validateOnly,
        CancellationToken cancellationToken
    ) =>
        _controller.RequestAsync(
            UpdateFeaturesMessage.Create(levels, validateOnly, _controllerTimeout),
            cancellationToken
        );

    public Task<ImmutableSortedDictionary<string, UserView>> DescribeUsersAsync(
        string? name,
        CancellationToken cancellationToken
    ) => _userReader.DescribeAsync(name, cancellationToken);

    public Task SetPasswordAsync(string user, Password password, int iterations, CancellationToken cancellationToken) =>
        _users.SetPasswordAsync(user, password, iterations, cancellationToken);

    public Task<Observed<LoginResult>> ProbeLoginAsync(
        ResolvedConnection listener,
        SaslSettings.UserPassword login,
        CancellationToken cancellationToken
    ) => _loginProbe.ProbeAsync(listener, login, cancellationToken);

    public Task<ImmutableSortedDictionary<int, BrokerUserView>> DescribeUserPerBrokerAsync(
        string name,
        CancellationToken cancellationToken
    ) => _userProbe.DescribeAsync(name, cancellationToken);

    public Task<bool> RemovePasswordAsync(string user, CancellationToken cancellationToken) =>
        _users.RemovePasswordAsync(user, cancellationToken);

    public Task AddAclsAsync(string user, IReadOnlyCollection<AclBinding> acls, CancellationToken cancellationToken) =>
        _users.AddAclsAsync(user, acls, cancellationToken);

    public Task RemoveAclsAsync(
        string user,
        IReadOnlyCollection<AclBinding> acls,
        CancellationToken cancellationToken
    ) => _users.RemoveAclsAsync(user, acls, cancellationToken);

    public Task<ImmutableDictionary<QuotaEntity, QuotaLimits>> DescribeQuotasAsync(
        CancellationToken cancellationToken
    ) => _users.DescribeQuotasAsync(cancellationToken);

    public Task SetQuotaAsync(QuotaEntity entity, QuotaLimits limits, CancellationToken cancellationToken) =>
        _users.SetQuotaAsync(entity, limits, cancellationToken);

    public Task<ImmutableSortedDictionary<string, string>> DescribeGroupConfigAsync(
        string group,
        CancellationToken cancellationToken
    ) => _groupAdmin.DescribeConfigAsync(group, cancellationToken);

    public Task AlterGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => _groupAdmin.AlterConfigAsync(group, changes, validateOnly: false, cancellationToken);

    public Task ValidateGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => _groupAdmin.AlterConfigAsync(group, changes, validateOnly: true, cancellationToken);

    public Task<GroupPosition> DescribeGroupPositionAsync(
        string group,
        bool isShareGroup,
        CancellationToken cancellationToken
    ) => _groupAdmin.DescribePositionAsync(group, isShareGroup, cancellationToken);

    public Task<bool> TrySetGroupOffsetsAsync(
        string group,
        bool isShareGroup,
        IReadOnlyDictionary<PartitionId, StoredOffset> offsets,
        CancellationToken cancellationToken
    ) => _groupAdmin.TrySetOffsetsAsync(group, isShareGroup, offsets, cancellationToken);

    public Task<ConsumerGroupsView> DescribeGroupsAsync(NameSelection groups, CancellationToken cancellationToken) =>
        _groups.DescribeAsync(groups, cancellationToken);

    public Task<IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>> ListOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) => _offsets.ListAsync(partitions, cancellationToken);

    public Task<IReadOnlyDictionary<PartitionId, Observed<TimedOffset?>>> FindOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        DateTimeOffset time,
        CancellationToken cancellationToken
    ) => _offsets.FindAsync(partitions, time, cancellationToken);

    public Task<IReadOnlyDictionary<PartitionId, NextRecord>> FindNextRecordsAsync(
        IReadOnlyDictionary<PartitionId, OffsetRange> ranges,
        CancellationToken cancellationToken
    ) => _offsets.FindNextRecordsAsync(ranges, cancellationToken);

    public Task<IReadOnlyDictionary<string, string>> DescribeTopicIdsAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    ) => _offsets.DescribeTopicIdsAsync(topics, cancellationToken);

    public Task<IReadOnlyDictionary<string, RetentionLimits>> DescribeRetentionAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    ) => _offsets.DescribeRetentionAsync(topics, cancellationToken);

    /// <exception cref="ArgumentException">The request is a write, which would bypass the audit log.</exception>
    public Task<T> QueryAsync<T>(IKafkaQuery<T> query, CancellationToken cancellationToken) =>
        query is BrokerRequest<T> { IsRead: true } request
            ? _metadata.RequestAsync(request, cancellationToken)
            : throw new ArgumentException($"{query.Operation} is not a request that only reads", nameof(query));

    public void Dispose() => _pool.Dispose();
}
