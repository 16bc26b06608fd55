namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>An ACL with the codes of Kafka's protocol, which can also hold newer types. Immutable.</summary>
internal sealed record AclState(
    sbyte ResourceType,
    string ResourceName,
    sbyte PatternType,
    string Principal,
    string Host,
    sbyte Operation,
    sbyte Permission
);
