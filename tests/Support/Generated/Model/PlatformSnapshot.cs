namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>
/// Everything that the servers contain at one moment. It is read from the servers and not through the product.
/// Immutable.
/// </summary>
/// <param name="Objects">
/// The objects by name, without masks. SERVER is the host of an external server, or NAMESPACE.NAME of the resource that
/// runs the server. The names and values are:
/// <list type="bullet">
/// <item><c>kubernetes/KIND/NAMESPACE/NAME</c>: the whole object. Events are left out.</item>
/// <item>
/// <c>kafka/SERVER/topic/NAME</c>: <c>id</c>, <c>partitions</c>, <c>replicationFactor</c>, <c>config</c>,
/// <c>replicas</c> and <c>isr</c> for each partition, and the number of <c>records</c>. The target of a mirror
/// also has <c>isMirrored</c>.
/// </item>
/// <item><c>kafka/SERVER/broker/ID</c> and <c>kafka/SERVER/broker/default</c>: the dynamic <c>config</c>.</item>
/// <item><c>kafka/SERVER/cluster</c>: <c>id</c>, the live <c>brokers</c>, <c>voters</c> and <c>features</c>.</item>
/// <item><c>kafka/SERVER/principal/NAME</c>: sorted <c>acls</c>, <c>quotas</c> and SCRAM <c>mechanisms</c>.</item>
/// <item><c>kafka/SERVER/quota/ENTITY</c>: the <c>quotas</c> of a default user, a client ID or an address.</item>
/// <item><c>kafka/SERVER/group/NAME</c>: <c>offsets</c> by <c>TOPIC-PARTITION</c>, and <c>config</c>.</item>
/// <item><c>connect/SERVER/connector/NAME</c>: <c>config</c>, <c>state</c> and <c>offsets</c>.</item>
/// <item><c>registry/SERVER/subject/NAME</c>: <c>versions</c> and <c>compatibility</c>.</item>
/// <item><c>registry/SERVER/config</c>: the global <c>compatibility</c>.</item>
/// </list>
/// </param>
internal sealed record PlatformSnapshot(ImmutableSortedDictionary<string, JsonElement> Objects);
