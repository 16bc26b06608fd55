using GitOpsKafka.Tests.Simulation.ExternalServices;

namespace GitOpsKafka.Tests.Simulation.Handovers;

/// <summary>Renames resources whose server is in the mode Observe.</summary>
public sealed class ObservedHandoverTests : ServiceScenario
{
    [Theory]
    [SoakData("KafkaConnector", "ExternalKafkaConnect", "connectRef", "class: TableSource, connectorName: export")]
    [InlineData("Schema", "ExternalSchemaRegistry", "schemaRegistryRef", "subject: export, schema: '\"string\"'")]
    public void Rename_completes_although_the_object_does_not_exist(
        string kind,
        string serverKind,
        string reference,
        string fields
    ) =>
        Platform.Run(async () =>
        {
            var server = Service(ResourceKey.Of(serverKind, "streaming", "legacy"), "mode: Observe");
            var spec = $"{reference}: {{kind: {serverKind}, name: legacy}}, {fields}";
            var old = ResourceKey.Of(kind, "streaming", "first");
            var successor = ResourceKey.Of(kind, "streaming", "second");
            await CommitAsync(server, Manifest(old, spec));

            await CommitAsync(server, Manifest(successor, spec));

            Assert.False((await Platform.FindAsync(successor))!.IsConditionTrue("Ready"));
            Assert.Null(await Platform.FindAsync(old));
        });
}
