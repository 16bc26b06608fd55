using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.Unit.Core.Balancing;

public sealed class MoveBatchesTests
{
    private const long Gi = Placements.Gi;

    [Fact]
    public void Empty_plan_has_an_empty_batch() => Assert.Empty(MoveBatches.Next([], 10, Gi));

    [Fact]
    public void Batch_respects_the_move_limit() =>
        Assert.Equal(
            [4, 4, 2],
            Split([.. Enumerable.Range(0, 10).Select(id => Move(id, 0, 1, 1))], 4, Gi).Select(batch => batch.Length)
        );

    [Fact]
    public void Small_moves_come_first() =>
        Assert.Equal(
            [2, 0, 1],
            Split([Move(0, 0, 1, 2), Move(1, 0, 1, 3), Move(2, 0, 1, 1)], 1, Gi)
                .Select(batch => batch.Single().Partition)
        );

    [Fact]
    public void Move_on_a_busy_broker_is_deferred_behind_moves_on_other_brokers()
    {
        var batches = Split([Move(0, 0, 1, 6), Move(1, 0, 1, 7), Move(2, 2, 3, 8)], 10, 10);

        Assert.Equal(
            [
                [0, 2],
                [1],
            ],
            batches.Select(batch => batch.Select(move => move.Partition).ToArray())
        );
        Assert.Equal([14, 7], batches.Select(batch => batch.Sum(move => move.Bytes)));
    }

    [Fact]
    public void Move_that_exceeds_the_byte_limit_gets_its_own_batch() =>
        Assert.Equal(
            [
                [0],
                [1],
            ],
            Split([Move(0, 0, 1, 5), Move(1, 0, 2, 50)], 10, 10)
                .Select(batch => batch.Select(move => move.Partition).ToArray())
        );

    [Fact]
    public void Replica_reorderings_come_last_in_a_separate_batch()
    {
        var reorder = new PartitionMove(
            "orders",
            0,
            [0, 1],
            [1, 0],
            0,
            "broker 1 leads 0 of 2 partitions, but its share is 1"
        );

        Assert.Equal(
            [
                [5],
                [0],
            ],
            Split([reorder, Move(5, 0, 1, 8)], 10, 10).Select(batch => batch.Select(move => move.Partition).ToArray())
        );
    }

    [Fact]
    public void Replica_reorderings_share_one_batch_regardless_of_the_limit()
    {
        var reorders = Enumerable
            .Range(2, 3)
            .Select(id => new PartitionMove(
                "orders",
                id,
                [0, 1],
                [1, 0],
                0,
                "broker 0 serves 30 MiB/s, but its share is 20 MiB/s"
            ));

        Assert.Equal(
            [1, 1, 3],
            Split([.. reorders, Move(0, 0, 1, 1), Move(1, 0, 1, 1)], 1, Gi).Select(batch => batch.Length)
        );
    }

    [Fact]
    public void Batch_omits_the_moves_that_Kafka_did_not_start()
    {
        var error = new PartitionError(new PartitionId("orders", 1), Code: 3, "it is being deleted");

        Assert.Equal(
            [0, 2],
            new MoveStep.Begin([Move(0, 0, 1, 1), Move(1, 0, 1, 1), Move(2, 0, 1, 1)])
                .ExceptFailed([error])
                .Moves.Select(move => move.Partition)
        );
    }

    [Fact]
    public void Batches_of_any_plan_are_within_limits_and_complete()
    {
        foreach (var random in Enumerable.Range(0, 100).Select(seed => new Random(seed)))
        {
            var placement = Placements.Uneven(random);
            var plan = Balancer.Plan(placement, BalanceRequest.Rebalance, BalanceTolerance.Default);
            var (maxMoves, maxBytes) = (random.Next(1, 20), random.Next(1, 2000) * 1_000_000L);

            var batches = Split(plan.Moves, maxMoves, maxBytes);

            Assert.Equal(
                plan.Moves,
                batches
                    .SelectMany(batch => batch)
                    .OrderBy(move => move.Topic, StringComparer.Ordinal)
                    .ThenBy(move => move.Partition)
            );
            Assert.All(batches.Where(batch => !batch[0].Added.IsEmpty), batch =>
                Assert.InRange(batch.Length, 1, maxMoves)
            );
            Assert.All(batches.SelectMany(BytesInFlight), bytes =>
                Assert.True(bytes.Sum() <= maxBytes || bytes.Count(moveBytes => moveBytes > 0) == 1)
            );
            Assert.Equal(Print(batches), Print(Split([.. plan.Moves.Reverse()], maxMoves, maxBytes)));
        }
    }

    /// <summary>Takes one batch after another, until no move is left.</summary>
    private static List<ImmutableArray<PartitionMove>> Split(
        ImmutableArray<PartitionMove> moves,
        int maxMoves,
        long maxBytes
    )
    {
        var batches = new List<ImmutableArray<PartitionMove>>();
        while (!moves.IsEmpty)
        {
            var batch = MoveBatches.Next(moves, maxMoves, maxBytes);
            Assert.NotEmpty(batch);
            batches.Add(batch);
            moves = moves.RemoveRange(batch);
        }

        return batches;
    }

    /// <summary>Returns, for each broker, the bytes that it sends or receives for each move of the batch.</summary>
    private static IEnumerable<long[]> BytesInFlight(ImmutableArray<PartitionMove> batch) =>
        from move in batch
        from broker in move.Added.Add(move.From[0])
        group broker == move.From[0] ? move.Bytes : move.Bytes / move.Added.Length by broker into loads
        select loads.ToArray();

    private static string Print(List<ImmutableArray<PartitionMove>> batches) =>
        string.Join(
            '\n',
            batches.Select(batch => string.Join(' ', batch.Select(move => $"{move.Topic}-{move.Partition}")))
        );

    private static PartitionMove Move(int id, int from, int to, long bytes) =>
        new("orders", id, [from], [to], bytes, $"broker {from} is drained");
}
