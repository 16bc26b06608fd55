using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The output of <c>backup create</c>. Immutable.</summary>
internal sealed record BackupCreateDocument
{
    public required string Location { get; init; }

    /// <summary>Whether the backup has everything that the command selected.</summary>
    public bool Complete { get; init; }

    /// <summary>The last recovery point that the command stored. Null if it stored none.</summary>
    public CheckpointSummary? Checkpoint { get; init; }

    public int Topics { get; init; }

    public int Groups { get; init; }

    /// <summary>The number of records that the command added.</summary>
    public long Records { get; init; }

    /// <summary>The size of the packs that the command added.</summary>
    public long Bytes { get; init; }

    /// <summary>The offsets that Kafka has deleted since the previous run, before they were copied.</summary>
    public IReadOnlyList<BackupGap> Gaps { get; init; } = [];

    public IReadOnlyList<string> Warnings { get; init; } = [];
}
