using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>
/// Tests the record in <c>status.lastApplied</c>, which a crash or a restore can separate from its manifest.
/// </summary>
public sealed class AppliedManifestTests
{
    private static readonly DesiredResource Grown = World.Topic(partitions: 12);

    private readonly WorkerFixture _fixture = new();

    [Fact]
    public void Change_that_needs_no_work_keeps_the_record_of_the_write() =>
        _fixture.Run(
            async (worker, _) =>
            {
                await worker.ApplyAsync(ChangeRequests.Of(Grown, "first"), Grown);

                var outcome = await worker.ApplyAsync(ChangeRequests.Of(Grown, "second"), Grown);

                Assert.IsType<Outcome.Unchanged>(outcome);
                Assert.Equal("first", (await ReadAsync(Grown))?.ChangeId);
            }
        );

    [Fact]
    public void Change_that_crashed_after_its_write_is_recorded_when_it_is_delivered_again() =>
        _fixture.Run(
            async (worker, _) =>
            {
                await worker.ApplyAsync(ChangeRequests.Of(World.Topic(), "first"), World.Topic());
                await WriteWithoutStatusAsync(Grown);
                Assert.Null(await ReadAsync(Grown));

                await worker.ApplyAsync(ChangeRequests.Of(Grown, "second"), Grown);

                var record = await ReadAsync(Grown);
                Assert.Equal(("second", World.Commit.Sha), (record?.ChangeId, record?.ChangedIn));
            }
        );

    [Fact]
    public void Change_does_not_claim_a_manifest_that_was_restored_without_its_status() =>
        _fixture.Run(
            async (worker, _) =>
            {
                await WriteWithoutStatusAsync(Grown);

                await worker.ApplyAsync(ChangeRequests.Of(Grown, "after-the-restore"), Grown);

                var record = await ReadAsync(Grown);
                Assert.Equal(("", ""), (record?.ChangeId, record?.ChangedIn));
            }
        );

    [Fact]
    public void Move_records_its_file_without_a_write_of_the_resource() =>
        _fixture.Run(
            async (worker, _) =>
            {
                await worker.ApplyAsync(ChangeRequests.Of(Grown, "first") with { File = "orders.yaml" }, Grown);
                _fixture.Api.Requests.Clear();

                var move = ChangeRequests.Of(Grown, "move") with { File = "shop/orders.yaml", IsOnlyMove = true };
                await worker.ApplyAsync(move, Grown);

                var record = await ReadAsync(Grown);
                Assert.Equal(("first", "shop/orders.yaml"), (record?.ChangeId, record?.File));
                Assert.False(_fixture.Api.Requests.ContainsKey("apply KafkaTopic"));
            }
        );

    private async Task WriteWithoutStatusAsync(DesiredResource desired)
    {
        var effect = ResourceWrite.Plan(desired, World.Commit, new World().Observed)!;
        await _fixture.Platform.Api.ApplyAsync(effect.Desired, ObjectWriter.Options, default);
    }

    private async Task<AppliedManifest?> ReadAsync(DesiredResource desired) =>
        AppliedManifest.Of((await _fixture.FindAsync(desired))!);
}
