namespace GitOpsKafka.Backup.Restore.Losses;

/// <summary>Describes records that a damaged backup cannot provide. Pure.</summary>
internal static class LossErrors
{
    public static string Describe(IReadOnlyList<MissingRange> missing) =>
        $"The backup is damaged or incomplete, and lacks {MissingRange.Summarize(missing, missing.Count)}.";

    public static BackupException Unreadable(IReadOnlyList<MissingRange> missing) =>
        new(
            BackupReasons.BackupCorrupt,
            $"{Describe(missing)} Run 'gitopskafka backup verify', and replace the objects that it names."
        );

    public static BackupException AlreadyWritten(MissingRange range) =>
        new(
            BackupReasons.BackupCorrupt,
            $"{Describe([range])} The restore had written records there before the damage, and can no longer verify "
                + "them. Replace the object, or delete the restored topic to omit them. Then run the restore again."
        );
}
