using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Quorums;

/// <summary>
/// DescribeQuorum, versions 1 (Kafka 3.3) and 2 (Kafka 3.9), which returns the voters of the metadata quorum and their
/// replication progress. Any broker forwards it to the quorum leader. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_DescribeQuorum, KIP-836 and KIP-853.
/// </summary>
internal static class QuorumMessage
{
    private const string Operation = "describe the quorum";

    /// <summary>The request. A failure can mean that the quorum has no leader.</summary>
    public static BrokerRequest<QuorumView> Request { get; } =
        new(Operation, new ApiRange(ApiKey.DescribeQuorum, 1, 2), Write, ReadResponse);

    private static void Write(RequestWriter request) =>
        request.ArrayLength(1).Text("__cluster_metadata").ArrayLength(1).Int32(0).NoTags().NoTags();

    private static QuorumView ReadResponse(ref ResponseReader response)
    {
        ReadErrorAndThrow(ref response);
        response.MoveToSingleResult();
        response.ReadString();
        response.MoveToSingleResult();
        response.ReadInt32(); // partition
        ReadErrorAndThrow(ref response);
        var leader = response.ReadInt32();
        response.ReadInt32(); // leader epoch
        var highWatermark = response.ReadInt64();
        var voters = response.ReadArray(ReadReplica);
        var observers = response.ReadArray(ReadReplica);
        response.SkipTaggedFields(); // of the partition
        response.SkipTaggedFields(); // of the topic
        return ToQuorumView(leader, voters, observers) with
        {
            HighWatermark = highWatermark,
            Listeners = response.Version >= 2 ? response.ReadMap(ReadNode).ToImmutableDictionary() : [],
        };
    }

    private static (int Id, ImmutableArray<string> Listeners) ReadNode(ref ResponseReader response) =>
        (response.ReadInt32(), [.. response.ReadArray(ReadListenerName)]);

    private static string ReadListenerName(ref ResponseReader response)
    {
        var name = response.ReadString() ?? "";
        response.ReadString(); // host
        response.ReadInt16(); // port
        return name;
    }

    private static void ReadErrorAndThrow(ref ResponseReader response) =>
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16(), response.Version >= 2 ? response.ReadString() : null);

    private static Replica ReadReplica(ref ResponseReader response)
    {
        var id = response.ReadInt32();
        var directory = response.Version >= 2 ? response.ReadUuid() : Guid.Empty;
        var endOffset = response.ReadInt64();
        response.ReadInt64(); // last fetch timestamp
        return new Replica(id, directory, endOffset, response.ReadInt64());
    }

    /// <summary>
    /// Computes each replica's lag relative to the leader. The leader's own timestamp is the current time on its clock,
    /// so the local clock is not needed.
    /// </summary>
    private static QuorumView ToQuorumView(int leader, List<Replica> voters, List<Replica> observers)
    {
        var leaderReplica = voters.Find(voter => voter.Id == leader);
        return new QuorumView(leader < 0 ? null : leader, ToVoterViews(voters)) { Observers = ToVoterViews(observers) };

        ImmutableArray<VoterView> ToVoterViews(List<Replica> replicas) =>
            [
                .. replicas
                    .OrderBy(replica => replica.Id)
                    .Select(replica => new VoterView(
                        replica.Id,
                        Math.Max((leaderReplica?.EndOffset ?? 0) - replica.EndOffset, 0),
                        LagTime(replica)
                    )
                    {
                        Directory = replica.Directory == Guid.Empty ? null : new DirectoryId(replica.Directory),
                    }),
            ];

        TimeSpan? LagTime(Replica replica) =>
            replica == leaderReplica ? TimeSpan.Zero
            : leaderReplica is null || replica.CaughtUpMs < 0 ? null
            : TimeSpan.FromMilliseconds(Math.Max(leaderReplica.CaughtUpMs - replica.CaughtUpMs, 0));
    }

    private sealed record Replica(int Id, Guid Directory, long EndOffset, long CaughtUpMs);
}
