using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>
/// Selects a complete checkpoint. At most one property is set. With none, the last checkpoint is restored,
/// and a deleted topic only if the selection has its exact name. Immutable.
/// </summary>
public sealed record RestorePoint
{
    [Description("Selects the last checkpoint at or before this time, such as 2027-03-01T12:00:00Z.")]
    public DateTimeOffset? Time { get; init; }

    [Range(0, int.MaxValue), Description("Sequence number of the checkpoint, as gitopskafka backup list shows it.")]
    public long? Checkpoint { get; init; }

    [MaxLength(64)]
    [RegularExpression("^[0-9a-f]{7,64}$", ErrorMessage = "must be a commit hash of at least 7 lower-case hex digits")]
    [Description(
        "Selects the last checkpoint that was taken while this Git commit was active. A prefix is enough. To "
            + "undo a deletion, omit the point instead, because the previous commit can lack the last records."
    )]
    public string? Commit { get; init; }
}
