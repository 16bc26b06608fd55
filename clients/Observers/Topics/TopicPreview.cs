using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Clients.Observers.Topics;

/// <summary>Finds out whether Kafka would accept the change of a topic, and how many records are at risk.</summary>
internal static class TopicPreview
{
    /// <summary>A Kafka client combines concurrent calls into shared requests.</summary>
    public const int MaxConcurrent = 32;

    private const string Retention = "retention.ms";

    /// <summary>Kafka's error for too few brokers. A worker retries it, because a broker may be restarting.</summary>
    private const int InvalidReplicationFactor = 38;

    /// <exception cref="ServerApiException">Kafka did not respond, or a partition has no leader.</exception>
    public static async Task<ChangePreview?> OfAsync(
        IKafkaAdmin admin,
        Change change,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var effects = change.Effects.OfType<TopicEffect>().ToList();
        var rejection = await FindRejectionAsync(admin, effects, cancellationToken);
        var destructive = effects.Find(effect => effect.Hazards.Any(hazard => hazard.Risk == RiskClass.DataLoss));
        var records = destructive switch
        {
            TopicEffect.DeleteTopic delete => await CountAsync(admin, delete.Topic, keptFrom: null, cancellationToken),
            TopicEffect.AlterTopicConfig alter => await CountAsync(
                admin,
                alter.Topic,
                OldestKeptTime(alter, now),
                cancellationToken
            ),
            _ => null,
        };
        return rejection is null && records is null ? null : new ChangePreview(rejection, records);
    }

    /// <summary>Returns the number of partitions that fit the request that creates the topic.</summary>
    public static int InitialPartitionsOf(TopicEffect.CreateTopic create) =>
        Math.Min(
            create.Partitions ?? TopicRequests.ClusterDefault,
            TopicRequests.MaxMetadataRecords - TopicRequests.MetadataRecords(0, create.Config.Count)
        );

    private static async Task<string?> FindRejectionAsync(
        IKafkaAdmin admin,
        List<TopicEffect> effects,
        CancellationToken cancellationToken
    )
    {
        try
        {
            foreach (var alter in effects.OfType<TopicEffect.AlterTopicConfig>())
                await admin.ValidateTopicConfigAsync(alter.Topic, alter.Changes, cancellationToken);
            foreach (var create in effects.OfType<TopicEffect.CreateTopic>())
            {
                await admin.ValidateTopicCreationAsync(
                    create.Topic,
                    InitialPartitionsOf(create),
                    create.ReplicationFactor ?? TopicRequests.ClusterDefault,
                    create.Config,
                    cancellationToken
                );
            }

            return null;
        }
        catch (ServerApiException rejection) when (rejection.IsRejection || rejection.Code == InvalidReplicationFactor)
        {
            return rejection.Message;
        }
    }

    /// <summary>Returns null unless a new retention is the only change, because any record may then be lost.</summary>
    private static DateTimeOffset? OldestKeptTime(TopicEffect.AlterTopicConfig alter, DateTimeOffset now) =>
        alter.Changes.Count == 1
        && long.TryParse(
            alter.Changes.GetValueOrDefault(Retention),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var retentionMs
        )
            ? DateTimeOffset.FromUnixTimeMilliseconds(Math.Max(0, now.ToUnixTimeMilliseconds() - retentionMs))
            : null;

    /// <param name="keptFrom">The timestamp from which records are kept; null if all are at risk.</param>
    private static async Task<RecordsAtRisk?> CountAsync(
        IKafkaAdmin admin,
        string topic,
        DateTimeOffset? keptFrom,
        CancellationToken cancellationToken
    )
    {
        if (!(await admin.DescribeTopicsAsync([topic], cancellationToken)).TryGetValue(topic, out var view))
            return null;
        PartitionId[] partitions =
        [
            .. Enumerable.Range(0, view.Partitions.Length).Select(number => new PartitionId(topic, number)),
        ];
        var firstKept = keptFrom is { } time ? await admin.FindOffsetsAsync(partitions, time, cancellationToken) : null;
        var records = new RecordsAtRisk(topic, 0, 0);
        foreach (var (partition, offsets) in await admin.ListOffsetsAsync(partitions, cancellationToken))
        {
            var (start, end) = ValueOf(offsets);
            var kept = firstKept?.GetValueOrDefault(partition) is { } found ? ValueOf(found)?.Offset : null;
            var atRisk = Math.Clamp(kept ?? end, start, end) - start;
            records = records with { AtRisk = records.AtRisk + atRisk, Total = records.Total + end - start };
        }

        return records;
    }

    private static T ValueOf<T>(Observed<T> observed) =>
        observed is Observed<T>.Known known
            ? known.Value
            : throw new ServerApiException(isRejection: false, ((Observed<T>.Unknown)observed).Reason);
}
