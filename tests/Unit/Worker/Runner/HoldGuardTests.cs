using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

public sealed class HoldGuardTests
{
    private static readonly DesiredResource Undo = HoldTests.Restore(""" "topics":{"include":["orders.v1"]} """);

    private readonly WorkerFixture _fixture = new() { StaleType = Undo.Manifest.Key.Type };

    [Fact]
    public void Held_request_creates_only_the_resource_although_its_restore_does_not_exist_yet() =>
        _fixture.Run(
            async (worker, _) =>
            {
                var request = ChangeRequests.Of(World.Topic()) with { Hold = new Hold(Undo.Key, "waiting for undo") };

                var outcome = Assert.IsType<Outcome.Applied>(await worker.ApplyAsync(request, World.Topic()));

                Assert.Equal(
                    ["create KafkaTopic/streaming/orders.v1", "wait for KafkaRestore/streaming/undo to complete"],
                    outcome.Effects.ToArray()
                );
                Assert.Equal("waiting for undo", Hold.ReportedBy(await _fixture.FindAsync(World.Topic())));
                Assert.Empty(await _fixture.Platform.Orders.DescribeTopicsAsync(null, default));
            }
        );

    [Fact]
    public void Request_that_is_older_than_a_live_restore_is_held() =>
        _fixture.Run(
            async (_, _) =>
            {
                await _fixture.HandleAsync(World.Topic());
                await _fixture.HandleAsync(World.Topic("payments", replicas: 1));

                Assert.NotNull(Hold.ReportedBy(await _fixture.FindAsync(World.Topic())));
                Assert.Equal(["payments"], (await _fixture.Platform.Orders.DescribeTopicsAsync(null, default)).Keys);
            },
            prepare: () => _fixture.Platform.ApplyAsync(Undo.Manifest)
        );

    [Fact]
    public void Restore_that_only_the_cache_shows_as_unfinished_holds_nothing() =>
        _fixture.Run(
            async (_, _) =>
            {
                await _fixture.Platform.Api.SetStatusAsync(Undo.Manifest.Key, """{"phase": "Completed"}""", "worker");

                await _fixture.HandleAsync(World.Topic());

                Assert.IsType<PlatformEvent.ChangeApplied>(_fixture.Events[^1]);
                Assert.True((await _fixture.FindAsync(World.Topic()))!.IsConditionTrue("Ready"));
            },
            prepare: () => _fixture.Platform.ApplyAsync(Undo.Manifest)
        );
}
