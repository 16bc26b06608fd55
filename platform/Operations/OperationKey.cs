using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>Identifies an operation in Kafka's terms, so that it survives renames. Immutable.</summary>
/// <param name="Type">A fixed name in lowercase words with hyphens, such as <c>group-reset</c>.</param>
/// <param name="Server">The cluster ID, or the identity of another server.</param>
/// <param name="Target">The name of the affected object in that server.</param>
/// <param name="Request">Distinguishes the operations on one target.</param>
public sealed record OperationKey(string Type, string Server, string Target, string Request)
{
    /// <summary>Returns the key of the record, which is in the namespace of the server's resource.</summary>
    public ObjectKey Under(ResourceKey parent) =>
        new(ResourceType.KafkaOperations, parent.Namespace, $"{Type}-{Planner.Hash([Server, Target, Request])[..20]}");
}
