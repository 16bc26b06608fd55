using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>Offsets that Kafka deleted before the backup copied them. Immutable.</summary>
public sealed record BackupGap(
    [property: Required, Description("Name of the topic.")] string Topic,
    [property: Required, Description("Number of the partition.")] int Partition,
    [property: Required, Description("The first missing offset.")] long FromOffset,
    [property: Required, Description("The offset after the last missing one.")] long ToOffset,
    [property: Required, Description("Time when the gap was detected.")] DateTimeOffset DetectedAt
);
