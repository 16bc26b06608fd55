using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.Credentials;

namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>
/// The admin client of one Kafka cluster. It connects on the first call, reconnects automatically, and combines
/// concurrent calls for topics and users into shared requests (decisions 0028 and 0035).
/// The broker may still apply a call that was canceled or timed out, so observe the state again afterward. Thread-safe.
/// </summary>
/// <remarks>Each area is a part of this class, except that users have classes of their own.</remarks>
public sealed partial class KafkaAdmin : IKafkaAdmin, IDisposable
{
    private readonly ClientSecurity _security;
    private readonly IPortForwarder? _forwarder;
    private readonly bool _sharesListenerWithUsers;
    private readonly TimeSpan _controllerTimeout;

    /// <summary>A third of the timeout, so that the next server can be tried if one does not respond.</summary>
    private readonly TimeSpan _shortTimeout;

    private readonly BrokerPool _pool;
    private readonly BrokerCalls _calls;
    private readonly BrokerCalls _shortCalls;
    private readonly BrokerCalls _unpooledCalls;
    private readonly ControllerCalls _controller;
    private readonly KafkaMetadata _metadata;
    private readonly KafkaUserReader _userReader;
    private readonly KafkaUsers _users;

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
        _security = endpoint.CreateSecurity(TimeProvider.System);
        _forwarder = forwarder;
        _sharesListenerWithUsers = endpoint.IsExternal;
        _controllerTimeout = timeout / 2;
        _shortTimeout = timeout / 3;

        _pool = new BrokerPool(OpenAsync, TimeProvider.System);
        _calls = BrokerCalls.Pooled(_pool, timeout);
        _shortCalls = BrokerCalls.Pooled(_pool, _shortTimeout);
        _unpooledCalls = new BrokerCalls(_security, _shortTimeout, forwarder);
        _healthCalls = new BrokerCalls(_security, timeout < MaxHealthTimeout ? timeout : MaxHealthTimeout, forwarder);
        _controller = new ControllerCalls(_calls, DescribeClusterAsync);
        _metadata = new KafkaMetadata(endpoint.Bootstrap, _shortCalls);
        _userReader = new KafkaUserReader(_metadata);
        _users = new KafkaUsers(_metadata, _controller);

        _listAllTopics = KafkaBatcher.Share(ListAllTopicsAsync);
        _topicReads = new(_ => null, names => Math.Max(names.Count, 1), MaxTopicsPerBatch, DescribeNamedTopicsAsync);
        _topicConfigChanges = KafkaBatcher.ForWrites<TopicConfigChange>(SendTopicConfigsAsync);
        _propagation = new TopicPropagation(_metadata, timeout / 2);
        _creations = KafkaBatcher.ForWrites<Creation>(SendCreationsAsync);
        _validations = KafkaBatcher.ForWrites<Creation>(writes =>
            SendTopicWritesAsync(writes, RequestFor(writes, validateOnly: true))
        );
        _expansions = KafkaBatcher.ForWrites<Expansion>(SendExpansionsAsync);
        _deletions = KafkaBatcher.ForWrites<Deletion>(SendDeletionsAsync);

        async Task<BrokerSession> OpenAsync(BrokerView broker, CancellationToken cancellationToken)
        {
            var session = await _security.OpenAsync(broker, forwarder, cancellationToken);
            return endpoint.Pin is { } pin ? await pin.AdmitAsync(broker, session, cancellationToken) : session;
        }
    }

    public async Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken) =>
        (await _metadata.ReadAsync([], cancellationToken)).Cluster with
        {
            TokenSubject = _security.TokenSubject,
        };

    public Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
        _userReader.ListAsync(name, cancellationToken);

    public Task<QuorumView> DescribeQuorumAsync(CancellationToken cancellationToken) =>
        _controller.RequestAsync(QuorumMessage.Request, cancellationToken);

    public Task AddVoterAsync(
        string clusterId,
        NewVoter voter,
        QuorumAddress? direct,
        CancellationToken cancellationToken
    ) => RequestLeaderAsync(direct, VoterMessage.Add(clusterId, voter, _controllerTimeout), cancellationToken);

    public Task RemoveVoterAsync(
        string clusterId,
        int id,
        DirectoryId directory,
        QuorumAddress? direct,
        CancellationToken cancellationToken
    ) => RequestLeaderAsync(direct, VoterMessage.Remove(clusterId, id, directory), cancellationToken);

    public Task<bool> UnregisterBrokerAsync(int id, CancellationToken cancellationToken) =>
        _controller.RequestAsync(UnregisterMessage.Create(id), cancellationToken);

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

    /// <exception cref="ArgumentException">The request is a write, which would bypass the audit log.</exception>
    public Task<T> QueryAsync<T>(IKafkaQuery<T> query, CancellationToken cancellationToken) =>
        query is BrokerRequest<T> { IsRead: true } request
            ? _metadata.RequestAsync(request, cancellationToken)
            : throw new ArgumentException($"{query.Operation} is not a request that only reads", nameof(query));

    public void Dispose() => _pool.Dispose();

    private async Task<ImmutableArray<BrokerView>> ListBrokersAsync(CancellationToken cancellationToken) =>
        (await _metadata.ReadAsync([], cancellationToken)).Cluster.Brokers;
}
