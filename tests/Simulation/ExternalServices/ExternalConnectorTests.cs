using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

public sealed class ExternalConnectorTests : ServiceScenario
{
    private const string Password = "opensesame-4711";
    private const string Preserved = "preservedConfig: [db.login]";

    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
    private static readonly ResourceKey Export = ResourceKey.Parse("KafkaConnector/streaming/shop-export");
    private static readonly ResourceKey Other = ResourceKey.Parse("KafkaConnector/streaming/shop-other");

    private SimulatedConnect Connect => Platform.Environment.Connects.Group(Legacy);

    [Fact]
    public void Adoption_keeps_a_preserved_value_and_never_reports_it() =>
        Platform.Run(async () =>
        {
            await WriteDirectlyAsync("orders");
            await CommitAsync(Service(Legacy, "allowDeletion: true"), Connector(Export));
            Assert.Contains("the manifest omits: \"db.login\"", await ConditionAsync(Export, "Blocked"));

            // A connector that was never adopted is not deleted.
            await CommitAsync(Service(Legacy, "allowDeletion: true"));
            await CommitAsync(Service(Legacy), Connector(Export, Preserved));
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");
            Assert.DoesNotContain("tasks.max", (await FindAsync(Export))!.Config.Keys);

            await CommitAsync(Service(Legacy), Connector(Export, Preserved, table: "refunds"));
            await WriteDirectlyAsync("manual", extra: $"{Password}-too");
            await Platform.WaitAsync(minutes: 2);
            var config = (await FindAsync(Export))!.Config;
            Assert.Equal(
                ("refunds", Password, false),
                (config["table"], config["db.login"], config.ContainsKey("extra"))
            );
            Assert.Equal(2, Assert.Single(EventsOf<PlatformEvent.DriftDetected>(Export)).Deltas.Length);

            Connect.FailTask(Export.Name, $"cannot log in with {Password}; retried with {Password[..8]}…");
            await Platform.WaitAsync(minutes: 1);
            Assert.Contains("with <redacted>; retried with <redacted>…", await ConditionAsync(Export, "Stalled"));
            var reported = string.Join(
                '\n',
                Platform
                    .Events.Select(published =>
                        JsonSerializer.Serialize(published, published.GetType(), ResourceJson.Options)
                    )
                    .Concat(Platform.Environment.Trace.Lines)
                    .Append($"{(await Platform.FindAsync(Export))!.Json}")
            );
            Assert.DoesNotContain(Password[..8], reported);
        });

