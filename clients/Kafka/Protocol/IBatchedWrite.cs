namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>A change of one topic, user or quota that can share a request with changes of the same type.</summary>
internal interface IBatchedWrite
{
    /// <summary>Identifies the target. Kafka rejects a request that contains a target twice.</summary>
    string Name { get; }

    /// <summary>Describes the change in error messages, such as <c>create topic orders</c>.</summary>
    string Operation { get; }

    /// <summary>The share of a request that the change takes. See <see cref="WriteBatch.Weight"/>.</summary>
    int Weight { get; }
}
