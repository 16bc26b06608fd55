using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Expiration;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Restore.Schemas;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Checks a plan against the target cluster without changing anything. Thread-safe.</summary>
internal sealed class TargetCheck(BackupReader reader, ClusterClient client, TimeProvider time)
{
    private const string MinInSyncKey = "min.insync.replicas";

    private readonly TargetCluster _cluster = new(client, time);

    /// <summary>The KafkaTopics whose configuration is applied after the restore.</summary>
    public IReadOnlyList<DeclaredTopic> DeclaredTopics { get; init; } = [];

    /// <summary>Checks every target, and decides how each one is created.</summary>
    /// <exception cref="BackupException">The restore cannot run in this cluster, or Kafka failed.</exception>
    /// <returns>The decisions, and the error that must stop the restore if it would lose records.</returns>
    public async Task<(StoredPlan Plan, BackupException? Rejection)> CheckAsync(
        RestorePlan plan,
        RestoreSettings settings,
        CancellationToken cancellationToken
    )
    {
        if (settings.Compression is { } codec && !TopicConfigs.Codecs.Contains(codec, StringComparer.Ordinal))
            throw RestoreErrors.Invalid(
                $"Compression {codec} is unknown. Use {RestoreErrors.List(TopicConfigs.Codecs)}."
            );
        var live = await client.DescribeAsync([.. plan.Topics.Select(topic => topic.TargetName)], cancellationToken);
        var warnings = new List<string>();
        var ordinary = plan.Topics.Where(topic => !topic.IsSchemaTopic).ToList();
        var existing = ordinary.Select(topic => live.Topics.GetValueOrDefault(topic.TargetName)).OfType<LiveTopic>();
        await _cluster.RequireEmptyAsync(existing, cancellationToken);
        var schemaTopics = await CheckSchemasAsync(plan, live, warnings, cancellationToken);
        await CheckAuthorizerAsync(plan, settings, warnings, cancellationToken);
        var groups = await new TargetGroups(client).CheckAsync(plan, live, warnings, cancellationToken);

        var maxReplicas = await FindMaxReplicasAsync(plan, live, cancellationToken);
        List<PlannedTopic> written = [.. schemaTopics, .. ordinary];
        var targets = written.ConvertAll(topic => Decide(topic, live, maxReplicas, warnings));
        await _cluster.ValidatePartitionsAsync(targets, live, cancellationToken);

        var check = new LossCheck(reader, client, live, DeclaredTopics);
        targets = await check.RunAsync(written, targets, settings.Compression, time.GetUtcNow(), cancellationToken);
        var rejection = settings.AcceptRecordLoss ? null : RecordLoss.ToRejection(check.Losses);

        // A report has few warnings, so the losses that only repeat the retention of the source come last.
        var losses = check.Losses.ToLookup(loss => loss.NeedsAcceptance, loss => loss.Description);
        var accepted = rejection is null ? losses[true] : [];
        var stored = new StoredPlan
        {
            ClusterId = live.ClusterId,
            Fingerprint = RestoreIds.Fingerprint(settings),
            StartedAt = time.GetUtcNow(),
            Checkpoints = plan.Topics.ToDictionary(
                topic => topic.Name,
                topic => topic.Checkpoint.Sequence,
                StringComparer.Ordinal
            ),
            Absent = plan.Absent,
            Groups = groups,
            Targets = targets,
            Warnings = [.. plan.Warnings, .. check.Warnings, .. accepted, .. warnings, .. losses[false]],
        };
        return (stored, rejection);
    }

    /// <summary>Checks what an unfinished restore checks when it resumes.</summary>
    /// <exception cref="BackupException">The restore cannot resume in this cluster.</exception>
    public async Task CheckResumptionAsync(string id, StoredPlan stored, CancellationToken cancellationToken)
    {
        var live = await client.DescribeAsync([.. stored.Targets.Select(target => target.Name)], cancellationToken);
        if (live.ClusterId != stored.ClusterId)
            throw RestoreErrors.OtherCluster(id, stored.ClusterId, live.ClusterId);
        var journal = new RestoreJournal(reader.Repository, id);
        var progress = await journal.ReadProgressAsync(cancellationToken);
        if (progress.IsCommitted)
            return;
        await journal.RequireCurrentAsync(stored, cancellationToken);
        var fresh = live.Topics.Values.Where(topic =>
            progress.Topics.GetValueOrDefault(topic.Name)?.TopicId != topic.Id
        );
        await _cluster.RequireEmptyAsync(fresh, cancellationToken);
    }

