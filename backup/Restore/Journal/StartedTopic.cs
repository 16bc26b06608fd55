using System.Text.Json.Serialization;
using GitOpsKafka.Backup.Restore.Losses;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>A target topic that was empty when the restore began to write it. Immutable.</summary>
/// <param name="TopicId">A topic that is recreated has another id, and is restored from the beginning.</param>
/// <param name="Producer">Every process of the restore writes as this producer.</param>
/// <param name="BaseOffsets">The offset of the first restored record in each partition.</param>
internal sealed record StartedTopic(Guid TopicId, ProducerIdentity Producer, IReadOnlyList<long> BaseOffsets)
{
    /// <summary>Whether the records were read back. Retention and compaction may change them afterward.</summary>
    [JsonPropertyName("verified")]
    public bool IsVerified { get; init; }

    /// <summary>The ranges that are omitted. They stay omitted, because later records have taken their place.</summary>
    public IReadOnlyList<PlannedLoss> Losses { get; init; } = [];

    /// <summary>The number of records to restore in each partition. Null in the journal of an older release.</summary>
    public IReadOnlyList<long>? Records { get; init; }

    /// <summary>The groups whose offsets in this topic are committed. Another commit would rewind them.</summary>
    public IReadOnlyList<string> Groups { get; init; } = [];

    /// <summary>Returns a topic with the recorded losses and counts. It does not map the group offsets again.</summary>
    public PlannedTopic ApplyTo(PlannedTopic topic) =>
        topic with
        {
            Losses = Losses,
            RecordsByPartition = Records ?? topic.RecordsByPartition,
        };
}
