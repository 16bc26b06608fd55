namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The reasons of a <see cref="JobFault"/>. They are described in <c>docs/reference/reasons.md</c>.</summary>
public static class BackupReasons
{
    public const string BackupCorrupt = nameof(BackupCorrupt);
    public const string BackupFormatUnsupported = nameof(BackupFormatUnsupported);
    public const string BackupNotFound = nameof(BackupNotFound);
    public const string BaseTooSlow = nameof(BaseTooSlow);
    public const string EncryptionKeyInvalid = nameof(EncryptionKeyInvalid);
    public const string ForeignWrite = nameof(ForeignWrite);
    public const string GroupActive = nameof(GroupActive);
    public const string GroupOffsetsHeldBack = nameof(GroupOffsetsHeldBack);
    public const string GroupsUnreadable = nameof(GroupsUnreadable);
    public const string KafkaRequestFailed = nameof(KafkaRequestFailed);
    public const string LogTruncated = nameof(LogTruncated);
    public const string NotOwned = nameof(NotOwned);
    public const string ObserveOnly = nameof(ObserveOnly);
    public const string PartitionUnavailable = nameof(PartitionUnavailable);
    public const string Paused = nameof(Paused);
    public const string RecordsWouldBeLost = nameof(RecordsWouldBeLost);
    public const string RestoreCanceled = nameof(RestoreCanceled);
    public const string RestoredTopicsMissing = nameof(RestoredTopicsMissing);
    public const string RestoreInvalid = nameof(RestoreInvalid);
    public const string RestoreMismatch = nameof(RestoreMismatch);
    public const string SchemaConflict = nameof(SchemaConflict);
    public const string ShardUnavailable = nameof(ShardUnavailable);
    public const string SourceMismatch = nameof(SourceMismatch);
    public const string StorageAccessDenied = nameof(StorageAccessDenied);
    public const string StorageFull = nameof(StorageFull);
    public const string StorageNotOwned = nameof(StorageNotOwned);
    public const string StorageUnavailable = nameof(StorageUnavailable);
    public const string StorageUnsupported = nameof(StorageUnsupported);
    public const string TargetNotEmpty = nameof(TargetNotEmpty);
    public const string TopicsHidden = nameof(TopicsHidden);
    public const string TopicsUnreadable = nameof(TopicsUnreadable);
    public const string TransactionOpen = nameof(TransactionOpen);
    public const string UnexpectedFailure = nameof(UnexpectedFailure);
}
