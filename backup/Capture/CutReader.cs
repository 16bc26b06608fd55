using Confluent.Kafka;
using GitOpsKafka.Backup.Capture.Offsets;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Reads the cut of a round. It reads the group offsets first, then the end offsets of the data, and those of the
/// schema topics last. The high watermarks therefore cover what the consumers wrote before their commits, and every
/// record's schema is in the backup. Not thread-safe.
/// </summary>
internal sealed class CutReader(ClusterClient client, BackupSettings settings, TimeProvider time)
{
    private const int MaxAttempts = 3;

    /// <summary>The topic of tiered storage, which the brokers do not report as internal.</summary>
    private const string RemoteLogMetadataTopic = "__remote_log_metadata";

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    /// <summary>Covers many commits of Kafka Streams, which ends a transaction every 100 ms by default.</summary>
    private static readonly TimeSpan TransactionWait = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan TransactionPollDelay = TimeSpan.FromMilliseconds(100);

    private readonly HiddenTopics _hidden = new(client, settings.Topics, time);
    private volatile IReadOnlyList<string> _expected = [];

    /// <summary>Compares a cut with what has been copied before.</summary>
    public RollbackDetector Rollbacks { get; } = new(client, settings.MaxBytesPerSecond, time);

    /// <summary>Sets the <see cref="SyncRequest.ExpectedTopics"/>. Thread-safe.</summary>
    public void Expect(IReadOnlyList<string>? topics) => _expected = topics ?? _expected;

    /// <summary>Reads a cut. A partition or a group that is unavailable has a failure in the result.</summary>
    /// <param name="knownGroups">
    /// The groups of the last checkpoint, which are read even if no broker lists them.
    /// </param>
    /// <exception cref="BackupException">No broker responded, or a broker rejected a request.</exception>
    public async Task<ClusterCut> ReadAsync(IEnumerable<string> knownGroups, CancellationToken cancellationToken)
    {
        var startedAt = time.GetUtcNow();
        var cluster = await client.DescribeAsync(topics: null, cancellationToken);
        var groups = await new GroupReader(client, settings, time).ReadAsync(cluster, knownGroups, cancellationToken);

        // A consumer may have written to a topic or a partition that was created while the groups were read.
        var topics = (await client.DescribeAsync(topics: null, cancellationToken))
            .Topics.Values.Where(topic =>
                IsSelected(topic) && cluster.Topics.GetValueOrDefault(topic.Name, topic).Id == topic.Id
            )
            .OrderBy(topic => topic.Name, StringComparer.Ordinal)
            .ToList();
        var offsets = new Dictionary<PartitionId, PartitionCut>();
        await ReadOffsetsAsync(topics.Where(topic => !IsSchemaTopic(topic)), offsets, cancellationToken);
        if (groups.Offsets.Count > 0)
            await WaitForTransactionsAsync(offsets, cancellationToken);
        await ReadOffsetsAsync(topics.Where(IsSchemaTopic), offsets, cancellationToken);

        var configurations = await client.DescribeConfigsAsync(topics.Select(topic => topic.Name), cancellationToken);
        var unreadable = new List<string>();
        var acls = await ReadIfAllowedAsync(
            client.DescribeAclsAsync,
            Checkpoint.AclsPart,
            unreadable,
            cancellationToken
        );
        var quotas = await ReadIfAllowedAsync(
            client.DescribeQuotasAsync,
            Checkpoint.QuotasPart,
            unreadable,
            cancellationToken
        );

        // The requests above name topics, and deleting a topic also deletes its group offsets. So their results are
        // valid only for a topic that still has the same id.
        var after = await client.DescribeAsync(topics: null, cancellationToken);
        var replaced = await FindReplacedTopicsAsync(offsets, cancellationToken);
        topics.RemoveAll(topic => replaced.Contains(topic.Id));
        var cuts = new List<TopicCut>();
        foreach (var topic in topics.Where(topic => after.Topics.GetValueOrDefault(topic.Name)?.Id == topic.Id))
        {
            var configuration = configurations.GetValueOrDefault(topic.Name) ?? throw MissingConfiguration(topic);
            var partitions = topic.Partitions.Select(partition => offsets[partition.Id]).ToList();
            cuts.Add(new TopicCut(topic, configuration, IsSchemaTopic(topic), partitions));
        }

        return new ClusterCut(startedAt, cluster.ClusterId, cuts, groups, acls, quotas ?? [])
        {
            Unreadable = unreadable,
            HiddenPatterns = await _hidden.FindPatternsAsync(cancellationToken),
            HiddenTopics = await FindHiddenTopicsAsync(after, cancellationToken),
        };
    }

    /// <summary>A listing omits a denied topic like a missing one. A request that names it distinguishes them.</summary>
    private async Task<List<string>> FindHiddenTopicsAsync(LiveCluster listed, CancellationToken cancellationToken)
    {
        var unlisted = settings
            .Topics.Include.Where(name => !name.Contains('*', StringComparison.Ordinal))
            .Union(_expected, StringComparer.Ordinal)
            .Where(name => !listed.Topics.ContainsKey(name) && settings.Topics.Matches(name))
            .ToList();
        if (unlisted.Count == 0)
            return [];
        var response = await client.SendAnyAsync(MetadataMessage.Create(unlisted), cancellationToken);
        var denied = response.Topics.Where(topic => topic.Error == ErrorCode.TopicAuthorizationFailed);
        return [.. denied.Select(topic => topic.Name).Order(StringComparer.Ordinal)];
    }

