using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>Offsets in which the newest recovery point is known to be wrong. Immutable.</summary>
public sealed record BackupDefect(
    [property: Required, Description("Name of the topic.")] string Topic,
    [property: Required, Description("Number of the partition.")] int Partition,
    [property: Required, Description("The first affected offset.")] long FromOffset,
    [property: Required, Description("The offset after the last affected one.")] long ToOffset,
    [property: Required, Description("What is wrong with the records: Missing, Differing, Surplus or Damaged.")]
        string Problem,
    [property: Required, Description("Time when the defect was detected.")] DateTimeOffset DetectedAt
)
{
    /// <summary>Returns the reason under which a problem is reported.</summary>
    public static string ReasonOf(string problem) =>
        problem == "Damaged" ? BackupReasons.BackupCorrupt : BackupReasons.SourceMismatch;
}
