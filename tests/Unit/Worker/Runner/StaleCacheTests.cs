using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>Tests that a change which starts from an outdated cache ends as it would after a read.</summary>
public sealed class StaleCacheTests
{
    private readonly WorkerFixture _fixture = new() { StaleType = World.Topic().Manifest.Key.Type };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Older_commit_does_not_overwrite_a_newer_one_that_the_cache_lacks(bool isCached) =>
        _fixture.Run(
            async (_, _) =>
            {
                await _fixture.ApplyElsewhereAsync(World.Topic(partitions: 12), sequence: 3);

                await _fixture.HandleAsync(World.Topic(partitions: 8), sequence: 2);

                Assert.IsType<PlatformEvent.ChangeSuperseded>(_fixture.Events[^1]);
                Assert.Equal(12, (await _fixture.FindAsync(World.Topic()))!.At("spec", "partitions")?.GetInt32());
            },
            prepare: () => isCached ? _fixture.ApplyElsewhereAsync(World.Topic(), sequence: 1) : Task.CompletedTask
        );

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    public void Deleted_resource_is_restored_although_the_cache_still_has_it(long cachedSequence) =>
        _fixture.Run(
            async (_, _) =>
            {
                await _fixture.Platform.Api.DeleteAsync(World.Topic().Manifest.Key, null, default);

                await _fixture.HandleAsync(World.Topic(), sequence: 2);

                Assert.IsType<PlatformEvent.ChangeApplied>(_fixture.Events[^1]);
                Assert.True((await _fixture.FindAsync(World.Topic()))!.IsConditionTrue("Ready"));
            },
            prepare: () => _fixture.ApplyElsewhereAsync(World.Topic(), cachedSequence)
        );

    [Fact]
    public void Change_is_applied_after_its_precondition_has_failed() =>
        _fixture.Run(
            async (_, _) =>
            {
                await _fixture.HandleAsync(World.Topic(), sequence: 1);
                await _fixture.HandleAsync(World.Topic(partitions: 12), sequence: 2);

                Assert.Equal(2, _fixture.Events.OfType<PlatformEvent.ChangeApplied>().Count());
                Assert.Equal(12, (await _fixture.FindAsync(World.Topic()))!.At("status", "partitions")?.GetInt32());
            }
        );
}
