using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>
/// One cut through a cluster: how far each partition is copied, and the metadata at that time. It is the only progress
/// state of a backup. <see cref="BackupWriter.CommitAsync"/> sets the sequence number and the hashes. Immutable.
/// </summary>
internal sealed record Checkpoint
{
    public const string AclsPart = "acls";
    public const string QuotasPart = "quotas";

    /// <summary>Counts the checkpoints of a backup from 1, without holes.</summary>
    public long Sequence { get; init; }

    /// <summary>The hash of the stored object, in hexadecimal. It is not part of that object.</summary>
    [JsonIgnore]
    public string Hash { get; init; } = "";

    /// <summary>The <see cref="Hash"/> of the previous checkpoint. Null for the first.</summary>
    public string? PreviousHash { get; init; }

    /// <summary>When the offsets were read.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>The Git commit that was applied. Null if it is unknown.</summary>
    public string? Commit { get; init; }

    /// <summary>Whether every partition is copied up to the cut. Only then is this a recovery point.</summary>
    [JsonPropertyName("complete")]
    public required bool IsComplete { get; init; }

    public string? ClusterId { get; init; }

    /// <summary>The first checkpoint whose packs are known to keep the producer's compression, if any.</summary>
    public long? BatchesSince { get; init; }

    /// <summary>All topics that the backup covers, including those without new records.</summary>
    public IReadOnlyList<TopicState> Topics { get; init; } = [];

    public IReadOnlyList<GroupState> Groups { get; init; } = [];

    /// <summary>Why <see cref="Groups"/> has earlier offsets than Kafka had. Null if they are current.</summary>
    public HeldGroups? HeldGroups { get; init; }

    /// <summary>The selected groups whose offsets Kafka did not let the backup read. Null if there are none.</summary>
    public IReadOnlyList<string>? UnreadableGroups { get; init; }

    public IReadOnlyList<AclState> Acls { get; init; } = [];

    public IReadOnlyList<QuotaState> Quotas { get; init; } = [];

    /// <summary>
    /// Which of <see cref="AclsPart"/> and <see cref="QuotasPart"/> are empty because Kafka rejected the request.
    /// Null if both were read.
    /// </summary>
    public IReadOnlyList<string>? Unreadable { get; init; }

    /// <summary>The known gaps, including those that earlier checkpoints found and that still matter.</summary>
    public IReadOnlyList<BackupGap> Gaps { get; init; } = [];

    /// <summary>The latest values of <see cref="SyncRequest.CheckpointRequest"/> that have been fulfilled.</summary>
    public IReadOnlyList<string> CompletedRequests { get; init; } = [];

    /// <summary>The packs written for this checkpoint, in an order in which each history's offsets ascend.</summary>
    public IReadOnlyList<PackReference> Packs { get; init; } = [];

    public CheckpointSummary ToSummary() => new(Sequence, Time, Hash, Commit);

    /// <summary>Returns the position of each history that this checkpoint continues, including pending bases.</summary>
    public Dictionary<HistoryKey, long> GetNextOffsets()
    {
        var offsets = new Dictionary<HistoryKey, long>();
        foreach (var topic in Topics)
        {
            foreach (var partition in topic.Partitions)
            {
                offsets.Add(topic.HistoryOf(partition), partition.NextOffset);
                if (partition.PendingBase is { } pending)
                    offsets.Add(new HistoryKey(topic.Id, partition.Partition, pending.Generation), pending.NextOffset);
            }
        }

        return offsets;
    }
}
