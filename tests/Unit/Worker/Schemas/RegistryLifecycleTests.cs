using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Schemas;

public sealed class RegistryLifecycleTests
{
    private static readonly ObjectKey Subject = World.Subject().Manifest.Key;

    private readonly RegistryFixture _fixture = new();

    [Fact]
    public void Registry_gets_its_pods_and_its_compatibility_level_is_restored() =>
        _fixture.Run(async () =>
        {
            Assert.Equal(
                2,
                (await _fixture.FindAsync(new ObjectKey(ResourceType.StatefulSets, "streaming", "shop-registry")))!
                    .At("status", "readyReplicas")
                    ?.GetInt32()
            );
            Assert.IsType<Outcome.Unchanged>(await _fixture.ApplyAsync(World.Registry()));

            await _fixture.Registry.SetCompatibilityAsync(null, SchemaCompatibility.None, default);

            Assert.Equal<string>(
                ["set compatibility of the registry: BACKWARD"],
                Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(World.Registry())).Effects
            );
            Assert.Equal(
                SchemaCompatibility.Backward,
                (await _fixture.Registry.DescribeAsync([], default)).Compatibility
            );
        });

    [Fact]
    public void Schema_is_registered_once_and_its_status_reports_version_and_id() =>
        _fixture.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(World.Subject()));
            Assert.IsType<Outcome.Unchanged>(await _fixture.ApplyAsync(World.Subject()));

            var schema = (await _fixture.FindAsync(Subject))!;
            Assert.True(schema.IsConditionTrue("Ready"));
            Assert.Equal(
                "version 1, id 1",
                $"version {schema.At("status", "version")}, id {schema.At("status", "id")}"
            );
        });

    [Fact]
    public void Incompatible_schema_fails_with_the_message_of_the_registry_and_is_not_retried() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Subject());

            var rejected = Assert.IsType<Outcome.Failed>(await _fixture.ApplyAsync(World.Subject(type: "bytes")));
            Assert.Equal(("RefusedByRegistry", false), (rejected.Reason, rejected.IsRetried));
            Assert.Contains("Incompatible schema", rejected.Message, StringComparison.Ordinal);
            Assert.Equal("BACKWARD", (await _fixture.FindAsync(Subject))!.Status.Text("rejectedAtLevel"));
            Assert.True((await _fixture.FindAsync(Subject))!.IsConditionTrue("Stalled"));

            Assert.IsType<Outcome.Applied>(
                await _fixture.ApplyAsync(World.Subject(""" "compatibility":"NONE" """, "bytes"))
            );
            Assert.Equal(2, (await _fixture.Registry.DescribeAsync([], default)).Subjects["orders-value"]);
        });

    [Fact]
    public void Subject_is_deleted_with_its_manifest() =>
        _fixture.Run(async () =>
        {
            await _fixture.ApplyAsync(World.Subject());

            Assert.IsType<Outcome.Applied>(await _fixture.PruneAsync(World.Subject()));

            Assert.Empty((await _fixture.Registry.DescribeAsync([], default)).Subjects);
            Assert.Null(await _fixture.FindAsync(Subject));
        });

    [Fact]
    public void Subject_referenced_only_by_deleted_schemas_is_kept_when_its_resource_is_deleted() =>
        _fixture.Run(async () =>
        {
            var returns = World.Manifest(
                "Schema",
                "returns-value",
                """
                "schemaRegistryRef":{"name":"shop"},"schema":"{\"type\":\"string\"}","references":[{"name":"Order","subject":"orders-value","version":1}]
                """
            );
            await _fixture.ApplyAsync(World.Subject());
            await _fixture.ApplyAsync(returns);
            await _fixture.PruneAsync(returns);

            Assert.Equal<string>(
                ["delete Schema/streaming/orders-value"],
                Assert.IsType<Outcome.Applied>(await _fixture.PruneAsync(World.Subject())).Effects
            );

            Assert.Equal(["orders-value"], (await _fixture.Registry.DescribeAsync([], default)).Subjects.Keys);
            Assert.Null(await _fixture.FindAsync(Subject));
        });
}
