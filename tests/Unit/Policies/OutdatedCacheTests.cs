using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Runner;

namespace GitOpsKafka.Tests.Unit.Policies;

public sealed class OutdatedCacheTests
{
    /// <summary>The large topic reserves 6 GiB and the small one 3 GiB. The budget has 4 GiB.</summary>
    [Fact]
    public void Revert_to_a_cached_manifest_is_checked_against_the_budget()
    {
        var fixture = new WorkerFixture
        {
            ClusterSpec =
                """{"version": "4.2.1", "policies": [{"name": "disks", "topics": {"storageBudget": "4Gi"}}]}""",
            StaleType = ResourceKinds.Topics,
        };
        var large = World.Topic(partitions: 1, config: """{"retention.bytes": 1073741824}""");
        var small = World.Topic(partitions: 1, config: """{"retention.bytes": 0}""");

        fixture.Run(
            async (_, _) =>
            {
                await WriteAsync(small);

                await fixture.HandleAsync(large, sequence: World.Commit.Sequence + 1);

                Assert.Equal("PolicyViolated", fixture.Events.OfType<PlatformEvent.ChangeFailed>().Single().Reason);
                Assert.Equal(small.Hash, (await fixture.FindAsync(large))!.Annotation(MetadataKeys.DesiredHash));
            },
            prepare: () => WriteAsync(large)
        );

        // Writes the resource as another worker does.
        Task WriteAsync(DesiredResource topic)
        {
            var effect = (Effect.ApplyObject)new World().PlanOf(topic).Effects[0];
            return fixture.Platform.Api.ApplyAsync(
                effect.Desired,
                new ApplyOptions(MetadataKeys.FieldManager),
                default
            );
        }
    }
}
