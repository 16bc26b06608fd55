namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>
/// An ACL with the numeric codes of the Kafka protocol, so that every principal type and every code of a newer Kafka
/// version is preserved. Immutable.
/// </summary>
internal sealed record LiveAcl(
    byte ResourceType,
    string ResourceName,
    byte PatternType,
    string Principal,
    string Host,
    byte Operation,
    byte Permission
);
