namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>How Kafka stores the position of a group.</summary>
internal enum GroupKind
{
    /// <summary>A classic, consumer or streams group, which has committed offsets.</summary>
    Consumer,

    /// <summary>A share group. Its start offset is the first record that it has not finished (KIP-932).</summary>
    Share,
}
