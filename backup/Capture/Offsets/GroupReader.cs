using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Capture.Offsets;

/// <summary>Reads the offsets and the configuration of the selected groups of all types. Thread-safe.</summary>
internal sealed class GroupReader(ClusterClient client, BackupSettings settings, TimeProvider time)
{
    private static readonly string[] CoordinatorTopics = ["__consumer_offsets", "__share_group_state"];

    /// <param name="knownGroups">The groups that are read even if no broker lists them.</param>
    public async Task<GroupCut> ReadAsync(
        LiveCluster cluster,
        IEnumerable<string> knownGroups,
        CancellationToken cancellationToken
    )
    {
        var failure = FindOfflineCoordinator(cluster);
        var listed = new Dictionary<string, ListedGroup>(StringComparer.Ordinal);
        foreach (var listing in await client.ListGroupsAsync(cluster, cancellationToken))
        {
            foreach (var group in listing.Value ?? [])
                listed[group.Id] = group;
            failure ??= listing.Failure?.Message;
        }

        // Kafka does not list a group that the principal may not describe, so only a request for it shows the denial.
        var named = settings.Groups.Include.Where(pattern => !pattern.Contains('*', StringComparison.Ordinal));
        var names = listed.Keys.Union(knownGroups).Union(named).Where(settings.Groups.Matches).ToList();
        var configurations = await ReadConfigurationsAsync(names, cancellationToken);
        var (results, shareGroups) = await ReadOffsetsAsync(names, listed, cancellationToken);

        var offsets = new SortedDictionary<string, List<CommittedOffset>?>(StringComparer.Ordinal);
        var unreadable = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var (group, result) in results)
        {
            if (IsRejected(result.Failure))
            {
                unreadable.Add(group);
                continue;
            }

            offsets[group] = result.Value?.FindAll(offset => offset.Offset >= 0);
            failure ??= result.Failure?.Message;
        }

        // This takes a request that is meant for brokers, which the tenant of an external cluster should not send.
        var acknowledgements = new ShareAcknowledgements(client, cluster, settings.Topics, time);
        foreach (var group in shareGroups)
        {
            if (client.External is not null || offsets.GetValueOrDefault(group) is not { } starts)
                continue;
            var isolation = configurations.GetValueOrDefault(group)?.GetValueOrDefault("share.isolation.level");
            var skipsAborted = "read_committed".Equals(isolation, StringComparison.OrdinalIgnoreCase);
            offsets[group] = await acknowledgements.AdvanceAsync(group, starts, skipsAborted, cancellationToken);
        }

        foreach (var group in configurations.Keys.Except(unreadable))
            offsets.TryAdd(group, []);
        return new GroupCut(offsets, failure)
        {
            ShareGroups = shareGroups.ToDictionary(group => group, group => WithoutOffset(results[group].Value ?? [])),
            Configurations = configurations,
            Unreadable = [.. unreadable],
        };
    }

    /// <summary>No broker reports an error for the groups whose state is in a partition that is offline.</summary>
    private static string? FindOfflineCoordinator(LiveCluster cluster)
    {
        var offline = CoordinatorTopics
            .SelectMany(topic => cluster.Topics.GetValueOrDefault(topic)?.Partitions ?? [])
            .FirstOrDefault(partition => partition.Leader is null);
        return offline is null ? null : $"partition {offline.Id} has no leader";
    }

    /// <summary>
    /// Kafka lists all groups for a principal that may describe the cluster, even those that it may not describe. It
    /// also lists share groups after that feature has been disabled.
    /// </summary>
    private static bool IsRejected(ServerApiException? failure) =>
        (ErrorCode?)failure?.Code is ErrorCode.GroupAuthorizationFailed or ErrorCode.UnsupportedVersion;

    private static List<PartitionId> WithoutOffset(List<CommittedOffset> offsets) =>
        [.. offsets.Where(offset => offset.Offset < 0).Select(offset => offset.Partition)];

    private async Task<(Dictionary<string, CallResult<List<CommittedOffset>>>, List<string>)> ReadOffsetsAsync(
        List<string> names,
        Dictionary<string, ListedGroup> listed,
        CancellationToken cancellationToken
    )
    {
        var listedAsShare = names.FindAll(name => listed.GetValueOrDefault(name) is { IsShareGroup: true });
        var results = await client.ReadGroupOffsetsAsync(names.Except(listedAsShare), cancellationToken);

        // No broker may list a group while its coordinator moves, and OffsetFetch finds nothing for a share group.
        var unlisted = names.Where(name => !listed.ContainsKey(name) && results[name].Value is []);
        var startOffsets = await client.ReadShareOffsetsAsync([.. listedAsShare, .. unlisted], cancellationToken);
        var shareGroups = new List<string>();
        foreach (var (group, result) in startOffsets)
        {
            if (!listed.ContainsKey(group) && (result.Value is [] || IsRejected(result.Failure)))
                continue;
            results[group] = result;
            shareGroups.Add(group);
        }

        return (results, shareGroups);
    }

    private async Task<Dictionary<string, IReadOnlyDictionary<string, string>?>> ReadConfigurationsAsync(
        List<string> names,
        CancellationToken cancellationToken
    )
    {
        var configs = new GroupConfigs(client);
        if (!await configs.AreSupportedAsync(cancellationToken))
            return [];
        var configured = await configs.ListAsync(cancellationToken) ?? names;
        return await configs.ReadAsync(configured.Where(settings.Groups.Matches), cancellationToken);
    }
}
