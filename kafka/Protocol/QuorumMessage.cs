using System.Collections.Immutable;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// DescribeQuorum, versions 1 (Kafka 3.3) and 2 (Kafka 3.9), which returns the voters of the metadata quorum and their
/// replication progress. Any broker forwards it to the quorum leader. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_DescribeQuorum, KIP-836 and KIP-853.
/// </summary>
internal static class QuorumMessage
{
    private const string Operation = "describe the quorum";

    private const ApiKey Key = ApiKey.DescribeQuorum;

    /// <summary>The request. A failure can mean that the quorum has no leader.</summary>
    public static BrokerRequest<QuorumView> Request { get; } =
        new(Operation, new ApiRange(Key, 1, 2), Write, static (version, response) => ReadResponse(version, response));

    private static byte[] Write(short version) =>
        new RequestWriter(Key, version)
            .ArrayLength(1)
            .Text("__cluster_metadata")
            .ArrayLength(1)
            .Int32(0)
            .NoTags()
            .NoTags()
            .NoTags()
            .ToArray();

    private static QuorumView ReadResponse(short version, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        ReadErrorAndThrow(version, ref response);
        if (response.ReadArrayLength() != 1)
            throw new IOException("the broker's response is malformed");
        response.ReadString();
        if (response.ReadArrayLength() != 1)
            throw new IOException("the broker's response is malformed");
        response.ReadInt32(); // partition
        ReadErrorAndThrow(version, ref response);
        var leader = response.ReadInt32();
        response.ReadInt32(); // leader epoch
        var highWatermark = response.ReadInt64();
        var voters = response.ReadArray((ref item) => ReadReplica(version, ref item));
        var observers = response.ReadArray((ref item) => ReadReplica(version, ref item));
        response.SkipTaggedFields(); // of the partition
        response.SkipTaggedFields(); // of the topic
        return ToQuorumView(leader, voters, observers) with
        {
            HighWatermark = highWatermark,
            Listeners = version >= 2 ? ReadListeners(ref response) : [],
        };
    }

    private static ImmutableDictionary<int, ImmutableArray<string>> ReadListeners(ref ResponseReader response)
    {
        var nodes = ImmutableDictionary.CreateBuilder<int, ImmutableArray<string>>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var (id, names) = (response.ReadInt32(), new List<string>());
            for (var listeners = response.ReadArrayLength(); listeners > 0; listeners--)
            {
                names.Add(response.ReadString() ?? "");
                response.ReadString(); // host
                response.ReadInt16(); // port
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
            nodes[id] = [.. names];
        }

        return nodes.ToImmutable();
    }

    private static void ReadErrorAndThrow(short version, ref ResponseReader response) =>
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16(), version >= 2 ? response.ReadString() : null);

    private static Replica ReadReplica(short version, ref ResponseReader response)
    {
        var id = response.ReadInt32();
        var directory = version >= 2 ? response.ReadUuid() : Guid.Empty;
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
