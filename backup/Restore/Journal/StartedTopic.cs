using System.Text.Json.Serialization;
using GitOpsKafka.Adapters.Kafka.Records;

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

    /// <summary>The groups whose offsets in this topic are committed. Another commit would rewind them.</summary>
    public IReadOnlyList<string> Groups { get; init; } = [];
}