    /// <summary>Chooses the replication factor and the configuration. An existing topic keeps its replicas.</summary>
    /// <param name="maxReplicas">The largest replication factor that the cluster accepts.</param>
    public static TargetTopic Decide(PlannedTopic topic, LiveCluster live, int maxReplicas, List<string> warnings)
    {
        var existing = live.Topics.GetValueOrDefault(topic.TargetName);
        var replicas = existing?.ReplicationFactor ?? Math.Clamp(topic.State.ReplicationFactor, 1, maxReplicas);
        if (replicas < topic.State.ReplicationFactor)
        {
            var cause = existing is null ? "the cluster has no more brokers" : "it already exists";
            warnings.Add(
                $"Topic {topic.TargetName} has a replication factor of {replicas} instead of "
                    + $"{topic.State.ReplicationFactor}, because {cause}."
            );
        }

        if (existing?.Partitions.Length > topic.Partitions)
        {
            warnings.Add(
                $"Topic {topic.TargetName} has {existing.Partitions.Length} partitions instead of {topic.Partitions}, "
                    + "so producers may send a key to another partition than before."
            );
        }

        var config = TopicConfigs.FromBackup(topic.State);
        if (TopicConfigs.Number(config, MinInSyncKey) > replicas)
            config[MinInSyncKey] = $"{replicas}";
        return new TargetTopic(topic.TargetName, topic.Partitions, replicas, config)
        {
            ExpiringRecords = topic.ExpiringRecords,
        };
    }

    /// <summary>Asks the controller, which also counts the brokers that are registered but down.</summary>
    private async Task<int> FindMaxReplicasAsync(
        RestorePlan plan,
        LiveCluster live,
        CancellationToken cancellationToken
    )
    {
        var missing = plan.Topics.Where(topic => !live.Topics.ContainsKey(topic.TargetName));
        var widest = missing.MaxBy(topic => topic.State.ReplicationFactor);
        for (var replicas = widest?.State.ReplicationFactor ?? 0; replicas > live.Brokers.Length; replicas--)
        {
            var probe = new NewTopic(
                widest!.TargetName,
                1,
                replicas,
                new Dictionary<string, string>(StringComparer.Ordinal)
            );
            var results = await client.SendAnyAsync(
                TopicMessages.Create([probe], validateOnly: true),
                cancellationToken
            );
            if (results.TrueForAll(result => result.Error.Code != ErrorCode.InvalidReplicationFactor))
                return replicas;
        }

        return live.Brokers.Length;
    }

    /// <returns>The schema topics that are restored, because their targets are missing or empty.</returns>
    private async Task<List<PlannedTopic>> CheckSchemasAsync(
        RestorePlan plan,
        LiveCluster live,
        List<string> warnings,
        CancellationToken cancellationToken
    )
    {
        var restored = new List<PlannedTopic>();
        foreach (var topic in plan.Topics.Where(topic => topic.IsSchemaTopic))
        {
            var target = live.Topics.GetValueOrDefault(topic.TargetName);
            var ranges = await _cluster.ListRangesAsync(target is null ? [] : [target], cancellationToken);
            if (target is null || ranges.Values.All(range => range.Start == range.End))
                restored.Add(topic);
            else
                warnings.AddRange(
                    await new SchemaCheck(reader, client, time).RunAsync(topic, target, cancellationToken)
                );
        }

        return restored;
    }

    private async Task CheckAuthorizerAsync(
        RestorePlan plan,
        RestoreSettings settings,
        List<string> warnings,
        CancellationToken cancellationToken
    )
    {
        if (!settings.Fence && plan.Acls.Count == 0)
            return;
        if (await AclFence.DescribeAclsAsync(client, cancellationToken) is not null)
            return;
        if (plan.Acls.Count > 0)
        {
            throw RestoreErrors.Invalid(
                "The ACLs cannot be restored, because the cluster has no authorizer. Enable one, or omit the ACLs."
            );
        }

        warnings.Add(
            "The cluster has no authorizer, so clients can use the topics during the restore. "
                + "The restore fails if one of them writes."
        );
    }
}
