using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// LeaveGroup, version 4, which the coordinator of the group serves. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_LeaveGroup.
/// </summary>
internal static class LeaveGroupMessage
{
    private static readonly ApiRange Versions = new(ApiKey.LeaveGroup, 4, 4);

    /// <summary>Removes members. The response has the error of the group, not those of members that left.</summary>
    public static BrokerRequest<ErrorCode> Create(string group, ImmutableArray<GroupMember> members) =>
        new(
            $"remove the members of group {group}",
            Versions,
            version => Write(version, group, members),
            static (_, bytes) => Read(bytes)
        );

    private static byte[] Write(short version, string group, ImmutableArray<GroupMember> members)
    {
        var request = new RequestWriter(Versions.Key, version).Text(group).ArrayLength(members.Length);
        foreach (var member in members)
            request.Text(member.Id).Text(member.InstanceId).NoTags();
        return request.NoTags().ToArray();
    }

    private static ErrorCode Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        return (ErrorCode)response.ReadInt16();
    }
}
