using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Ports;

/// <summary>
/// An admin client for one Kafka cluster. Failures throw <see cref="ServerApiException"/>. Implementations are
/// thread-safe. Decorators derive from <see cref="DelegatingKafkaAdmin"/>.
/// </summary>
public interface IKafkaAdmin
    : IKafkaPlacement,
        IKafkaMembership,
        IKafkaMigration,
        IKafkaLogging,
        IKafkaFeatures,
        IKafkaUsers,
        IKafkaQuotas,
        IKafkaGroups,
        IKafkaGroupAdmin
{
    Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Returns the health of the cluster. The call fails only if no broker is reachable. Data that an individual broker
    /// does not report is marked as unknown in the result.
    /// </summary>
    /// <param name="hasQuorum">
    /// Whether the cluster uses KRaft, in which case the metadata quorum is also described.
    /// </param>
    Task<KafkaHealthView> DescribeHealthAsync(bool hasQuorum, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the placement of all replicas. Disk data that an individual broker does not report is marked as unknown
    /// in the result.
    /// </summary>
    Task<KafkaPlacementView> DescribePlacementAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Describes the named topics, or all non-internal topics if <paramref name="names"/> is null. The canary
    /// topic counts as internal. A topic that is missing from the result does not exist. If its existence is uncertain,
    /// the call fails.
    /// </summary>
    Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Describes all non-internal topics. A topic that Kafka refuses to describe does not fail the call. The default
    /// implementation suits a server that refuses none.
    /// </summary>
    async Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) =>
        new(await DescribeTopicsAsync(null, cancellationToken));

    /// <summary>
    /// Lists the partitions of the selected non-internal topics with one Metadata request, which omits a denied topic.
    /// The default implementation also reads the configuration.
    /// </summary>
    async Task<IReadOnlyList<PartitionId>> ListPartitionsAsync(
        NameSelection topics,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await DescribeTopicsAsync(null, cancellationToken))
                .Where(topic => topics.Matches(topic.Key))
                .SelectMany(topic => topic.Value.Partitions.Select(view => new PartitionId(topic.Key, view.Id))),
        ];

    /// <summary>
    /// Describes the named user, or all users if <paramref name="name"/> is null. If Kafka rejects the request for
    /// passwords, ACLs or quotas, the others are still returned. The default implementation suits a server that rejects
    /// none.
    /// </summary>
    async Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
        new(await DescribeUsersAsync(name, cancellationToken));

    /// <summary>
    /// Returns whether a broker is configured with a property. This also finds the properties of plugins, whose values
    /// Kafka hides. The default implementation suits a server that hides none.
    /// </summary>
    async Task<bool> HasBrokerConfigAsync(string name, CancellationToken cancellationToken) =>
        (await DescribeBrokerConfigsAsync(cancellationToken)).Brokers.Values.Any(broker => broker.ContainsKey(name));

    Task CreateTopicAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    );

    /// <summary>Changes the configuration of a topic.</summary>
    /// <param name="changes">
    /// The new value of each key. Null removes the topic's override, so the broker default applies.
    /// </param>
    Task AlterTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    );

    /// <summary>Adds partitions to a topic.</summary>
    /// <param name="count">The new total number of partitions.</param>
    Task IncreasePartitionsAsync(string name, int count, CancellationToken cancellationToken);

    /// <summary>Fails as <see cref="CreateTopicAsync"/> would, but changes nothing.</summary>
    Task ValidateTopicCreationAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    );

    /// <summary>Fails as <see cref="AlterTopicConfigAsync"/> would, but changes nothing.</summary>
    Task ValidateTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    );

    /// <summary>Deletes a topic.</summary>
    /// <returns>False if the topic did not exist.</returns>
    Task<bool> DeleteTopicAsync(string name, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the configuration of all live brokers. The call fails if any of them does not respond.
    /// </summary>
    Task<ClusterSettingsView> DescribeBrokerConfigsAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Atomically changes the dynamic configuration of running brokers. The brokers apply the change shortly after the
    /// call returns.
    /// </summary>
    /// <param name="broker">
    /// The broker ID, or null for the cluster-wide default, which also applies to future brokers.
    /// </param>
    /// <param name="changes">The new value of each key. Null removes the dynamic value.</param>
    Task AlterBrokerConfigAsync(
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Checks whether Kafka would accept a change to the cluster-wide configuration, without applying it.
    /// </summary>
    /// <param name="changes">The new value of each key. Null removes the value.</param>
    /// <exception cref="ServerApiException">Kafka rejects the change, or does not respond.</exception>
    Task ValidateBrokerConfigAsync(IReadOnlyDictionary<string, string?> changes, CancellationToken cancellationToken);

    /// <summary>
    /// Returns what each live broker knows about a user, by broker ID. The call fails if any of them does not respond.
    /// </summary>
    Task<ImmutableSortedDictionary<int, BrokerUserView>> DescribeUserPerBrokerAsync(
        string name,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Logs in to a client listener with a SCRAM-SHA-512 password. The result is unknown if the listener is unreachable.
    /// A broker that has lost the password does not count as a rejection.
    /// </summary>
    Task<Observed<LoginResult>> ProbeLoginAsync(
        ResolvedConnection listener,
        SaslSettings.UserPassword login,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Makes a broker reload the changed certificate files of all its listeners. Existing connections stay open.
    /// </summary>
    /// <param name="listener">Any TLS listener of the broker, by its name in the Kafka configuration.</param>
    Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken);

    /// <summary>Sends a request that a module defines, so that a new read needs no change of this interface.</summary>
    Task<T> QueryAsync<T>(IKafkaQuery<T> query, CancellationToken cancellationToken);
}
