using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>Rates the changes of backups and restores. Pure.</summary>
internal static class BackupRisks
{
    public static IEnumerable<Hazard> Between(KafkaBackupSpec previous, KafkaBackupSpec spec)
    {
        if (DurationText.TryParse(spec.Retention) < (DurationText.TryParse(previous.Retention) ?? TimeSpan.MaxValue))
            yield return Hazard.Loss(
                $"retention {previous.Retention ?? "unlimited"} → {spec.Retention}",
                Approval.OfSetting("retention", spec.Retention!)
            );
        if (spec.Suspend && !previous.Suspend)
            yield return new Hazard(RiskClass.Availability, "the suspension of the backup");
        if (AllowList.IsNarrowed(previous.Topics, spec.Topics) || AllowList.IsNarrowed(previous.Groups, spec.Groups))
            yield return new Hazard(RiskClass.Availability, "fewer backed-up topics or groups");
    }

    public static Hazard Of(ShortenRetention shortening) =>
        Hazard.Loss(
            $"retention {shortening.Retention}, which deletes checkpoints that an earlier KafkaBackup has kept",
            Approval.OfSetting("retention", shortening.Retention)
        );

    /// <summary>A restore never writes into a topic that has records, so it deletes none that Kafka has.</summary>
    public static IEnumerable<Hazard> OfNew(KafkaRestoreSpec spec)
    {
        yield return new Hazard(RiskClass.Availability, "the restore, during which clients cannot use its topics");
        if (spec.Acls)
            yield return new Hazard(RiskClass.AccessLoss, "the restored ACLs, which can deny access");
        if (spec.Quotas)
            yield return new Hazard(RiskClass.Availability, "the restored quotas");
        foreach (var hazard in Between(new KafkaRestoreSpec(), spec))
            yield return hazard;
    }

    public static IEnumerable<Hazard> Between(KafkaRestoreSpec previous, KafkaRestoreSpec spec)
    {
        if (spec.ActiveGroups == ActiveGroups.RemoveMembers && previous.ActiveGroups != ActiveGroups.RemoveMembers)
            yield return new Hazard(RiskClass.Availability, "the removal of group members");
        if (spec.AcceptRecordLoss == true && previous.AcceptRecordLoss != true)
            yield return new Hazard(RiskClass.DataLoss, "acceptRecordLoss, with which Kafka deletes restored records");
    }

    /// <summary>The deletion of a restore that has begun opens its incomplete topics to the clients.</summary>
    public static IEnumerable<Hazard> OfDeletion(KafkaRestore restore) =>
        restore is { NeedsPod: true, Status: { Point: not null, Phase: not RestorePhase.Completed } }
            ? [new Hazard(RiskClass.SkippedRecords, "the cancellation of an incomplete restore")]
            : [];
}
