namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class BackupExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of KafkaBackup.</summary>
        public static ResourceType Backups => BackupKind.Instance.Type;

        /// <summary>The resource type of KafkaRestore.</summary>
        public static ResourceType Restores => RestoreKind.Instance.Type;
    }
}
