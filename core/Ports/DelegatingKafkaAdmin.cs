using System.Runtime.CompilerServices;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Ports;

/// <summary>
/// A base class for decorators of <see cref="IKafkaAdmin"/>. Implement <see cref="CallAsync{T}"/> to intercept every
/// call, and override a method to intercept only that call.
/// </summary>
public abstract class DelegatingKafkaAdmin : IKafkaAdmin
{
    public virtual Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.DescribeClusterAsync(cancellationToken), cancellationToken);

    public virtual Task<KafkaHealthView> DescribeHealthAsync(bool hasQuorum, CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.DescribeHealthAsync(hasQuorum, cancellationToken), cancellationToken);

    public virtual Task<KafkaPlacementView> DescribePlacementAsync(CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.DescribePlacementAsync(cancellationToken), cancellationToken);

    public virtual Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeTopicsAsync(names, cancellationToken), cancellationToken);

    public virtual Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.ListTopicsAsync(cancellationToken), cancellationToken);

    public virtual Task<IReadOnlyList<PartitionId>> ListPartitionsAsync(
        NameSelection topics,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.ListPartitionsAsync(topics, cancellationToken), cancellationToken);

    public virtual Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.ListUsersAsync(name, cancellationToken), cancellationToken);

    public virtual Task<bool> HasBrokerConfigAsync(string name, CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.HasBrokerConfigAsync(name, cancellationToken), cancellationToken);

    public virtual Task CreateTopicAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "create-topic",
            name,
            admin => admin.CreateTopicAsync(name, partitions, replicationFactor, config, cancellationToken),
            cancellationToken
        );

    public virtual Task AlterTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "alter-topic",
            name,
            admin => admin.AlterTopicConfigAsync(name, changes, cancellationToken),
            cancellationToken,
            () => $"configure topic {name}: {KeysOf(changes)}"
        );

    public virtual Task IncreasePartitionsAsync(string name, int count, CancellationToken cancellationToken) =>
        WriteAsync(
            "add-partitions",
            name,
            admin => admin.IncreasePartitionsAsync(name, count, cancellationToken),
            cancellationToken
        );

    public virtual Task<bool> DeleteTopicAsync(string name, CancellationToken cancellationToken) =>
        WriteAsync("delete-topic", name, admin => admin.DeleteTopicAsync(name, cancellationToken), cancellationToken);

    public virtual Task<ClusterSettingsView> DescribeBrokerConfigsAsync(CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.DescribeBrokerConfigsAsync(cancellationToken), cancellationToken);

    public virtual Task AlterBrokerConfigAsync(
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "alter-settings",
            $"{broker}",
            admin => admin.AlterBrokerConfigAsync(broker, changes, cancellationToken),
            cancellationToken,
            () => $"configure {(broker is null ? "all brokers" : $"broker {broker}")}: {KeysOf(changes)}"
        );

    public virtual Task ValidateTopicCreationAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        ReadAsync(
            admin => admin.ValidateTopicCreationAsync(name, partitions, replicationFactor, config, cancellationToken),
            cancellationToken
        );

    public virtual Task ValidateTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.ValidateTopicConfigAsync(name, changes, cancellationToken), cancellationToken);

    public virtual Task ValidateBrokerConfigAsync(
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.ValidateBrokerConfigAsync(changes, cancellationToken), cancellationToken);

    public virtual Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken) =>
        WriteAsync(
            "reload",
            $"{broker}",
            admin => admin.ReloadCertificatesAsync(broker, listener, cancellationToken),
            cancellationToken,
            () => $"reload the certificates of broker {broker}"
        );

    public virtual Task<ImmutableArray<ReassignmentView>> ListReassignmentsAsync(CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.ListReassignmentsAsync(cancellationToken), cancellationToken);

    public virtual Task<ImmutableArray<PartitionError>> ReassignAsync(
        IReadOnlyCollection<PartitionPlacement> placements,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "reassign",
            "",
            admin => admin.ReassignAsync(placements, cancellationToken),
            cancellationToken,
            () => $"reassign {string.Join(", ", placements.Select(placement => placement.Partition))}"
        );

    public virtual Task<ImmutableArray<PartitionError>> CancelReassignmentsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "cancel-reassignments",
            "",
            admin => admin.CancelReassignmentsAsync(partitions, cancellationToken),
            cancellationToken
        );

    public virtual Task<ImmutableArray<PartitionError>> MoveToLogDirsAsync(
        int broker,
        IReadOnlyDictionary<PartitionId, string> paths,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "move-to-log-dirs",
            $"{broker}",
            admin => admin.MoveToLogDirsAsync(broker, paths, cancellationToken),
            cancellationToken
        );

    public virtual Task<ImmutableArray<PartitionError>> ElectPreferredLeadersAsync(
        IReadOnlyCollection<PartitionId>? partitions,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "elect-leaders",
            "",
            admin => admin.ElectPreferredLeadersAsync(partitions, cancellationToken),
            cancellationToken,
            () =>
                partitions is null
                    ? "elect all preferred leaders"
                    : $"elect the preferred leaders of {string.Join(", ", partitions)}"
        );

    public virtual Task<ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>> DescribeLogDirsAsync(
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeLogDirsAsync(cancellationToken), cancellationToken);

    public virtual Task<QuorumView> DescribeQuorumAsync(CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.DescribeQuorumAsync(cancellationToken), cancellationToken);

    public virtual Task AddVoterAsync(
        string clusterId,
        NewVoter voter,
        QuorumAddress? direct,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "add-voter",
            $"{voter.Id}",
            admin => admin.AddVoterAsync(clusterId, voter, direct, cancellationToken),
            cancellationToken
        );

    public virtual Task RemoveVoterAsync(
        string clusterId,
        int id,
        DirectoryId directory,
        QuorumAddress? direct,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "remove-voter",
            $"{id}",
            admin => admin.RemoveVoterAsync(clusterId, id, directory, direct, cancellationToken),
            cancellationToken
        );

    public virtual Task<QuorumView> DescribeControllersAsync(
        ImmutableArray<BrokerView> controllers,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeControllersAsync(controllers, cancellationToken), cancellationToken);

    public virtual Task<ZooKeeperView> DescribeZooKeeperAsync(
        ZooKeeperAddress address,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeZooKeeperAsync(address, cancellationToken), cancellationToken);

    public virtual Task ReleaseZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken) =>
        WriteAsync(
            "release-zookeeper",
            "",
            admin => admin.ReleaseZooKeeperAsync(address, cancellationToken),
            cancellationToken
        );

    public virtual Task<ImmutableSortedDictionary<string, string>> DescribeLoggersAsync(
        BrokerView node,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeLoggersAsync(node, cancellationToken), cancellationToken);

    public virtual Task SetLoggersAsync(
        BrokerView node,
        IReadOnlyDictionary<string, string> levels,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "set-loggers",
            $"{node.Id}",
            admin => admin.SetLoggersAsync(node, levels, cancellationToken),
            cancellationToken,
            () =>
                $"set {Print.Count(levels.Count, "logger")} of node {node.Id} to "
                + $"{string.Join(", ", levels.Values.Distinct())}"
        );

    public virtual Task<ImmutableArray<int>> RefreshRemovedControllersAsync(
        QuorumAddress quorum,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "refresh-controllers",
            "",
            admin => admin.RefreshRemovedControllersAsync(quorum, cancellationToken),
            cancellationToken
        );

    public virtual Task<bool> UnregisterBrokerAsync(int id, CancellationToken cancellationToken) =>
        WriteAsync(
            "unregister-broker",
            $"{id}",
            admin => admin.UnregisterBrokerAsync(id, cancellationToken),
            cancellationToken
        );

    public virtual Task<FeaturesView> DescribeFeaturesAsync(CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.DescribeFeaturesAsync(cancellationToken), cancellationToken);

    public virtual Task UpgradeFeaturesAsync(
        IReadOnlyDictionary<string, int> levels,
        bool validateOnly,
        CancellationToken cancellationToken
    ) =>
        validateOnly
            ? ReadAsync(admin => admin.UpgradeFeaturesAsync(levels, validateOnly, cancellationToken), cancellationToken)
            : WriteAsync(
                "raise-features",
                "",
                admin => admin.UpgradeFeaturesAsync(levels, validateOnly, cancellationToken),
                cancellationToken
            );

    public virtual Task<ImmutableSortedDictionary<string, UserView>> DescribeUsersAsync(
        string? name,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeUsersAsync(name, cancellationToken), cancellationToken);

    public virtual Task<Observed<LoginResult>> ProbeLoginAsync(
        ResolvedConnection listener,
        SaslSettings.UserPassword login,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.ProbeLoginAsync(listener, login, cancellationToken), cancellationToken);

    public virtual Task<ImmutableSortedDictionary<int, BrokerUserView>> DescribeUserPerBrokerAsync(
        string name,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeUserPerBrokerAsync(name, cancellationToken), cancellationToken);

    public virtual Task SetPasswordAsync(
        string user,
        Password password,
        int iterations,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "set-password",
            user,
            admin => admin.SetPasswordAsync(user, password, iterations, cancellationToken),
            cancellationToken
        );

    public virtual Task<bool> RemovePasswordAsync(string user, CancellationToken cancellationToken) =>
        WriteAsync(
            "remove-password",
            user,
            admin => admin.RemovePasswordAsync(user, cancellationToken),
            cancellationToken
        );

    public virtual Task AddAclsAsync(
        string user,
        IReadOnlyCollection<AclBinding> acls,
        CancellationToken cancellationToken
    ) => WriteAsync("add-acls", user, admin => admin.AddAclsAsync(user, acls, cancellationToken), cancellationToken);

    public virtual Task RemoveAclsAsync(
        string user,
        IReadOnlyCollection<AclBinding> acls,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "remove-acls",
            user,
            admin => admin.RemoveAclsAsync(user, acls, cancellationToken),
            cancellationToken,
            () => $"remove the ACLs of user {user}: {string.Join("; ", acls)}"
        );

    public virtual Task<ImmutableDictionary<QuotaEntity, QuotaLimits>> DescribeQuotasAsync(
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeQuotasAsync(cancellationToken), cancellationToken);

    public virtual Task SetQuotaAsync(QuotaEntity entity, QuotaLimits limits, CancellationToken cancellationToken) =>
        WriteAsync(
            "set-quota",
            "",
            admin => admin.SetQuotaAsync(entity, limits, cancellationToken),
            cancellationToken,
            () => DescribeQuota(entity, limits)
        );

    public virtual Task<ImmutableSortedDictionary<string, string>> DescribeGroupConfigAsync(
        string group,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeGroupConfigAsync(group, cancellationToken), cancellationToken);

    public virtual Task AlterGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "alter-group-config",
            group,
            admin => admin.AlterGroupConfigAsync(group, changes, cancellationToken),
            cancellationToken
        );

    public virtual Task ValidateGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.ValidateGroupConfigAsync(group, changes, cancellationToken), cancellationToken);

    public virtual Task<GroupPosition> DescribeGroupPositionAsync(
        string group,
        bool isShareGroup,
        CancellationToken cancellationToken
    ) =>
        ReadAsync(admin => admin.DescribeGroupPositionAsync(group, isShareGroup, cancellationToken), cancellationToken);

    public virtual Task<bool> TrySetGroupOffsetsAsync(
        string group,
        bool isShareGroup,
        IReadOnlyDictionary<PartitionId, StoredOffset> offsets,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            "set-group-offsets",
            group,
            admin => admin.TrySetGroupOffsetsAsync(group, isShareGroup, offsets, cancellationToken),
            cancellationToken
        );

    public virtual Task<ConsumerGroupsView> DescribeGroupsAsync(
        NameSelection groups,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeGroupsAsync(groups, cancellationToken), cancellationToken);

    public virtual Task<IReadOnlyDictionary<PartitionId, Observed<OffsetRange>>> ListOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.ListOffsetsAsync(partitions, cancellationToken), cancellationToken);

    public virtual Task<IReadOnlyDictionary<PartitionId, Observed<TimedOffset?>>> FindOffsetsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        DateTimeOffset time,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.FindOffsetsAsync(partitions, time, cancellationToken), cancellationToken);

    public virtual Task<IReadOnlyDictionary<PartitionId, NextRecord>> FindNextRecordsAsync(
        IReadOnlyDictionary<PartitionId, OffsetRange> ranges,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.FindNextRecordsAsync(ranges, cancellationToken), cancellationToken);

    public virtual Task<IReadOnlyDictionary<string, string>> DescribeTopicIdsAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeTopicIdsAsync(topics, cancellationToken), cancellationToken);

    public virtual Task<IReadOnlyDictionary<string, RetentionLimits>> DescribeRetentionAsync(
        IReadOnlyCollection<string> topics,
        CancellationToken cancellationToken
    ) => ReadAsync(admin => admin.DescribeRetentionAsync(topics, cancellationToken), cancellationToken);

    public Task<T> QueryAsync<T>(IKafkaQuery<T> query, CancellationToken cancellationToken) =>
        ReadAsync(admin => admin.QueryAsync(query, cancellationToken), cancellationToken, query.Operation);

    /// <summary>Intercepts a call.</summary>
    /// <param name="call">The description of the call.</param>
    /// <param name="invoke">Performs the call on the given admin client.</param>
    protected abstract Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    );

    private Task<T> ReadAsync<T>(
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken,
        [CallerMemberName] string operation = ""
    ) => CallAsync(new KafkaCall(operation, "", IsWrite: false), invoke, cancellationToken);

    private Task<bool> ReadAsync(
        Func<IKafkaAdmin, Task> invoke,
        CancellationToken cancellationToken,
        [CallerMemberName] string operation = ""
    ) => ReadAsync(admin => WithResultAsync(invoke(admin)), cancellationToken, operation);

    private Task<T> WriteAsync<T>(
        string operation,
        string target,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken,
        Func<string>? describe = null
    ) => CallAsync(new KafkaCall(operation, target, IsWrite: true, describe), invoke, cancellationToken);

    private Task<bool> WriteAsync(
        string operation,
        string target,
        Func<IKafkaAdmin, Task> invoke,
        CancellationToken cancellationToken,
        Func<string>? describe = null
    ) => WriteAsync(operation, target, admin => WithResultAsync(invoke(admin)), cancellationToken, describe);

    private static string KeysOf(IReadOnlyDictionary<string, string?> changes) =>
        string.Join(
            ", ",
            changes
                .OrderBy(change => change.Key, StringComparer.Ordinal)
                .Select(change => $"{(change.Value is null ? "remove" : "set")} {change.Key}")
        );

    private static string DescribeQuota(QuotaEntity entity, QuotaLimits limits)
    {
        var clients = entity is { User.Value: { } user, ClientId: null } ? $"user {user}" : entity.Describe();
        return limits == QuotaLimits.None
            ? $"remove the quotas of {clients}"
            : $"set the quotas of {clients} to {limits}";
    }

    private static async Task<bool> WithResultAsync(Task call)
    {
        await call;
        return true;
    }
}
