namespace GitOpsKafka.Core.Operations;

/// <summary>Identifies a request in Kafka's terms, so that it survives renames. Immutable.</summary>
/// <param name="Type">A fixed name in lowercase words with hyphens, such as <c>group-reset</c>.</param>
/// <param name="Server">The cluster ID, or the identity of another server.</param>
/// <param name="Target">The name of the affected object in that server.</param>
/// <param name="Request">Distinguishes the operations on one target.</param>
public sealed record OperationKey(string Type, string Server, string Target, string Request)
{
    /// <summary>Returns the key of a record, which is in the namespace of the server's resource.</summary>
    /// <param name="sequence">The position among the records of the request, starting at 1.</param>
    public ObjectKey Under(ResourceKey parent, int sequence = 1)
    {
        var first = $"{Type}-{Planner.Hash([Server, Target, Request])[..20]}";
        return new(ResourceType.KafkaOperations, parent.Namespace, sequence == 1 ? first : $"{first}.{sequence}");
    }

    /// <summary>Returns the position of a record among those of its request.</summary>
    public static int SequenceOf(ObjectKey record) =>
        record.Name.Split('.') is [_, var suffix] && int.TryParse(suffix, CultureInfo.InvariantCulture, out var number)
            ? number
            : 1;

    /// <summary>Returns the key of the first record of the same request.</summary>
    public static ObjectKey FirstOf(ObjectKey record) => new(record.Type, record.Namespace, record.Name.Split('.')[0]);
}
