using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

/// <summary>Tests what the audit log records for a commit that differs from a service in the mode Observe.</summary>
public sealed class DeclaredDifferenceTests : ServiceScenario
{
    private const string Text = """{"type":"string"}""";

    [Fact]
    public void Compatibility_level_is_logged_under_its_commit_and_then_under_the_switch() =>
        Platform.Run(async () =>
        {
            var registry = ResourceKey.Parse("ExternalSchemaRegistry/streaming/legacy");
            var key = ResourceKey.Parse("Schema/streaming/orders-value");
            var schema = new Schema
            {
                Spec = new SchemaSpec { Subject = key.Name, Schema = Text },
            };
            await Platform.Environment.Kafka.ForRegistry(registry).RegisterAsync(schema, default);
            var spec = $"schemaRegistryRef: {{kind: {registry.Kind}, name: legacy}}, schema: '{Text}'";
            await CommitAsync(Service(registry, "mode: Observe"), Manifest(key, spec));

            await AssertAttributionAsync(registry, key, Manifest(key, $"{spec}, compatibility: FULL"));
        });

    [Fact]
    public void Connector_configuration_is_logged_under_its_commit_and_then_under_the_switch() =>
        Platform.Run(async () =>
        {
            var connect = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
            var key = ResourceKey.Parse("KafkaConnector/streaming/export");
            var config = new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["name"] = key.Name,
                ["connector.class"] = "TableSource",
                ["table"] = "orders",
            };
            await Platform.Environment.Connects.Group(connect).ConfigureConnectorAsync(key.Name, config, default);
            var spec = $"connectRef: {{kind: {connect.Kind}, name: legacy}}, class: TableSource";

            await AssertAttributionAsync(connect, key, Manifest(key, $"{spec}, config: {{table: refunds}}"));
        });

    private async Task AssertAttributionAsync(ResourceKey service, ResourceKey key, string manifest)
    {
        await CommitAsync(Service(service, "mode: Observe"), manifest);
        await Platform.WaitAsync(minutes: 1);

        var declaring = EventsOf<PlatformEvent.ChangeRequested>(key).Last().Cause.Commit.Sha;
        var blocked = Assert.Single(EventsOf<PlatformEvent.ChangeBlocked>(key));
        Assert.Equal(("commit", declaring), (blocked.Cause.Kind, blocked.Cause.Commit.Sha));
        Assert.Contains("DriftReportOnly: nothing was applied: ", await ConditionAsync(key, "Blocked"));

        await CommitAsync(Service(service), manifest);
        await Platform.WaitAsync(minutes: 1);

        var switching = EventsOf<PlatformEvent.ChangeRequested>(service).Last().Cause.Commit.Sha;
        var applying = EventsOf<PlatformEvent.ChangeRequested>(key).Last();
        Assert.NotEmpty(applying.Effects);
        Assert.Equal(("commit", switching), (applying.Cause.Kind, applying.Cause.Commit.Sha));
        await AssertReasonAsync(key, "Blocked", null);
        Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(key));
    }
}
