using System.Diagnostics;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>The admin API of one simulated cluster. Thread-safe.</summary>
internal sealed class SimulatedKafkaAdmin(SimulatedKafkaCluster cluster) : IKafkaAdmin
{
    public Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken) =>
        ReadAsync(ClusterView, cancellationToken);

    public Task<T> QueryAsync<T>(IKafkaQuery<T> query, CancellationToken cancellationToken) =>
        ReadAsync(() => (T)cluster.QueryResponses[query.Operation], cancellationToken);

    public Task<KafkaHealthView> DescribeHealthAsync(bool hasQuorum, CancellationToken cancellationToken) =>
        ReadAsync(
            () =>
                new KafkaHealthView(cluster.Topics.Health, hasQuorum ? ObserveQuorum() : null, cluster.Placement.Disks),
            cancellationToken
        );

    public Task<KafkaPlacementView> DescribePlacementAsync(CancellationToken cancellationToken) =>
        ReadAsync(
            () =>
                new KafkaPlacementView(
                    ClusterView(),
                    cluster.Placement.Partitions,
                    cluster.Placement.Moving,
                    cluster.Placement.LogDirs
                ),
            cancellationToken
        );

    public Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Topics.View(names), cancellationToken);

    public Task CreateTopicAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Topics.Create(name, partitions, replicationFactor, config), cancellationToken);

    public Task ValidateTopicCreationAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Topics.CheckCreation(name, partitions, replicationFactor, config), cancellationToken);

    public Task ValidateTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Topics.CheckConfig(name, changes), cancellationToken);

    public Task AlterTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Topics.AlterConfig(name, changes), cancellationToken);

    public Task IncreasePartitionsAsync(string name, int count, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Topics.IncreasePartitions(name, count), cancellationToken);

    public Task<bool> DeleteTopicAsync(string name, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Topics.Delete(name), cancellationToken);

    public Task<ClusterSettingsView> DescribeBrokerConfigsAsync(CancellationToken cancellationToken) =>
        ReadAsync(SettingsView, cancellationToken);

    public Task AlterBrokerConfigAsync(
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            () =>
            {
                cluster.Settings.Alter(broker, changes, cluster.Features.HasEligibleLeaders);
                if (changes.ContainsKey("min.insync.replicas"))
                    cluster.Topics.ClearEligibleLeaders();
                return true;
            },
            cancellationToken
        );

    public Task ValidateBrokerConfigAsync(
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        return ReadAsync(Validate, cancellationToken);

        bool Validate()
        {
            cluster.Settings.Validate(null, changes, cluster.Features.HasEligibleLeaders);
            return true;
        }
    }

    public Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Brokers.RequireResponsive(broker), cancellationToken);

    public Task<ImmutableArray<ReassignmentView>> ListReassignmentsAsync(CancellationToken cancellationToken) =>
        ReadAsync(() => cluster.Placement.Moving, cancellationToken);

    public Task<ImmutableArray<PartitionError>> ReassignAsync(
        IReadOnlyCollection<PartitionPlacement> placements,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Placement.Reassign(placements), cancellationToken);

    public Task<ImmutableArray<PartitionError>> CancelReassignmentsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Placement.Cancel(partitions), cancellationToken);

    public Task<ImmutableArray<PartitionError>> MoveToLogDirsAsync(
        int broker,
        IReadOnlyDictionary<PartitionId, string> paths,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Placement.MoveToLogDirs(broker, paths), cancellationToken);

    public Task<ImmutableArray<PartitionError>> ElectPreferredLeadersAsync(
        IReadOnlyCollection<PartitionId>? partitions,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Placement.ElectPreferredLeaders(partitions), cancellationToken);

    public Task<ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>> DescribeLogDirsAsync(
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Placement.LogDirs, cancellationToken);

    public Task<QuorumView> DescribeQuorumAsync(CancellationToken cancellationToken) =>
        ReadAsync(DescribeQuorum, cancellationToken);

    public Task AddVoterAsync(
        string clusterId,
        NewVoter voter,
        QuorumAddress? direct,
        CancellationToken cancellationToken
    ) => ChangeVotersAsync(direct, () => cluster.Quorum.AddVoter(voter, cluster.Now), cancellationToken);

    public Task RemoveVoterAsync(
        string clusterId,
        int id,
        DirectoryId directory,
        QuorumAddress? direct,
        CancellationToken cancellationToken
    ) => ChangeVotersAsync(direct, () => cluster.Quorum.RemoveVoter(id, directory), cancellationToken);

    public Task<QuorumView> DescribeControllersAsync(
        ImmutableArray<BrokerView> controllers,
        CancellationToken cancellationToken
    ) =>
        cluster.RespondWithoutBrokerAsync(HasQuorum, () =>
            ((Observed<QuorumView>.Known)cluster.Quorum.Describe([], cluster.Now)).Value
        );

    public Task<ZooKeeperView> DescribeZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        cluster.RespondWithoutBrokerAsync(
            () => cluster.Migration.IsAvailable,
            () => cluster.Migration.Describe(cluster.Id)
        );

    public Task ReleaseZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        cluster.RespondWithoutBrokerAsync(
            () => cluster.Migration.IsAvailable,
            () =>
            {
                cluster.Migration.Release(HasQuorum());
                cluster.Quorum.Dissolve();
                return true;
            }
        );

    public Task<ImmutableSortedDictionary<string, string>> DescribeLoggersAsync(
        BrokerView node,
        CancellationToken cancellationToken
    ) => cluster.RespondWithoutBrokerAsync(() => cluster.Loggers.IsRunning(node.Id), () => cluster.Loggers.Of(node.Id));

    public Task SetLoggersAsync(
        BrokerView node,
        IReadOnlyDictionary<string, string> levels,
        CancellationToken cancellationToken
    ) =>
        cluster.RespondWithoutBrokerAsync(
            () => cluster.Loggers.IsRunning(node.Id),
            () => cluster.Loggers.Set(node.Id, levels)
        );

    public Task<ImmutableArray<int>> RefreshRemovedControllersAsync(
        QuorumAddress quorum,
        CancellationToken cancellationToken
    ) =>
        cluster.RespondWithoutBrokerAsync(HasQuorum, () =>
            cluster.Features.RefreshControllersExcept([.. quorum.Controllers.Select(controller => controller.Id)])
        );

    public Task<bool> UnregisterBrokerAsync(int id, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Brokers.Unregister(id), cancellationToken);

    public Task<FeaturesView> DescribeFeaturesAsync(CancellationToken cancellationToken) =>
        ReadAsync(() => cluster.Features.View(cluster.Brokers.Live), cancellationToken);

    public Task UpgradeFeaturesAsync(
        IReadOnlyDictionary<string, int> levels,
        bool validateOnly,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            () =>
            {
                cluster.Features.Upgrade(levels, validateOnly, cluster.Brokers.Live);
                if (cluster.Features.HasEligibleLeaders)
                    cluster.Settings.PinMinimumInSync();
                return true;
            },
            cancellationToken
        );

    public Task<ImmutableSortedDictionary<string, UserView>> DescribeUsersAsync(
        string? name,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Users.View(name), cancellationToken);

    public Task SetPasswordAsync(string user, Password password, int iterations, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Users.SetPassword(user, password, iterations), cancellationToken);

    public Task<Observed<LoginResult>> ProbeLoginAsync(
        ResolvedConnection listener,
        SaslSettings.UserPassword login,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<Observed<LoginResult>>(
            () => new Observed<LoginResult>.Known(cluster.Users.LogIn(login.User, login.Password.Reveal())),
            cancellationToken
        );

    public Task<ImmutableSortedDictionary<int, BrokerUserView>> DescribeUserPerBrokerAsync(
        string name,
        CancellationToken cancellationToken
    ) =>
        ReadAsync(
            () =>
            {
                var user = cluster.Users.View(name).GetValueOrDefault(name, UserView.None);
                var view = new BrokerUserView(user.Iterations is not null, user.Acls) { Iterations = user.Iterations };
                return cluster.Brokers.Live.ToImmutableSortedDictionary(broker => broker.Id, _ => view);
            },
            cancellationToken
        );

    public Task<bool> RemovePasswordAsync(string user, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Users.RemovePassword(user), cancellationToken);

    public Task AddAclsAsync(string user, IReadOnlyCollection<AclBinding> acls, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Users.AddAcls(user, acls), cancellationToken);

    public Task RemoveAclsAsync(
        string user,
        IReadOnlyCollection<AclBinding> acls,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Users.RemoveAcls(user, acls), cancellationToken);

    public Task<ImmutableDictionary<QuotaEntity, QuotaLimits>> DescribeQuotasAsync(
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Quotas.All, cancellationToken);

    public Task SetQuotaAsync(QuotaEntity entity, QuotaLimits limits, CancellationToken cancellationToken) =>
        WriteAsync(() => cluster.Quotas.Set(entity, limits), cancellationToken);

    public Task<ImmutableSortedDictionary<string, string>> DescribeGroupConfigAsync(
        string group,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Groups.Configs.ConfigOf(group), cancellationToken);

    public Task AlterGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Groups.Configs.Configure(group, changes), cancellationToken);

    public Task ValidateGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => ReadAsync(() => SimulatedGroupConfigs.Validate(changes), cancellationToken);

    public Task<GroupPosition> DescribeGroupPositionAsync(
        string group,
        bool isShareGroup,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Groups.PositionOf(group, cluster.Now), cancellationToken);

    public Task<bool> TrySetGroupOffsetsAsync(
        string group,
        bool isShareGroup,
        IReadOnlyDictionary<PartitionId, StoredOffset> offsets,
        CancellationToken cancellationToken
    ) => WriteAsync(() => cluster.Groups.TrySetOffsets(group, offsets), cancellationToken);

    public Task<ConsumerGroupsView> DescribeGroupsAsync(NameSelection groups, CancellationToken cancellationToken) =>
        ReadAsync(() => cluster.Groups.Describe(groups, cluster.Now), cancellationToken);

    public Task<IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>> ListOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Groups.ListOffsets(partitions, cluster.Now), cancellationToken);

    public Task<IReadOnlyDictionary<PartitionId, Observed<TimedOffset?>>> FindOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        DateTimeOffset time,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Groups.FindOffsets(partitions, time, cluster.Now), cancellationToken);

    /// <summary>Finds a record at the start of each range, because the simulation has no transactions.</summary>
    public Task<IReadOnlyDictionary<PartitionId, NextRecord>> FindNextRecordsAsync(
        IReadOnlyDictionary<PartitionId, OffsetRange> ranges,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<IReadOnlyDictionary<PartitionId, NextRecord>>(
            () => ranges.ToDictionary(range => range.Key, range => CountRecords(range.Key, range.Value)),
            cancellationToken
        );

    /// <summary>Returns no IDs, as Kafka did before 3.1.</summary>
    public Task<IReadOnlyDictionary<string, string>> DescribeTopicIdsAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    ) => ReadAsync<IReadOnlyDictionary<string, string>>(() => new Dictionary<string, string>(), cancellationToken);

    public Task<IReadOnlyDictionary<string, RetentionLimits>> DescribeRetentionAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    ) => ReadAsync(() => cluster.Groups.DescribeRetention(topics), cancellationToken);

    private Task<T> ReadAsync<T>(Func<T> call, CancellationToken cancellationToken) =>
        cluster.RespondAsync(isWrite: false, call, cancellationToken);

    private Task<T> WriteAsync<T>(Func<T> call, CancellationToken cancellationToken) =>
        cluster.RespondAsync(isWrite: true, call, cancellationToken);

    private Task<bool> ChangeVotersAsync(
        QuorumAddress? direct,
        Func<bool> change,
        CancellationToken cancellationToken
    ) => direct is null ? WriteAsync(change, cancellationToken) : cluster.RespondWithoutBrokerAsync(HasQuorum, change);

    private bool HasQuorum() => cluster.Quorum.Voters.Any() && !cluster.Quorum.IsLost;

    private Observed<QuorumView> ObserveQuorum() =>
        cluster.Migration.HasZooKeeperBrokers
            ? new Observed<QuorumView>.Unknown("a broker in ZooKeeper mode does not describe the quorum")
            : cluster.Quorum.Describe(cluster.Brokers.Live, cluster.Now);

    private QuorumView DescribeQuorum() =>
        ObserveQuorum() switch
        {
            Observed<QuorumView>.Known known => known.Value,
            Observed<QuorumView>.Unknown unknown => throw new ServerApiException(isRejection: false, unknown.Reason),
            _ => throw new UnreachableException(),
        };

    private KafkaView ClusterView()
    {
        var live = cluster.Brokers.Live;
        return new KafkaView(
            cluster.Id,
            cluster.Quorum.IsLost ? null : live[0].Id,
            [.. live.Select(broker => new BrokerView(broker.Id, broker.Host, 9092, broker.Rack))]
        );
    }

    private ClusterSettingsView SettingsView()
    {
        var brokers = cluster.Brokers.Live.Select(broker => cluster.Brokers.RequireResponsive(broker.Id));
        return new(cluster.Id, brokers.ToImmutableSortedDictionary(id => id, cluster.Settings.ForBroker));
    }

    private NextRecord CountRecords(PartitionId partition, OffsetRange range)
    {
        var next = new NextRecord(range.Start, IsFound: true);
        var records = cluster.Topics.FindPartition(partition)?.Records;
        return records is { EndOffset: > 0 }
            ? next with
            {
                Count = records.CountIn(range),
                CountedTo = range.End,
            }
            : next;
    }
}
