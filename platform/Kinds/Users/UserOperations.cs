using GitOpsKafka.Platform.Operations;

namespace GitOpsKafka.Platform.Kinds.Users;

/// <summary>The records that outlive a KafkaUser.</summary>
public static class UserOperations
{
    /// <summary>Removes a deleted user from Kafka when its cluster returns.</summary>
    public static OperationType Removal { get; } = new("user-removal") { IsCancelable = true, OutlivesResource = true };

    /// <summary>Stores a <see cref="UserHistory"/>. Its record is finished from the start.</summary>
    public static OperationType History { get; } = new("user-history") { KeepsState = true };
}
