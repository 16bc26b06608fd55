using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// LeaveGroup, version 4, which the coordinator of the group serves. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_LeaveGroup.
/// </summary>
internal static class LeaveGroupMessage
{
    /// <summary>Removes members. The response has the error of the group, not those of members that left.</summary>
    public static BrokerRequest<ErrorCode> Create(string group, ImmutableArray<GroupMember> members) =>
        new(
            $"remove the members of group {group}",
            new ApiRange(ApiKey.LeaveGroup, 4, 4),
            request => request.Text(group).ArrayOf(members, member => request.Text(member.Id).Text(member.InstanceId)),
            static (ref response) => (ErrorCode)response.ReadInt16()
        );
}
