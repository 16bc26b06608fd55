using GitOpsKafka.Core.Balancing;
using static GitOpsKafka.Backup.Restore.Expiration.CleanupSettings;

namespace GitOpsKafka.Backup.Restore.Expiration;

/// <summary>One way in which Kafka deletes restored records of a topic. Immutable. See decision 0045.</summary>
/// <param name="Description">The counts and the cause, as complete sentences.</param>
/// <param name="NeedsAcceptance">False if the source was about to delete the same records, or none is due.</param>
internal sealed record RecordLoss(string Topic, string Description, bool NeedsAcceptance)
{
    private const int MaxDescribed = 5;

    /// <summary>A checkpoint is recent for an hour, or for a tenth of the retention if that is longer.</summary>
    private const long RecentMs = 3_600_000;

    /// <summary>Twice the default interval in which a broker deletes expired segments.</summary>
    private const long DeletionDelayMs = 600_000;

    private static readonly string[] LimitKeys = [AgeKey, SizeKey];

    /// <summary>Compares what the target keeps of a counted topic with what the source kept.</summary>
    public static IEnumerable<RecordLoss> Find(PlannedTopic topic, DateTimeOffset now)
    {
        var source = OfSource(topic.State);
        var target = topic.Cleanup ?? AssumedFor(topic.State);
        if (topic.Expiry.ByAge > 0)
            yield return ByAge(topic, source, target, now);
        if (topic.Expiry.BySize > 0)
            yield return BySize(topic, source, target);
        if (topic.Expiry.DependsOnCompression && MayWeakenCompression(source, target))
            yield return ByRecompression(topic, target);
        if (topic.Records == 0)
            yield break;

        var policy =
            $"the {topic.Records} records of topic {topic.TargetName}, because it has "
            + $"{target.Describe(PolicyKey)}. The source had {PolicyKey}={source[PolicyKey]}.";
        if (target.Compacts && !source.Compacts)
            yield return new(topic.TargetName, $"Compaction keeps only one record for each key among {policy}", true);

        if (
            source.Compacts
            && target.Compacts
            && ParseLimit(target[CompactionLagKey]) < ParseLimit(source[CompactionLagKey])
        )
            yield return ByEarlierCompaction(topic, source, target);

        // A compacted topic holds state, which is lost even if it expires only next week.
        var hasLimit = target.Limit(AgeKey) != Unlimited || target.Limit(SizeKey) != Unlimited;
        if (hasLimit && !source.Deletes && topic.Expiry.Records == 0)
            yield return new(topic.TargetName, $"Retention eventually deletes {policy}", true);
        if (!source.Deletes || topic.Expiry.Records > 0)
            yield break;
        foreach (var key in LimitKeys.Where(key => target.Limit(key) < source.Limit(key)))
        {
            var description =
                $"The records of topic {topic.TargetName} expire earlier than in the source, because it has "
                + $"{target.Describe(key)}. The source had {key}={source[key]}.";
            yield return new(topic.TargetName, description, NeedsAcceptance: false);
        }
    }

    /// <summary>Returns the error that stops a restore, or null if no loss needs acceptance.</summary>
    public static BackupException? ToRejection(IEnumerable<RecordLoss> losses)
    {
        var all = losses.Where(loss => loss.NeedsAcceptance).ToList();
        if (all.Count == 0)
            return null;
        var sentences = all.Take(MaxDescribed).Select(loss => loss.Description).ToList();
        var others = all.Skip(MaxDescribed).Select(loss => loss.Topic).Distinct(StringComparer.Ordinal).ToList();
        if (others.Count > 0)
            sentences.Add($"These topics also lose records: {RestoreErrors.List(others)}.");
        return new BackupException(
            BackupReasons.RecordsWouldBeLost,
            $"Nothing was written, because the target would delete restored records. {string.Join(' ', sentences)} "
                + "To keep the records, change that configuration in the KafkaTopic, or create the empty topic with "
                + "a suitable configuration first. To accept the loss, pass --accept-record-loss or set "
                + "spec.acceptRecordLoss."
        );
    }