    /// <summary>
    /// Reads a part that a shared cluster or a managed service may withhold. If Kafka rejects the request, it adds the
    /// part to <paramref name="unreadable"/> and returns null. A temporary failure still fails the round.
    /// </summary>
    private static async Task<T?> ReadIfAllowedAsync<T>(
        Func<CancellationToken, Task<T>> read,
        string part,
        List<string> unreadable,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await read(cancellationToken);
        }
        catch (BackupException failure) when (failure.InnerException is ServerApiException { IsRejection: true })
        {
            unreadable.Add(part);
            return default;
        }
    }

    /// <summary>
    /// Asks each leader whether the offsets that it reported belong to the expected topic IDs. The metadata of another
    /// broker can lag, and a deleted topic would then get the offsets of its empty successor. A partition whose leader
    /// does not respond gets a failure.
    /// </summary>
    /// <returns>The IDs of the topics that a leader no longer has.</returns>
    private async Task<HashSet<Guid>> FindReplacedTopicsAsync(
        Dictionary<PartitionId, PartitionCut> offsets,
        CancellationToken cancellationToken
    )
    {
        var replaced = new HashSet<Guid>();
        var read = offsets.Values.Where(cut => cut.Failure is null);
        foreach (var led in read.ToLookup(cut => cut.Live.Leader!, cut => cut.Live))
        {
            var names = led.Select(partition => partition.Id.Topic).ToHashSet(StringComparer.Ordinal);
            var response = await client.TrySendAsync(led.Key, MetadataMessage.WithTopicIds(names), cancellationToken);
            foreach (var partition in led)
            {
                if (response.Failure is not null)
                    offsets[partition.Id] = new PartitionCut(partition, 0, 0, 0, response.Failure.Message);
                else if (response.Value!.Topics.GetValueOrDefault(partition.Id.Topic)?.Id != partition.TopicId)
                    replaced.Add(partition.TopicId);
            }
        }

        return replaced;
    }

    private bool IsSchemaTopic(LiveTopic topic) => settings.SchemaTopics.Contains(topic.Name, StringComparer.Ordinal);

    private bool IsSelected(LiveTopic topic) =>
        !topic.IsInternal
        && topic.Name is not (RemoteLogMetadataTopic or CanaryTopic.Name)
        && !topic.Name.StartsWith(DrillSettings.TopicPrefix, StringComparison.Ordinal)
        && (IsSchemaTopic(topic) || settings.Topics.Matches(topic.Name));

    /// <summary>Lets short transactions end, so that the checkpoint can have the group offsets of this cut.</summary>
    private async Task WaitForTransactionsAsync(
        Dictionary<PartitionId, PartitionCut> offsets,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (time.GetElapsedTime(startedAt) < TransactionWait)
        {
            var open = offsets.Values.Where(cut => cut.End < cut.HighWatermark).Select(cut => cut.Live).ToList();
            if (open.Count == 0)
                return;
            await Task.Delay(TransactionPollDelay, time, cancellationToken);
            foreach (var (id, end) in await client.ListOffsetsAsync(open, OffsetKind.LastStable, cancellationToken))
            {
                if (end.Failure is null)
                    offsets[id] = EndingAt(offsets[id], end.Value);
            }
        }
    }

    private static PartitionCut EndingAt(PartitionCut cut, long end) =>
        cut with
        {
            End = end,
            HighWatermark = Math.Max(cut.HighWatermark, end),
        };

    /// <summary>Reads the offsets of all partitions. If a leader moved, it repeats all requests in order.</summary>
    private async Task ReadOffsetsAsync(
        IEnumerable<LiveTopic> topics,
        Dictionary<PartitionId, PartitionCut> offsets,
        CancellationToken cancellationToken
    )
    {
        var pending = topics.SelectMany(topic => topic.Partitions).ToList();
        for (var attempt = 1; ; attempt++)
        {
            foreach (var cut in await ListOffsetsAsync(pending, cancellationToken))
                offsets[cut.Live.Id] = cut;
            if (pending.TrueForAll(partition => offsets[partition.Id].Failure is null) || attempt == MaxAttempts)
                return;

            await Task.Delay(RetryDelay * attempt, time, cancellationToken);
            var names = pending.Select(partition => partition.Id.Topic).ToHashSet(StringComparer.Ordinal);
            var cluster = await client.DescribeAsync(names, cancellationToken);
            pending = [.. pending.Select(old => cluster.Find(old.TopicId, old.Id)).OfType<LivePartition>()];
        }
    }

    /// <summary>
    /// Reads the log starts first, so that the watermarks cover the outputs of all purged inputs. It reads the last
    /// stable offsets last, so that only a transaction keeps them lower. It skips a partition after its first failure.
    /// </summary>
    private async Task<List<PartitionCut>> ListOffsetsAsync(
        List<LivePartition> partitions,
        CancellationToken cancellationToken
    )
    {
        var starts = await client.ListOffsetsAsync(partitions, OffsetKind.LogStart, cancellationToken);
        var available = partitions.FindAll(partition => starts[partition.Id].Failure is null);
        var watermarks = await client.ListOffsetsAsync(available, OffsetKind.HighWatermark, cancellationToken);
        available.RemoveAll(partition => watermarks[partition.Id].Failure is not null);
        var ends = await client.ListOffsetsAsync(available, OffsetKind.LastStable, cancellationToken);
        return partitions.ConvertAll(partition =>
        {
            var id = partition.Id;
            var failure = starts[id].Failure ?? watermarks[id].Failure ?? ends[id].Failure;
            return failure is null
                ? EndingAt(new PartitionCut(partition, starts[id].Value, 0, watermarks[id].Value), ends[id].Value)
                : new PartitionCut(partition, 0, 0, 0, failure.Message);
        });
    }

    private static BackupException MissingConfiguration(LiveTopic topic) =>
        new(
            BackupReasons.KafkaRequestFailed,
            $"A broker lists topic {topic.Name}, but another one has no configuration for it. "
                + "Check that all brokers are connected to the controller."
        );
}
