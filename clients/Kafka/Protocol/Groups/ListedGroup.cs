namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>One group in a ListGroups response. Immutable.</summary>
/// <param name="ClientType">
/// The protocol type of the members, such as <c>consumer</c> or <c>connect</c>. It is empty for consumers that assign
/// their partitions themselves.
/// </param>
internal sealed record ListedGroup(string Id, string ClientType, string State, RebalanceProtocol Protocol)
{
    public bool IsShareGroup => ClientType == "share";
}
