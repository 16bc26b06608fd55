namespace GitOpsKafka.Core.Status;

/// <summary>What must happen before a reason disappears.</summary>
public enum ReasonClass
{
    /// <summary>A worker or a pod must finish its work.</summary>
    Progress,

    /// <summary>Another change must finish first.</summary>
    Ordering,

    /// <summary>An outage, a pause or a delay must end, which may or may not need a user.</summary>
    Interruption,

    /// <summary>A user must act, unless another change of the same commit removes the cause.</summary>
    UserAction,
}

/// <summary>Classifies reasons for <c>reconcile</c>, <c>status</c> and commit statuses. Pure.</summary>
public static class ReasonClasses
{
    /// <summary>
    /// Classifies the reason of a block or of a resource that is not ready. An unlisted reason needs a user, so that a
    /// new failure is never mistaken for progress.
    /// </summary>
    public static ReasonClass Of(string reason) =>
        reason switch
        {
            "Progressing"
            or "ConnectorNotTaken"
            or "Converting"
            or "JobRunning"
            or "Migrating"
            or "MutationQuotaExceeded"
            or "NodesNotReady"
            or "NodesOutdated"
            or "NotMadeYet"
            or "ObjectsOutdated"
            or "PartitionsMoving"
            or "Reading"
            or "RegistryBehind"
            or "StorageBudgetBusy"
            or "TasksNotReady"
            or "VolumesGrowing"
            or "WaitingForKafka" => ReasonClass.Progress,

            "BeingDeleted"
            or "ConnectRollingOut"
            or "Deleting"
            or "FinalCheckpointPending"
            or "WaitingForCheckpoint"
            or "WaitingForRestore" => ReasonClass.Ordering,
            _ when OrderingBlocks.Contain(new BlockReason(reason, "")) => ReasonClass.Ordering,

            "AuthorityNotFound"
            or "BrokersNotReady"
            or "ConfigurationPending"
            or "ConnectionNotReady"
            or "CredentialNotPropagated"
            or "DeletionUnconfirmed"
            or "KafkaRequestFailed"
            or "OffsetChangeFailed"
            or "PluginNotFound"
            or "QuotasNotSet"
            or "ReconciliationFailed"
            or "ReplicasBehind"
            or "ShardUnavailable"
            or "SourceUnread"
            or "SpoolFull"
            or "StillWanted"
            or "StorageUnavailable"
            or "UpdateUnconfirmed"
            or "UpgradeWaits"
            or "WaitingForCluster"
            or "WaitingForOwner"
            or "WaitingForSecret" => ReasonClass.Interruption,
            _ when reason.EndsWith("Unreachable", StringComparison.Ordinal) => ReasonClass.Interruption,
            _ when DeletionDelays.IsCauseOf(reason) => ReasonClass.Interruption,

            _ => ReasonClass.UserAction,
        };

    /// <summary>
    /// Returns whether a user must act on a reason of Ready, or of a condition that is often false, such as CaughtUp.
    /// </summary>
    public static bool NeedsUserDespiteReady(string reason, KubeObject live) =>
        reason switch
        {
            "GroupAccessDenied"
            or "GroupAheadInTarget"
            or "GroupTypeUnsupported"
            or "MirrorStalled"
            or "NoTopicsSelected"
            or "OffsetRequestFailed"
            or "RecordsSkipped"
            or "SourceTopicRecreated" => true,
            // Without gaps, the check is still pending.
            "RecordsUnverified" => live.At("status", "gaps").Items().Any(),
            _ => false,
        };
}