    private static RecordLoss ByAge(
        PlannedTopic topic,
        CleanupSettings source,
        CleanupSettings target,
        DateTimeOffset now
    )
    {
        var objection = CompareLimits(source, target, AgeKey) ?? CompareSegments(topic, source, target);
        var age = now - topic.Checkpoint.Time;
        if (age.TotalMilliseconds > Math.Max(RecentMs, source.Limit(AgeKey).GetValueOrDefault() / 10))
            objection ??=
                $"Checkpoint {topic.Checkpoint.Sequence} is from {topic.Checkpoint.Time:u}, "
                + "and records keep their timestamps.";
        if (HasOutlivedRetention(topic, source))
        {
            objection ??=
                "The source kept a partition although all its records were older, probably because of the newer "
                + "timestamps of transaction markers, which are not restored.";
        }

        var count = $"{(topic.Expiry.IsUpperBound ? "up to" : "about")} {topic.Expiry.ByAge}";
        return ByRetention(topic, count, $"they are older than {target.Describe(AgeKey)}", objection);
    }

    private static bool HasOutlivedRetention(PlannedTopic topic, CleanupSettings source) =>
        topic.Checkpoint.Time.ToUnixTimeMilliseconds() - topic.Expiry.OldestEmptiedAt - DeletionDelayMs
        > source.Limit(AgeKey);

    private static RecordLoss ByEarlierCompaction(PlannedTopic topic, CleanupSettings source, CleanupSettings target) =>
        new(
            topic.TargetName,
            $"Compaction removes earlier values of the keys in topic {topic.TargetName} sooner than in the "
                + $"source, because it has {target.Describe(CompactionLagKey)}. The source had "
                + $"{CompactionLagKey}={source[CompactionLagKey]}.",
            NeedsAcceptance: true
        );

    /// <summary>A broker rebuilds each batch that has another codec. Zstandard is the strongest.</summary>
    private static bool MayWeakenCompression(CleanupSettings source, CleanupSettings target) =>
        target[CompressionKey] is not (null or "producer" or "zstd")
        && target[CompressionKey] != source[CompressionKey];

    private static RecordLoss ByRecompression(PlannedTopic topic, CleanupSettings target) =>
        new(
            topic.TargetName,
            $"Topic {topic.TargetName} may outgrow {target.Describe(SizeKey)}, because "
                + $"{target.Describe(CompressionKey)} replaces the compression of its producers. To prevent that, "
                + "choose zstd with --compression or spec.compression.",
            NeedsAcceptance: true
        );

    private static RecordLoss BySize(PlannedTopic topic, CleanupSettings source, CleanupSettings target)
    {
        var objection = CompareLimits(source, target, SizeKey) ?? CompareSegments(topic, source, target);
        if (topic.Expiry.MayHaveGrown)
        {
            const string Growth =
                "Records that were backed up in format 1 have lost the producer's compression. With "
                + "--compression or spec.compression, the brokers compress them.";
            objection = objection is null ? Growth : $"{objection} {Growth}";
        }

        var size = ByteSize.Format(topic.Expiry.LargestPartitionBytes);
        var cause = $"a partition of {size} exceeds {target.Describe(SizeKey)}";
        return ByRetention(topic, $"about {topic.Expiry.BySize}", cause, objection);
    }

    /// <returns>Null if the target is known to keep at least as much as the source, and a sentence otherwise.</returns>
    private static string? CompareLimits(CleanupSettings source, CleanupSettings target, string key)
    {
        if (!source.Deletes)
            return $"The source had {PolicyKey}={source[PolicyKey]}, but the target has {target.Describe(PolicyKey)}.";
        if (source.Limit(key) is not { } limit)
            return $"The checkpoint does not record the {key} of the source.";
        return target.Limit(key) < limit ? $"The source had {key}={source[key]}." : null;
    }

    /// <summary>Kafka deletes whole segments, so larger ones keep more records beyond the same limit.</summary>
    /// <returns>Null unless the target is known to roll smaller segments than the source.</returns>
    private static string? CompareSegments(PlannedTopic topic, CleanupSettings source, CleanupSettings target)
    {
        var fillsSegment = topic.Expiry.LargestPartitionBytes > ParseLimit(target[SegmentSizeKey]);
        string[] keys = fillsSegment ? [SegmentAgeKey, SegmentSizeKey] : [SegmentAgeKey];
        var smaller = Array.Find(keys, key => ParseLimit(target[key]) < ParseLimit(source[key]));
        return smaller is null
            ? null
            : $"The source had {smaller}={source[smaller]}, and kept more than {target.Describe(smaller)} allows.";
    }

    private static RecordLoss ByRetention(PlannedTopic topic, string count, string cause, string? objection) =>
        new(
            topic.TargetName,
            $"Retention deletes {count} of the {topic.Records} records of topic {topic.TargetName} after the restore, "
                + $"because {cause}. {objection ?? "They also exceed the retention of the source."}",
            NeedsAcceptance: objection is not null
        );
}
