using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

/// <summary>Tests the scans for connectors and subjects that no resource declares.</summary>
public sealed class UndeclaredChangeTests : ServiceScenario
{
    private const string Password = "opensesame-4711";

    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
    private static readonly ResourceKey Registry = ResourceKey.Parse("ExternalSchemaRegistry/streaming/legacy");
    private static readonly ResourceKey Export = ResourceKey.Parse("KafkaConnector/streaming/export");

    private SimulatedConnect Connect => Platform.Environment.Connects.Group(Legacy);

    private List<PlatformEvent.DriftDetected> Reports => [.. Platform.Events.OfType<PlatformEvent.DriftDetected>()];

    private IEnumerable<string> ReportedPaths => Reports.Select(drift => drift.Deltas[0].Path);

    [Fact]
    public void Connector_is_reported_once_across_restarts_and_is_kept() =>
        Platform.Run(async () =>
        {
            await ConfigureAsync("old", "orders");
            await CommitAsync(Service(Legacy, "allowDeletion: true"));
            await ConfigureAsync("manual", "orders");
            await Platform.WaitAsync(minutes: 2);

            Platform.KillWorker();
            await ConfigureAsync("old", "refunds");
            await Platform.WaitAsync(minutes: 3);

            Assert.Equal(["connect.connectors[manual]", "connect.connectors[old].config"], ReportedPaths);
            Assert.All(Reports, drift => Assert.Equal((Legacy, true), (drift.Resource, drift.IsUndeclared)));
            Assert.DoesNotContain(Password, string.Join('\n', Reports.SelectMany(drift => drift.Deltas)));
            Assert.Equal(["manual", "old"], (await Connect.DescribeConnectorsAsync(default)).Keys);
            Assert.Single(EventsOf<PlatformEvent.ChangeRequested>(Legacy));
            await AssertReasonAsync(Legacy, "Ready", "Connected");
        });

    [Fact]
    public void Connector_whose_resource_lives_for_seconds_is_not_reported() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy));
            // Three attempts of 8 seconds cannot all include a scan.
            for (var attempt = 0; attempt < 3; attempt++)
            {
                var connector = Manifest(
                    ResourceKey.Of(Export.Kind, Export.Namespace, $"export-{attempt}"),
                    $"connectRef: {{kind: {Legacy.Kind}, name: legacy}}, class: TableSource"
                );
                await PushAsync(Service(Legacy) + connector);
                await PushAsync(Service(Legacy));
            }

            await Platform.WaitAsync(minutes: 2);

            Assert.Equal(3, (await Connect.DescribeConnectorsAsync(default)).Count);
            Assert.Empty(Reports);
        });

    [Fact]
    public void Subjects_are_reported_unless_they_are_ignored() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Registry, "undeclaredChanges: {ignoreNames: ['*-key']}"));
            await RegisterAsync("orders-key");
            await RegisterAsync("orders-value");
            await Platform.WaitAsync(minutes: 1);

            await CommitAsync(Service(Registry, "undeclaredChanges: {policy: Ignore}"));
            await RegisterAsync("loans-value");
            await CommitAsync(Service(Registry));
            await RegisterAsync("cards-key");
            await Platform.WaitAsync(minutes: 1);

            Assert.Equal(["registry.subjects[orders-value]", "registry.subjects[cards-key]"], ReportedPaths);
        });

    private Task PushAsync(string manifests)
    {
        Platform.PushAs("ada", "services.yaml", manifests);
        Platform.TriggerReconcile();
        return Platform.WaitAsync(seconds: 4);
    }

    private Task ConfigureAsync(string name, string table) =>
        Connect.ConfigureConnectorAsync(
            name,
            new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["name"] = name,
                ["connector.class"] = "TableSource",
                ["table"] = table,
                ["db.login"] = Password,
            },
            default
        );

    private Task RegisterAsync(string subject) =>
        Platform
            .Environment.Kafka.ForRegistry(Registry)
            .RegisterAsync(
                new Schema
                {
                    Spec = new SchemaSpec { Subject = subject, Schema = """{"type":"string"}""" },
                },
                default
            );
}
