namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>Group offsets that become safe to restore when the copy reaches some high watermarks. Immutable.</summary>
/// <param name="Watermarks">The high watermarks that were read after the offsets, and are not reached yet.</param>
internal sealed record PendingGroups(
    DateTimeOffset ReadAt,
    IReadOnlyList<GroupState> Groups,
    IReadOnlyList<Watermark> Watermarks
);
