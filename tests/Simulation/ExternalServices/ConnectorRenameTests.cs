namespace GitOpsKafka.Tests.Simulation.ExternalServices;

/// <summary>A connector that would start over under a new name waits until the removal of the old one is approved.</summary>
public sealed class ConnectorRenameTests : ServiceScenario
{
    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
    private static readonly ResourceKey Import = ResourceKey.Parse("KafkaConnector/streaming/import");
    private static readonly ResourceKey Renamed = ResourceKey.Parse("KafkaConnector/streaming/orders");

    private IEnumerable<string> Connectors => Platform.Environment.Connects.Group(Legacy).Connectors.Keys;

    [Theory]
    [SoakData("config: {table: orders}")]
    [InlineData("config: {table: orders, batch.size: 500}")]
    public void Rename_waits_for_the_approval_and_a_revert_cancels_it(string spec) =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync(Import);

            await CommitConnectorAsync(Renamed, spec);
            Assert.Equal([Import.Name], Connectors);
            Assert.Contains("without its offsets", await ConditionAsync(Import, "Blocked"), StringComparison.Ordinal);

            await CommitConnectorAsync(Import);
            await AssertReasonAsync(Import, "Blocked", null);

            await CommitConnectorAsync(Renamed, spec);
            await ApproveAsync("delete");
            Assert.Equal([Renamed.Name], Connectors);
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Stopped_replacement_starts_only_after_the_approval(bool isDeclaredEarlier) =>
        Platform.Run(async () =>
        {
            const string Stopped = "config: {table: orders}, state: stopped";
            await CommitConnectorAsync(Import);
            if (isDeclaredEarlier)
            {
                await CommitAsync(
                    Service(Legacy, "allowDeletion: true"),
                    Connector(Import),
                    Connector(Renamed, Stopped)
                );
                await Platform.WaitAsync(minutes: 3);
            }
            else
            {
                await CommitConnectorAsync(Renamed, Stopped);
            }

            await CommitConnectorAsync(Renamed);

            var connect = Platform.Environment.Connects.Group(Legacy);
            Assert.Equal([Import.Name, Renamed.Name], Connectors.Order());
            Assert.Equal(ConnectorState.Stopped, connect.Connectors[Renamed.Name].TargetState);

            await ApproveAsync("delete");
            Assert.Equal([Renamed.Name], Connectors);
            Assert.Equal(ConnectorState.Running, connect.Connectors[Renamed.Name].TargetState);
        });

    [Fact]
    public void First_resource_of_a_Connect_cluster_does_not_give_an_existing_sink_another_group() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy, "allowDeletion: true"));
            var config = new Dictionary<string, string>
            {
                ["name"] = Import.Name,
                ["connector.class"] = "com.example.Sink",
                ["topics"] = "orders",
            };
            await Platform.Environment.Connects.For(Legacy).ConfigureConnectorAsync(Import.Name, config, default);

            await CommitConnectorAsync(Import, "config: {topics: orders, consumer.override.group.id: archive}", "Sink");

            Assert.Equal(
                config.Count,
                Platform.Environment.Connects.Group(Legacy).Connectors[Import.Name].Config.Count
            );
            await AssertReasonAsync(Import, "Blocked", "ApprovalRequired");

            await ApproveAsync("group=archive");
            Assert.Contains(
                "archive",
                Platform.Environment.Connects.Group(Legacy).Connectors[Import.Name].Config.Values
            );
            await AssertReasonAsync(Import, "Blocked", null);
        });

    [Theory]
    [InlineData("import", "archive", false)]
    [InlineData("orders", "archive", false)]
    [InlineData("import", "connect-import", true)]
    public void Another_consumer_group_waits_for_an_approval(string resource, string group, bool isApplied) =>
        Platform.Run(async () =>
        {
            const string GroupKey = "consumer.override.group.id";
            await CommitConnectorAsync(Import, "config: {topics: orders}", "Sink");

            await CommitConnectorAsync(
                ResourceKey.Of(Import.Kind, Import.Namespace, resource),
                $"connectorName: import, config: {{topics: orders, {GroupKey}: {group}}}",
                "Sink"
            );

            var connector = Platform.Environment.Connects.Group(Legacy).Connectors[Import.Name];
            Assert.Equal(isApplied, connector.Config.ContainsKey(GroupKey));
        });

    [Fact]
    public void Resource_that_keeps_the_name_of_the_connector_needs_no_approval() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync(Import);

            await CommitConnectorAsync(Renamed, "config: {table: orders}, connectorName: import");

            Assert.Equal([Import.Name], Connectors);
            Assert.Null(await Platform.FindAsync(Import));
        });

    [Fact]
    public void Rename_waits_although_the_class_gets_another_alias() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync(Import);

            await CommitConnectorAsync(Renamed, type: "SourceConnector");

            Assert.Equal([Import.Name], Connectors);
            Assert.Contains("without its offsets", await ConditionAsync(Import, "Blocked"), StringComparison.Ordinal);
        });

    [Theory]
    [InlineData("topics: refunds", "orders")]
    [InlineData("topics: 'refunds, orders'", "import")]
    [InlineData("topics.regex: 'ord.*'", "import")]
    public void New_sink_waits_only_if_it_may_read_the_same_topics(string config, string running) =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync(Import, "config: {topics: orders}", "Sink");

            await CommitConnectorAsync(Renamed, $"config: {{{config}}}", "Sink");

            Assert.Equal([running], Connectors);
        });

    private async Task ApproveAsync(string result)
    {
        var approval = new JsonObject { [MetadataKeys.Approve] = $"{result} until 2026-01-31" };
        var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = approval } };
        await Platform.Environment.Kubernetes.PatchAsync(ResourceKinds.ObjectOf(Import), patch, "kubectl", default);
        await Platform.WaitAsync(minutes: 3);
    }

    private async Task CommitConnectorAsync(
        ResourceKey key,
        string spec = "config: {table: orders}",
        string type = "Source"
    )
    {
        await CommitAsync(Service(Legacy, "allowDeletion: true"), Connector(key, spec, type));
        await Platform.WaitAsync(minutes: 3);
    }

    private static string Connector(ResourceKey key, string spec = "config: {table: orders}", string type = "Source") =>
        Manifest(key, $"connectRef: {{kind: {Legacy.Kind}, name: legacy}}, class: com.example.{type}, {spec}");
}