    [Theory]
    [InlineData("********")]
    [SoakData("••••••••")]
    public void Missing_or_masked_preserved_value_blocks_the_write(string mask) =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy), Connector(Export, Preserved));
            await AssertReasonAsync(Export, "Blocked", "PreservedConfigMissing");
            Assert.Null(await FindAsync(Export));

            await WriteDirectlyAsync("manual", password: mask);
            await Platform.WaitAsync(minutes: 1);
            Assert.Contains("reports a mask", await ConditionAsync(Export, "Blocked"));
            Assert.Equal("manual", (await FindAsync(Export))!.Config["table"]);

            await WriteDirectlyAsync("manual");
            await Platform.WaitAsync(minutes: 1);
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");
            await AssertReasonAsync(Export, "Blocked", null);
        });

    [Fact]
    public void Masked_value_of_a_declared_key_is_no_drift_but_its_edit_is_written() =>
        Platform.Run(async () =>
        {
            await WriteDirectlyAsync("orders");
            await CommitAsync(Service(Legacy), Connector(Export, Preserved));

            await WriteDirectlyAsync("••••••••");
            await Platform.WaitAsync(minutes: 3);
            Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(Export));
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");

            await CommitAsync(Service(Legacy), Connector(Export, Preserved, table: "loans"));
            Assert.Equal("loans", (await FindAsync(Export))!.Config["table"]);
        });

    [Fact]
    public void Edit_of_a_masked_value_is_not_ready_until_its_write_succeeds() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy), Connector(Export));
            var masked = (await FindAsync(Export))!.Config.SetItem("table", "********");
            await Connect.ConfigureConnectorAsync(Export.Name, masked, default);

            Connect.FailsUpdates = true;
            await CommitAsync(Service(Legacy), Connector(Export, table: "loans"));
            await Platform.WaitAsync(minutes: 2);
            Assert.False((await Platform.FindAsync(Export))!.IsConditionTrue("Ready"));

            Connect.FailsUpdates = false;
            await Platform.WaitAsync(minutes: 10);
            Assert.Equal("loans", (await FindAsync(Export))!.Config["table"]);
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");
        });

    [Fact]
    public void Observe_reports_drift_and_neither_restarts_nor_deletes() =>
        Platform.Run(async () =>
        {
            var observing = Service(Legacy, "mode: Observe, allowDeletion: true");
            await WriteDirectlyAsync("orders");
            await CommitAsync(observing, Connector(Export, $"{Preserved}, autoRestart: {{}}"), Connector(Other));
            await AssertReasonAsync(Legacy, "Ready", "Connected");
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");
            await AssertReasonAsync(Other, "Stalled", "ConnectorNotFound");

            Connect.FailTask(Export.Name, "out of disk");
            var requests = EventsOf<PlatformEvent.ChangeRequested>(Export).Count();
            await Platform.WaitAsync(minutes: 6);
            await AssertReasonAsync(Export, "Stalled", "ConnectorFailed");
            Assert.Equal(requests, EventsOf<PlatformEvent.ChangeRequested>(Export).Count());

            await WriteDirectlyAsync("manual");
            await Platform.WaitAsync(minutes: 1);
            Assert.Contains(
                "differs from the manifest in connect.config[table]",
                await ConditionAsync(Export, "Blocked")
            );
            Assert.Single(EventsOf<PlatformEvent.DriftDetected>(Export));

            await CommitAsync(observing);
            Assert.Null(await Platform.FindAsync(Export));
            Assert.Equal("manual", Assert.Single(await Connect.DescribeConnectorsAsync(default)).Value.Config["table"]);
        });

    [Fact]
    public void Failed_connector_is_not_restarted_while_it_is_suspended() =>
        Platform.Run(async () =>
        {
            var connector = Connector(Other, "autoRestart: {}");
            var suspended = connector.Replace(
                "metadata: {",
                "metadata: {annotations: {gitopskafka.io/suspend: 'true'}, ",
                StringComparison.Ordinal
            );
            await CommitAsync(Service(Legacy), connector);
            await CommitAsync(Service(Legacy), suspended);

            Connect.FailTask(Other.Name, "out of disk");
            await Platform.WaitAsync(minutes: 3);
            await AssertReasonAsync(Other, "Stalled", "ConnectorFailed");

            await CommitAsync(Service(Legacy), connector);
            await Platform.WaitAsync(minutes: 3);
            await AssertReasonAsync(Other, "Ready", "ConnectorReady");
        });

    [Theory]
    [SoakData("Observe", false)]
    [InlineData("Manage", false)]
    [InlineData("Observe", true)]
    public void Observed_connector_can_be_deleted_only_after_Manage_has_adopted_it(string firstMode, bool isAdopted) =>
        Platform.Run(async () =>
        {
            var connector = Connector(Export, Preserved);
            await WriteDirectlyAsync("orders");
            await CommitAsync(Service(Legacy, $"mode: {firstMode}"), connector);
            await CommitAsync(Service(Legacy, "mode: Observe"), connector);
            if (isAdopted)
                await CommitAsync(Service(Legacy, "allowDeletion: true"), connector);

            await CommitAsync(Service(Legacy, "allowDeletion: true"));
            await Platform.WaitAsync(minutes: 1);
            if (isAdopted)
            {
                await SimulatedApprover.ApproveAsync(Platform.Environment.Kubernetes, Export);
                await Platform.WaitAsync(minutes: 1);
            }

            Assert.Null(await Platform.FindAsync(Export));
            Assert.Equal(isAdopted, await FindAsync(Export) is null);
            Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(Export));
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Rejected_connector_is_retried_with_a_backoff_until_it_is_accepted() =>
        Platform.Run(async () =>
        {
            Connect.Rejection = "Failed to find any class that implements Connector";
            await CommitAsync(Service(Legacy), Connector(Export));
            await Platform.WaitAsync(minutes: 9);

            await AssertReasonAsync(Export, "Blocked", "RefusedByKafka");
            Assert.InRange(EventsOf<PlatformEvent.ChangeFailed>(Export).Count(), 3, 7);
            Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(Export));

            Connect.Rejection = null;
            await Platform.WaitAsync(minutes: 12);
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");
            await AssertReasonAsync(Export, "Blocked", null);
        });

    [Fact]
    public void Deletion_is_opt_in_and_precedes_that_of_the_cluster() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy), Connector(Export), Connector(Other));
            await CommitAsync(Service(Legacy), Connector(Export));
            Assert.Contains(
                "keep connector shop-other in Kafka Connect",
                EventsOf<PlatformEvent.ChangeApplied>(Other).Last().Effects
            );

            await CommitAsync(Service(Legacy, "allowDeletion: true"), Connector(Export));
            await CommitAsync();

            Assert.Null(await Platform.FindAsync(Legacy));
            Assert.Equal([Other.Name], (await Connect.DescribeConnectorsAsync(default)).Keys);
        });

    [Fact]
    public void Tenant_manages_only_its_prefix_and_loses_the_deletion_with_its_grant() =>
        Platform.Run(async () =>
        {
            const string Grant =
                "allowDeletion: true, tenants: "
                + "[{namespaces: [shop], prefixes: [shop-], referencePrefixes: ['file:/shop/']}]";
            await CommitAsync(Service(Legacy, Grant));

            var granted = await ApplyAsTenantAsync("shop-feed", "${file:/shop/db:password}");
            var foreign = await ApplyAsTenantAsync("bank-feed", "orders");
            var prying = await ApplyAsTenantAsync("shop-spy", "${file:/bank/db:password}");

            Assert.Equal([granted.Name], (await Connect.DescribeConnectorsAsync(default)).Keys);
            Assert.Equal("${file:/shop/db:password}", (await FindAsync(granted))!.Config["table"]);
            Assert.Contains("[TN-02]", await ConditionAsync(foreign, "Blocked"));
            Assert.Contains("[TN-03]", await ConditionAsync(prying, "Blocked"));

            await CommitAsync(Service(Legacy, "allowDeletion: true"));
            await Platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(granted), null, default);
            await Platform.WaitAsync(minutes: 1);
            Assert.Null(await Platform.FindAsync(granted));
            Assert.NotNull(await FindAsync(granted));
        });

    [Fact]
    public void Connector_without_tasks_is_not_ready_and_causes_no_request() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy), Connector(Export));
            var requests = EventsOf<PlatformEvent.ChangeRequested>(Export).Count();

            Connect.RemoveTasks(Export.Name);
            await Platform.WaitAsync(seconds: 45);
            await AssertReasonAsync(Export, "Ready", "TasksNotReady");
            await Platform.WaitAsync(minutes: 6);
            await AssertReasonAsync(Export, "Ready", "NoTasks");

            await Connect.SetStateAsync(Export.Name, ConnectorState.Running, default);
            await Platform.WaitAsync(minutes: 1);
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");
            Assert.Equal(requests, EventsOf<PlatformEvent.ChangeRequested>(Export).Count());
        });

    [Fact]
    public void Observed_connector_that_never_matched_its_manifest_is_not_ready_while_it_has_failed() =>
        Platform.Run(async () =>
        {
            await WriteDirectlyAsync("manual");
            await CommitAsync(Service(Legacy, "mode: Observe"), Connector(Export));
            await AssertReasonAsync(Export, "Ready", "Observed");
            var requests = EventsOf<PlatformEvent.ChangeRequested>(Export).Count();

            Connect.FailTask(Export.Name, $"the login with {Password} was denied");
            await Platform.WaitAsync(minutes: 1);
            await AssertReasonAsync(Export, "Stalled", "ObservedFailure");
            Assert.DoesNotContain(Password, $"{(await Platform.FindAsync(Export))!.At("status")}");
            Assert.Equal(requests, EventsOf<PlatformEvent.ChangeRequested>(Export).Count());

            await WriteDirectlyAsync("repaired");
            await Platform.WaitAsync(minutes: 1);
            await AssertReasonAsync(Export, "Ready", "Observed");
            Assert.Null((await Platform.FindAsync(Export))!.At("status", "state"));
        });

    [Fact]
    public void Observed_connector_that_never_matched_its_manifest_is_unknown_during_an_outage() =>
        Platform.Run(async () =>
        {
            await WriteDirectlyAsync("manual");
            await CommitAsync(Service(Legacy, "mode: Observe"), Connector(Export));

            Connect.IsUnreachable = true;
            await Platform.WaitAsync(seconds: 45);
            await AssertReasonAsync(Export, "Ready", "ClusterUnreachable");

            Connect.IsUnreachable = false;
            await Platform.WaitAsync(minutes: 1);
            await AssertReasonAsync(Export, "Ready", "Observed");
        });

    [Fact]
    public void Error_of_a_drifted_connector_is_left_out_because_it_may_quote_an_undeclared_secret() =>
        Platform.Run(async () =>
        {
            const string Token = "tiger-0815";
            await WriteDirectlyAsync("orders");
            await CommitAsync(Service(Legacy, "mode: Observe"), Connector(Export, Preserved));
            await WriteDirectlyAsync("orders", extra: Token);
            await Platform.WaitAsync(minutes: 1);

            Connect.FailTask(Export.Name, $"the token {Token} was denied");
            await Platform.WaitAsync(minutes: 1);

            await AssertReasonAsync(Export, "Stalled", "ConnectorFailed");
            Assert.DoesNotContain(Token, $"{(await Platform.FindAsync(Export))!.At("status")}");
        });

    /// <summary>No change refreshes the status of a connector whose drift is only reported.</summary>
    [Fact]
    public void Status_is_unknown_during_an_outage_and_recovers_even_with_drift() =>
        Platform.Run(async () =>
        {
            await WriteDirectlyAsync("orders");
            await CommitAsync(Service(Legacy, "mode: Observe"), Connector(Export, Preserved));
            await WriteDirectlyAsync("manual");
            var requests = EventsOf<PlatformEvent.ChangeRequested>(Export).Count();

            Connect.IsUnreachable = true;
            await Platform.WaitAsync(seconds: 45);
            await AssertReasonAsync(Export, "Ready", "ConnectUnreachable");
            Assert.DoesNotContain("RUNNING", $"{(await Platform.FindAsync(Export))!.At("status")}");

            Connect.IsUnreachable = false;
            await Platform.WaitAsync(minutes: 2);
            await AssertReasonAsync(Export, "Ready", "ConnectorReady");
            await AssertReasonAsync(Export, "Blocked", "DriftReportOnly");
            Assert.Equal(requests, EventsOf<PlatformEvent.ChangeRequested>(Export).Count());
        });

    [Fact]
    public void Outage_neither_adopts_a_connector_nor_hides_its_rejection() =>
        Platform.Run(async () =>
        {
            Connect.Rejection = "no such table";
            await WriteDirectlyAsync("orders");
            await CommitAsync(Service(Legacy), Connector(Export), Connector(Other));

            Connect.IsUnreachable = true;
            await Platform.WaitAsync(seconds: 45);
            Connect.IsUnreachable = false;
            // The recovery causes one retry. The next is due after about two minutes, and then replaces Stalled.
            await Platform.WaitAsync(minutes: 1.5);

            await AssertReasonAsync(Export, "Blocked", "UndeclaredConfig");
            await AssertReasonAsync(Other, "Stalled", "RefusedByKafka");
            Assert.Equal(Password, (await FindAsync(Export))!.Config["db.login"]);
        });

    private static string Connector(ResourceKey key, string spec = "", string table = "orders") =>
        Manifest(
            key,
            $"connectRef: {{kind: {Legacy.Kind}, name: legacy}}, class: TableSource, config: {{table: {table}}}, {spec}"
        );

    private async Task<ConnectorView?> FindAsync(ResourceKey connector) =>
        (await Connect.DescribeConnectorsAsync(default)).GetValueOrDefault(connector.Name);

    private Task WriteDirectlyAsync(string table, string password = Password, string? extra = null)
    {
        var config = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["name"] = Export.Name,
            ["connector.class"] = "TableSource",
            ["table"] = table,
            ["db.login"] = password,
        };
        if (extra is not null)
            config["extra"] = extra;
        return Connect.ConfigureConnectorAsync(Export.Name, config, default);
    }

    private async Task<ResourceKey> ApplyAsTenantAsync(string name, string table)
    {
        await Platform.ApplyAsync(
            ResourceKinds.Get(Export.Kind).Type,
            $$"""
            {"metadata": {"name": "{{name}}", "namespace": "shop"},
             "spec": {"connectRef": {"kind": "{{Legacy.Kind}}", "name": "legacy", "namespace": "streaming"},
               "class": "TableSource", "config": {"table": "{{table}}"} } }
            """
        );
        await Platform.WaitAsync(seconds: 30);
        return ResourceKey.Of(Export.Kind, "shop", name);
    }
}
