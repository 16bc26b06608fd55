using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Runner;
using GitOpsKafka.Worker.Karapace;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Schemas;

/// <summary>Tests a change of the compatibility level while the registry does not respond.</summary>
public sealed class PendingCompatibilityTests
{
    private static readonly DesiredResource Full = World.Registry(""" "replicas":2, "compatibility":"FULL" """);

    private readonly WorkerFixture _fixture = new() { ClusterSpec = """{"version": "4.2.1"}""" };

    private ISchemaRegistry Registry => _fixture.Platform.Kafka.ForRegistry(Full.Key);

    [Fact]
    public void Change_is_retried_with_the_cause_of_its_commit_and_a_later_difference_is_drift() =>
        _fixture.Run(
            async (worker, caches) =>
            {
                async Task<Change?> PlanAsync()
                {
                    await _fixture.Platform.WaitAsync(5);
                    var view = await Registry.DescribeAsync([], default);
                    return Planner.PlanOne(
                        Full,
                        World.Commit,
                        new ObservedState(caches.Observe()).WithView(Full.Key, view)
                    );
                }

                await using var loops = new BackgroundLoops(worker.RunLoopAsync<KarapaceStatusLoop>);
                await Registry.SetCompatibilityAsync(null, SchemaCompatibility.Backward, default);

                var failed = Assert.IsType<Outcome.Failed>(await ApplyDuringOutageAsync());
                Assert.True(failed.IsRetried);
                var retry = await PlanAsync();
                Assert.IsType<Cause.FromCommit>(retry!.Cause);
                Assert.True(FailedAttempt.Of((await _fixture.FindAsync(Full))!)?.IsRetryPending);

                await _fixture.HandleAsync(Full, World.Commit.Sequence);
                Assert.Equal(SchemaCompatibility.Full, (await Registry.DescribeAsync([], default)).Compatibility);
                Assert.Null(await PlanAsync());
                Assert.True((await _fixture.FindAsync(Full))!.IsConditionTrue("Ready"));

                await Registry.SetCompatibilityAsync(null, SchemaCompatibility.None, default);
                Assert.IsType<Cause.FromDrift>((await PlanAsync())!.Cause);
            },
            prepare: async () =>
            {
                await _fixture.ApplyElsewhereAsync(World.Registry(), sequence: 1);
                await _fixture.Platform.WaitAsync(15);
            }
        );

    private async Task<Outcome> ApplyDuringOutageAsync()
    {
        var platform = _fixture.Platform;
        await using var worker = platform
            .WorkerServices(kafka: new UnreachableRegistries(platform.Kafka))
            .BuildServiceProvider();
        var delta = new FieldDelta("spec.compatibility", null, JsonSerializer.SerializeToElement("FULL"));
        return await worker.ApplyAsync(ChangeRequests.Of(Full) with { Deltas = [delta] }, Full);
    }

    private sealed class UnreachableRegistries(IKafkaAdminProvider inner) : IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => inner.For(cluster);

        public ISchemaRegistry ForRegistry(ResourceKey registry) =>
            throw new ServerApiException(isRejection: false, "connection refused") { Server = "Registry" };
    }
}
