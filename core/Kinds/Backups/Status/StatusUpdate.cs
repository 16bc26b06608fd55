namespace GitOpsKafka.Core.Kinds.Backups.Status;

/// <summary>
/// The next status of a backup or a restore, and the events that must be published before it. Immutable.
/// </summary>
/// <param name="Events">
/// What has happened since the previous status. The status is the record of what was published, so a crash between the
/// two repeats an event with the same id and loses none.
/// </param>
public sealed record StatusUpdate(BackupPodsStatus Status, ImmutableArray<PlatformEvent> Events)
{
    /// <summary>
    /// Returns whether the live status differs only in counters that change with every report. Each write makes the
    /// reconciler plan, so such an update can wait.
    /// </summary>
    public bool IsOnlyProgressSince(BackupPodsStatus? live) =>
        live is not null && JsonElement.DeepEquals(WithoutCounters(live), WithoutCounters(Status));

    private static JsonElement WithoutCounters(BackupPodsStatus status)
    {
        // The condition and the record of a blocked change have another writer.
        var conditions = status.Conditions.Where(condition => condition.Type != ReportedBlock.ConditionType).ToList();
        object stable = (status with { Conditions = conditions, Removal = null }) switch
        {
            KafkaBackupStatus backup => backup with { LagRecords = null },
            KafkaRestoreStatus restore => restore with { RestoredRecords = null, Progress = null },
            var other => other,
        };
        return JsonSerializer.SerializeToElement(stable, ResourceJson.Options);
    }
}
