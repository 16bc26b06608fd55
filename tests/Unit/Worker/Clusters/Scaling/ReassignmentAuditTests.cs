using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Scaling;

public sealed class ReassignmentAuditTests
{
    private readonly ScalingFixture _cluster = new();

    [Theory]
    [InlineData(5, 3)]
    [InlineData(3, 5)]
    public void Replaying_the_reported_moves_turns_the_old_placement_into_the_new_one(int from, int to) =>
        _cluster.Run(from, async () =>
        {
            var before = await GetPlacementAsync();

            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(to));

            var reported = _cluster
                .Bus.Records.Select(record => record.Event)
                .OfType<PlatformEvent.ChangeProgressed>()
                .SelectMany(progress => progress.Moves ?? [])
                .ToList();
            Assert.NotEmpty(reported);
            Assert.Equal(Print(await GetPlacementAsync()), Print(reported.Aggregate(before, ApplyMove)));
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Progress_is_published_at_least_every_five_seconds_while_replicas_are_copied() =>
        _cluster.Run(4, async () =>
        {
            Assert.IsType<Outcome.Applied>(await _cluster.ScaleAsync(3, """{"throttleBytesPerSecond": "2Mi"}"""));

            var reported = _cluster
                .Bus.Records.Where(record =>
                    record.Event is PlatformEvent.ChangeProgressed { Step: "move partitions off broker 3" }
                )
                .ToList();
            Assert.All(reported.Zip(reported.Skip(1)), pair =>
                Assert.InRange(pair.Second.Time - pair.First.Time, TimeSpan.Zero, TimeSpan.FromSeconds(5))
            );
            var copying = reported
                .Select(record => ((PlatformEvent.ChangeProgressed)record.Event).Copying)
                .OfType<CopyProgressData>()
                .ToList();
            Assert.Contains(copying, copies =>
                copies is { BytesLeft: > 0, BytesPerSecond: > 0, SecondsLeft: > 0 }
                && copies.Partitions.StartsWith("orders.v1-", StringComparison.Ordinal)
            );
        });

    private static Placement ApplyMove(Placement placement, PartitionMove move)
    {
        Assert.Equal<int>(
            placement.Partitions.Single(placed => (placed.Topic, placed.Id) == (move.Topic, move.Partition)).Replicas,
            move.From
        );
        return placement.After(new MovePlan([move], []));
    }

    private static IEnumerable<string> Print(Placement placement) =>
        placement.Partitions.Select(placed => $"{placed.Topic}-{placed.Id}: {string.Join(", ", placed.Replicas)}");

    private async Task<Placement> GetPlacementAsync() =>
        PlacementReader.Read(await _cluster.Platform.Orders.DescribePlacementAsync(default));
}
