namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The rows of <see cref="ReasonsPage"/> for backups and restores.</summary>
internal static class BackupReasonRows
{
    public static readonly string[][] All =
    [
        ["AccessIncluded", "The last checkpoint of an external cluster has its ACLs and quotas.", "None."],
        [
            "AccessUnreadable",
            "Kafka does not let the backup read ACLs or quotas. The records and offsets are still backed up.",
            "To include them, allow Describe and DescribeConfigs on the cluster.",
        ],
        [
            "BackupCorrupt",
            "An object of the backup is missing or damaged.",
            "Run `gitopskafka backup verify` to list the objects. Recover them from the bucket's "
                + "versions, or use an earlier checkpoint.",
        ],
        ["BackupFormatUnsupported", "A newer release of GitOpsKafka wrote the backup.", "Upgrade GitOpsKafka."],
        ["BackupNotFound", "The storage location contains no backup.", "Correct the bucket, prefix or volume."],
        ["BackupRunning", "The backup has a complete checkpoint, and reports no fault.", "None."],
        ["CheckpointCurrent", "The last checkpoint is recent.", "None."],
        [
            "CheckpointOverdue",
            "The last complete checkpoint is older than two intervals plus 5 minutes.",
            "Fix the cause in the `Ready` condition. If there is none, add shards or raise the rate limit.",
        ],
        ["DrillFailed", "The last drill failed.", "Fix the cause that the message names."],
        [
            "DrillNotAllowed",
            "The external cluster is in Observe mode, or does not own the scratch topics.",
            "Change the cluster as the message says, or remove `spec.drill`.",
        ],
        ["DrillSucceeded", "The last drill restored and verified its topics.", "None."],
        [
            "SourceMismatch",
            "A sample or a drill found offsets at which the backup differs from Kafka. `status.defects` lists them.",
            "Keep the records in Kafka until the backup has copied the partition again.",
        ],
        [
            "BaseTooSlow",
            "A full copy of a compacted partition took longer than Kafka keeps tombstones, so it may lack some.",
            "Raise the topic's `delete.retention.ms`, or the throughput of the backup.",
        ],
        [
            "EncryptionKeyInvalid",
            "The encryption key is missing, malformed or not the key of this backup.",
            "Provide the key with which the backup was created.",
        ],
        [
            "FenceRemains",
            "A restore was deleted after its pod, so its ACLs still deny access to the topics.",
            "Create the restore again with the same name and spec. Let it finish, or delete it in the background.",
        ],
        [
            "FinalCheckpointFailed",
            "The deletion of a topic waits, because its backup has not taken a final checkpoint in time. As an event of a "
                + "KafkaBackup, it reports a deletion that proceeded without that checkpoint.",
            "Repair the backup, or add the topic to its `spec.topics.exclude`.",
        ],
        [
            "FinalCheckpointPending",
            "A change or the deletion of a KafkaBackup is blocked until a topic that it would stop copying has been deleted.",
            "None.",
        ],
        [
            "ForeignWrite",
            "Another client wrote to a topic while it was being restored.",
            "Stop that client, delete the topic, and restore it again. That client's records are then lost.",
        ],
        [
            "GapsDetected",
            "Kafka deleted records before the backup copied them. Records that Kafka deletes before the first "
                + "copy of their partition are not reported.",
            "Raise the retention of the topics, shorten the interval or add shards.",
        ],
        [
            "GroupActive",
            "A restore cannot commit the offsets of a consumer group that has members.",
            "Stop the consumers of the group that the message names.",
        ],
        [
            "TopicsUnreadable",
            "Kafka denies access to a topic that a KafkaTopic declares or `topics.include` names. The backup copies "
                + "the other topics, and nothing expires.",
            "Allow Read and DescribeConfigs on the topic, or exclude it.",
        ],
        [
            "GroupsUnreadable",
            "Kafka does not let the backup read the offsets or the configuration of some groups, so it skips those.",
            "Allow Describe and DescribeConfigs on the groups, or exclude them.",
        ],
        [
            "GroupOffsetsHeldBack",
            "The group offsets in the checkpoints have not advanced for 5 minutes, because a partition lacks records.",
            "Finish the open transaction on the partition that the message names, or make the partition readable.",
        ],
        [
            "ImagePullFailed",
            "A pod cannot pull its image.",
            "Correct `spec.image`, or create the image pull Secret in the namespace of the resource.",
        ],
        [
            "ImageUnknown",
            "The StatefulSet of the worker, whose image the pods run, was not found. Downloads need that image too.",
            "Set `Worker:Image`, or the `spec.image` of a backup or a restore.",
        ],
        ["JobRunning", "The pods are restoring, or are copying the records for the first checkpoint.", "None."],
        [
            "KafkaBackupNotFound",
            "The KafkaBackup of a restore does not exist yet.",
            "Commit it, or use `spec.storage`.",
        ],
        [
            "KafkaRequestFailed",
            "Kafka is unreachable from a backup or a restore, or rejected its request.",
            "Fix the cause that the message names.",
        ],
        [
            "LogTruncated",
            "A partition lost records that the backup already has, so the backup copies it again.",
            "To recover those records, restore an earlier checkpoint under another name.",
        ],
        ["NoGaps", "The backup has no gaps.", "None."],
        [
            "PartitionUnavailable",
            "The backup cannot read a partition, so checkpoints lack its newest records.",
            "Bring a replica of the partition online, or fix the cause that the message names.",
        ],
        ["PodFailing", "A pod cannot start, or keeps failing.", "Follow the message, or read the log of the pod."],
        [
            "PodUnschedulable",
            "No Kubernetes node can run a pod, or its volume claim does not exist.",
            "Fix the cause that the message names.",
        ],
        [
            "RecordsWouldBeLost",
            "The restore waits, because the retention or the cleanup policy of a target would delete restored records.",
            "Change the configuration that the message names, or set `spec.acceptRecordLoss`.",
        ],
        [
            "RestoreAlreadyCompleted",
            "The restore wrote nothing, because one with the same name and spec had completed earlier.",
            "To restore the data again, use another name.",
        ],
        [
            "RestoreCanceled",
            "The KafkaRestore was deleted before it had ended.",
            "Delete the partly restored topics before you restore them again.",
        ],
        ["RestoreCompleted", "The restore has completed.", "None."],
        [
            "RestoredTopicsMissing",
            "A restore with the same name and spec completed earlier, but its topics were deleted or recreated since.",
            "To restore the data again, use another name. Otherwise remove the KafkaRestore.",
        ],
        [
            "RestoreIncomplete",
            "The restore has completed without the records in `status.missing`, because the backup lacks them. "
                + "A range without an end means that a newer checkpoint is lost.",
            "Delete the resource to accept the loss, or repair the backup and restore those topics again.",
        ],
        [
            "RestoreInvalid",
            "The point, the topics or the renames of a restore do not fit the backup.",
            "Run `gitopskafka backup list`, and create a restore that fits.",
        ],
        [
            "RestoreMismatch",
            "The records that were read back differ from the backup.",
            "Delete the topic, and restore it again.",
        ],
        [
            "SchemaConflict",
            "A schema ID of the backup is missing in the target's registry, or has another schema there.",
            "Restore into a cluster with an empty registry, or restore without schemas.",
        ],
        [
            "SecretNotFound",
            "A Secret that the pods mount does not exist or lacks a key.",
            "Create the Secret or the key.",
        ],
        [
            "ShardUnavailable",
            "A pod of the backup failed, so the first pod copies its partitions.",
            "Check the status and the log of that pod.",
        ],
        [
            "StorageAccessDenied",
            "The store rejected the credentials, or they lack a permission.",
            "Correct the Secret or the bucket policy.",
        ],
        ["StorageFull", "The store has no space left.", "Add space, or shorten the retention."],
        ["StorageInvalid", "The storage has neither or both of `s3` and `volume`.", "Set exactly one of them."],
        [
            "StorageNotOwned",
            "The storage location belongs to another backup, or another writer uses it.",
            "Choose an empty prefix or folder. The backup of a cluster that has returned on its volumes continues at the time in the message.",
        ],
        [
            "StorageUnavailable",
            "The store is unreachable or failing, or the bucket does not exist.",
            "Check the endpoint, the bucket and the network. The pod retries.",
        ],
        [
            "StorageUnsupported",
            "The store does not support create-only writes, which prevent a second writer.",
            "Use a store that supports `If-None-Match`, or a volume.",
        ],
        [
            "TargetNotEmpty",
            "A topic that the restore would write already has records or unsuitable partitions.",
            "Restore under another name, or delete the topic, which loses its records.",
        ],
        [
            "TopicsHidden",
            "The principal of an external cluster may not describe all selected topics, so the backup may omit some.",
            "Grant the permissions, or narrow `spec.topics.include`. The backup checks again every 10 minutes.",
        ],
        [
            "TransactionOpen",
            "An open transaction keeps the backup of a partition from advancing.",
            "Finish the transaction, or abort it with `kafka-transactions.sh`.",
        ],
        ["UnexpectedFailure", "A backup pod or a restore pod failed because of a bug.", "Report the error in its log."],
        [
            "UpdateRejected",
            "Kubernetes rejected the last change of a KafkaBackup or KafkaRestore, so the previous spec is still active.",
            "Correct the field that the message names, or revert the commit.",
        ],
        [
            "WaitingForCheckpoint",
            "The deletion of a topic waits for a final checkpoint of its backup. An open transaction or an "
                + "unrepaired defect in that topic delays it.",
            "None.",
        ],
        [
            "WaitingForRestore",
            "The resource [waits for a KafkaRestore](../guides/restore.md#what-waits-for-a-restore).",
            "None, unless the message says to replace, rename or delete the restore.",
        ],
    ];
}
