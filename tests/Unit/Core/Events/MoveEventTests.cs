using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Core.Events;

public sealed class MoveEventTests
{
    /// <summary>
    /// The maximum size of a record if clients and brokers use Kafka's defaults. This is <c>message.max.bytes</c> of
    /// librdkafka.
    /// </summary>
    private const int MaxRecordBytes = 1_000_000;

    private static readonly PlatformEvent.ChangeProgressed Restart = new(
        "c1",
        SampleEvents.Topic("orders"),
        "restart orders-brokers-1",
        2,
        3
    );

    private static readonly PartitionMove Move = new("orders", 3, [1, 2], [4, 2], 1000, "broker 1 is drained");

    [Fact]
    public void Moves_round_trip_through_the_codec()
    {
        var bytes = Seal(Restart with { Moves = [Move] });

        var known = Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(bytes));

        Assert.Equal(bytes, EventCodec.Encode(known.Envelope));
        Assert.Equal(
            $"{Move}",
            Assert.Single(Assert.IsType<PlatformEvent.ChangeProgressed>(known.Envelope.Data).Moves!.Value).ToString()
        );
        Assert.Equal(
            ["bytes", "from", "partition", "reason", "to", "topic"],
            PropertyNames(Data(bytes).GetProperty("moves")[0])
        );
    }

    [Fact]
    public void Step_without_moves_keeps_its_original_fields() =>
        Assert.Equal(["changeId", "done", "resource", "step", "total"], PropertyNames(Data(Seal(Restart))));

    [Fact]
    public void Steps_with_the_same_count_have_distinct_ids()
    {
        PartitionMove[] firstMoves = [Move, Move with { Partition = 4 }, Move with { To = [2, 4] }];

        Assert.Matches("^c1/progressed/2/[0-9a-f]{8}$", Restart.EventId);
        Assert.Equal(
            ["c1/progressed/2/orders-3:4,2", "c1/progressed/2/orders-4:4,2", "c1/progressed/2/orders-3:2,4"],
            firstMoves.Select(first => (Restart with { Moves = [first] }).EventId)
        );
    }

    [Fact]
    public void Each_report_of_copy_progress_is_a_separate_event()
    {
        var progress = Restart with { Copying = new CopyProgressData(3L << 30, 48 << 20, 64, "orders-3 and 12 more") };

        Assert.Equal("c1/progressed/2/3221225472", progress.EventId);
        Assert.Equal(
            "restart orders-brokers-1 (2 of 3): 3 GiB left at 48 MiB/s, about 00:01:04; copying orders-3 and 12 more",
            progress.Describe()
        );
        Assert.Equal(progress, Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(Seal(progress))).Envelope.Data);
    }

    [Fact]
    public void Largest_batch_fits_into_a_quarter_of_a_record()
    {
        var topic = new string('x', 249);
        var reason = string.Join(
            "; ",
            Enumerable
                .Range(1000, 4)
                .Select(broker => $"broker {broker} would hold 1000 replicas of topic {topic}, but its share is 900.5")
        );
        var plan = new MovePlan(
            [
                .. Enumerable
                    .Range(0, 1000)
                    .Select(id => new PartitionMove(
                        topic,
                        id,
                        [1000, 1001, 1002],
                        [2000, 2001, 2002],
                        1L << 40,
                        reason
                    )),
            ],
            []
        );
        var view = new KafkaPlacementView(
            new KafkaView("id", 0, []),
            [],
            [],
            ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>.Empty
        );

        var begin = Assert.IsType<MoveStep.Begin>(MoveStep.Next(view, plan, cancelFor: null, bytesPerSecond: null));

        Assert.InRange(Seal(Restart with { Moves = begin.Moves }).Length, 0, MaxRecordBytes / 4);
    }

    private static byte[] Seal(PlatformEvent data) =>
        EventChain.Seal(data, SampleEvents.Noon, "/worker/0", ChainHead.Start("worker-0"), null).Bytes.ToArray();

    private static JsonElement Data(byte[] bytes) =>
        SampleEvents.Json(Encoding.UTF8.GetString(bytes)).GetProperty("data");

    private static IEnumerable<string> PropertyNames(JsonElement json) =>
        json.EnumerateObject().Select(property => property.Name);
}
