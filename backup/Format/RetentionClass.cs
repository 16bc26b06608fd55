namespace GitOpsKafka.Backup.Format;

/// <summary>
/// How the records of a topic expire. A pack is deleted only when all its blocks have expired, so each class has its
/// own packs.
/// </summary>
internal enum RetentionClass
{
    /// <summary>Kafka deletes the records by age or size.</summary>
    Expiring,

    /// <summary>The topic is compacted, so a newer base replaces its blocks.</summary>
    Compacted,

    /// <summary>Kafka keeps the records forever.</summary>
    Permanent,
}
