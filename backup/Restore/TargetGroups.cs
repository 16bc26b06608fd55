using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Checks that the target can have the groups of a restore, and restores their configuration. As with topics, a value
/// that the target already has takes precedence. Thread-safe.
/// </summary>
internal sealed class TargetGroups(ClusterClient client)
{
    private readonly GroupConfigs _configs = new(client);

    /// <summary>Decides which configuration each group gets, without changing anything.</summary>
    /// <exception cref="BackupException">The offsets of a group cannot be restored, or Kafka failed.</exception>
    public async Task<List<TargetGroup>> CheckAsync(
        RestorePlan plan,
        LiveCluster live,
        List<string> warnings,
        CancellationToken cancellationToken
    )
    {
        var withOffsets = plan.GroupStates.IntersectBy(plan.Groups, group => group.Name).ToList();
        await RequireShareGroupsAsync(withOffsets, cancellationToken);
        await RequireSameTypesAsync(withOffsets, live, cancellationToken);

        var configured = plan.GroupStates.Where(group => group.Configuration is not null).ToList();
        if (client.External is not null)
            Omit(group => !group.ListTopics().Any(), "they read no restored topic of this external cluster");
        if (configured.Count > 0 && !await _configs.AreSupportedAsync(cancellationToken))
            Omit(_ => true, "the cluster is older than Kafka 4.0");
        var current = await _configs.ReadAsync(configured.Select(group => group.Name), cancellationToken);
        Omit(group => current.GetValueOrDefault(group.Name) is null, "this client lacks DescribeConfigs on them");

        var targets = new List<TargetGroup>();
        foreach (var group in configured)
        {
            var missing = SelectMissing(group, current[group.Name]!, warnings);
            var accepted = await SelectAcceptedAsync(group.Name, missing, warnings, cancellationToken);
            if (accepted.Count > 0)
                targets.Add(new TargetGroup(group.Name, accepted));
        }

        return targets;

        void Omit(Predicate<GroupState> isOmitted, string cause)
        {
            var names = RestoreErrors.List(configured.FindAll(isOmitted).Select(group => group.Name));
            if (configured.RemoveAll(isOmitted) > 0)
                warnings.Add($"The configuration of these groups is not restored, because {cause}: {names}.");
        }
    }

    /// <summary>Sets the values that are still missing, so that a resumed restore reverts no later change.</summary>
    public async Task ConfigureAsync(IReadOnlyList<TargetGroup> groups, CancellationToken cancellationToken)
    {
        // The stored plan can be older than the ownership.
        groups = [.. groups.Where(group => ExternalLimits.OwnsGroup(client.External, group.Name))];
        var current = await _configs.ReadAsync(groups.Select(group => group.Name), cancellationToken);
        foreach (var (name, configuration) in groups)
        {
            var existing = current.GetValueOrDefault(name)?.Keys ?? [];
            var missing = configuration.ExceptBy(existing, setting => setting.Key).ToList();
            if (missing.Count == 0)
                continue;
            if (await _configs.TrySetAsync(name, missing, validateOnly: false, cancellationToken) is { } error)
            {
                var keys = RestoreErrors.List(missing.Select(setting => setting.Key));
                var remedy = $"Set {keys} with kafka-configs.sh, and run the restore again.";
                throw RestoreErrors.Rejected($"configure group {name}", error, remedy);
            }
        }
    }

    private async Task RequireShareGroupsAsync(List<GroupState> groups, CancellationToken cancellationToken)
    {
        var names = groups.Where(group => group.Type == GroupKind.Share).Select(group => group.Name).ToList();
        if (names.Count == 0)
            return;
        var versions = await client.SendAnyAsync(ApiVersionsMessage.Request, cancellationToken);
        if (versions.Finalized.GetValueOrDefault("share.version") < 1)
        {
            throw RestoreErrors.Invalid(
                $"The cluster does not support share groups, so {RestoreErrors.List(names)} cannot be restored. "
                    + "Use Kafka 4.2 or later with the feature share.version=1, or exclude those groups."
            );
        }
    }

    /// <summary>Kafka converts between the other types of group, but not from or to a share group.</summary>
    private async Task RequireSameTypesAsync(
        List<GroupState> groups,
        LiveCluster live,
        CancellationToken cancellationToken
    )
    {
        if (groups.Count == 0)
            return;
        var existing = (await client.ListGroupsAsync(live, cancellationToken))
            .SelectMany(listing => listing.Value ?? throw ClusterClient.ToException(listing.Failure!))
            .ToLookup(group => group.Id, group => group.IsShareGroup ? GroupKind.Share : GroupKind.Consumer);
        var conflicts = groups.FindAll(group => existing[group.Name].Any(type => type != group.Type));
        if (conflicts.Count == 0)
            return;
        var names = conflicts.Select(group =>
            $"{group.Name} (a share group only in the {(group.Type == GroupKind.Share ? "backup" : "cluster")})"
        );
        throw RestoreErrors.Invalid(
            $"These groups have another type in the cluster than in the backup: {RestoreErrors.List(names)}. "
                + "Delete them in the cluster, or exclude them."
        );
    }

    private static Dictionary<string, string> SelectMissing(
        GroupState group,
        IReadOnlyDictionary<string, string> current,
        List<string> warnings
    )
    {
        var missing = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (key, value) in group.Configuration!)
        {
            if (!current.TryGetValue(key, out var existing))
                missing[key] = value;
            else if (existing != value)
                warnings.Add($"Group {group.Name} keeps {key}={existing}, although the backup has {value}.");
        }

        return missing;
    }

    /// <summary>Finds the values that Kafka accepts. Some are valid only together with another value.</summary>
    private async Task<Dictionary<string, string>> SelectAcceptedAsync(
        string group,
        Dictionary<string, string> values,
        List<string> warnings,
        CancellationToken cancellationToken
    )
    {
        if (values.Count == 0 || await FindRejectionAsync(values) is null)
            return values;
        var accepted = new Dictionary<string, string>(StringComparer.Ordinal);
        while (true)
        {
            var pending = values.Except(accepted).ToList();
            var rejections = new List<string>();
            foreach (var setting in pending)
            {
                if (await FindRejectionAsync(accepted.Append(setting)) is { } reason)
                    rejections.Add($"Group {group} does not get {setting.Key}={setting.Value}: {reason}.");
                else
                    accepted[setting.Key] = setting.Value;
            }

            if (rejections.Count < pending.Count)
                continue;
            warnings.AddRange(rejections);
            return accepted;
        }

        async Task<string?> FindRejectionAsync(IEnumerable<KeyValuePair<string, string>> settings) =>
            (await _configs.TrySetAsync(group, settings, validateOnly: true, cancellationToken))?.Reason.TrimEnd('.');
    }
}
