using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

public sealed class OffsetRequestTests : ServiceScenario
{
    private const string Reset = "offsets: {id: first, action: reset}";

    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalKafkaConnect/streaming/legacy");
    private static readonly ResourceKey Import = ResourceKey.Parse("KafkaConnector/streaming/import");

    private SimulatedConnect Connect => Platform.Environment.Connects.Group(Legacy);

    private string Offsets =>
        string.Join(' ', Connect.Offsets[Import.Name].Select(entry => entry.Offset.GetProperty("row").GetRawText()));

    private ObjectStore Store => Platform.Environment.Kubernetes.Store;

    private List<KubeObject> Records => [.. Store.List(ResourceType.KafkaOperations, null).Items];

    private string[] Results =>
        [
            .. Records
                .Select(record => $"{record.At("spec")?.Text("request")} {record.Status.Text("phase")}")
                .Order(StringComparer.Ordinal),
        ];

    private bool HasFailed => Connect.Connectors[Import.Name].Failure is not null;

    [Fact]
    public void Reset_happens_once_although_its_request_returns_and_the_resource_is_recreated() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            Advance(7);

            await CommitConnectorAsync(Reset);

            Assert.Equal("", Offsets);
            Assert.Equal("RUNNING", Connect.Connectors[Import.Name].State);
            Assert.Contains(
                "reset all offsets of connector import",
                string.Join("; ", EventsOf<PlatformEvent.ChangeApplied>(Import).Last().Effects)
            );
            Advance(9);
            await CommitConnectorAsync("");
            await CommitConnectorAsync(Reset);
            await CommitAsync(Service(Legacy));
            Assert.Null(await Platform.FindAsync(Import));
            await CommitConnectorAsync(Reset);
            await Platform.WaitAsync(minutes: 5);

            Assert.Equal("9", Offsets);
            Assert.Equal(["first Succeeded"], Results);
            await AssertReasonAsync(Import, "Ready", "ConnectorReady");
            Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(Import));
        });

    [Fact]
    public void Request_of_a_connector_that_was_created_in_the_mode_Observe_stays_skipped() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy, "mode: Observe"), Connector(Reset));
            await CommitAsync(Service(Legacy, "mode: Observe"), Connector($"tasksMax: 2, {Reset}"));

            await CommitConnectorAsync($"tasksMax: 2, {Reset}");
            await Platform.WaitAsync(minutes: 5);

            Assert.Equal(["first Skipped"], Results);
        });

    [Fact]
    public void Recreated_resource_does_not_apply_an_earlier_id() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            await CommitConnectorAsync(Reset);
            await CommitAsync(Service(Legacy));
            await CommitConnectorAsync("");
            Advance(9);

            await CommitConnectorAsync(Reset);

            Assert.Equal(("9", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));
            Assert.Equal("Succeeded", Assert.Single(EventsOf<PlatformEvent.OperationDecided>(Import)).Decision);
            await AssertReasonAsync(Import, "Ready", "ConnectorReady");
        });

    [Theory]
    [InlineData(null)]
    [InlineData("KafkaOperation")]
    [InlineData("KafkaConnector")]
    public void New_resource_skips_its_request_also_after_a_crash_and_an_edit(string? crashAfter) =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy));
            Advance(7);
            var hasCrashed = CrashWorkerAfter(written => written.Key.Type.Kind == crashAfter);

            await CommitConnectorAsync(Reset);
            await Platform.WaitAsync(minutes: 6);
            await CommitConnectorAsync($"config: {{table: orders}}, {Reset}");

            Assert.Equal(("7", crashAfter is not null), (Offsets, hasCrashed()));
            Assert.Equal(["first Skipped"], Results);
            await AssertReasonAsync(Import, "Ready", "ConnectorReady");
        });

    [Fact]
    public void Request_that_follows_the_creation_during_an_outage_is_not_skipped() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy));
            Advance(7);
            Connect.IsUnreachable = true;
            await CommitConnectorAsync("");
            Assert.NotNull(await Platform.FindAsync(Import));

            await CommitConnectorAsync(Reset);
            Connect.IsUnreachable = false;
            await Platform.WaitAsync(minutes: 10);

            Assert.Equal(("", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));
        });

    [Fact]
    public void Crash_after_the_result_resumes_the_connector_without_another_reset() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            Advance(7);
            var hasCrashed = CrashWorkerAfter(written =>
            {
                if (written.Status.Text("phase") != "Succeeded")
                    return false;
                Assert.Equal("", Offsets);
                Advance(9);
                return true;
            });

            await CommitConnectorAsync(Reset);
            await Platform.WaitAsync(minutes: 6);

            Assert.Equal(("9", "RUNNING", true), (Offsets, Connect.Connectors[Import.Name].State, hasCrashed()));
            Assert.Contains(
                "reset all offsets of connector import",
                string.Join("; ", EventsOf<PlatformEvent.ChangeApplied>(Import).Last().Effects)
            );
        });

    [Fact]
    public void Result_outlasts_an_edit_of_the_address_of_Connect() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            await CommitConnectorAsync(Reset);
            Advance(9);

            await CommitAsync(Service(Legacy).Replace("/api", "/v2"), Connector($"config: {{table: a}}, {Reset}"));
            await Platform.WaitAsync(minutes: 5);

            Assert.Equal(("9", "a"), (Offsets, Connect.Connectors[Import.Name].Config["table"]));
            Assert.Equal(["first Succeeded"], Results);
            await AssertReasonAsync(Import, "Ready", "ConnectorReady");
        });

    [Theory]
    [InlineData(null)]
    [SoakData("Waiting")]
    [InlineData("Running")]
    [SoakData("Succeeded")]
    public void Each_value_of_the_annotation_restarts_once(string? crashAfter) =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            var hasCrashed = CrashWorkerAfter(written =>
                written.Key.Type == ResourceType.KafkaOperations && written.Status.Text("phase") == crashAfter
            );

            Assert.True(await RestartsAsync("monday"));
            Assert.False(await RestartsAsync("monday"));
            Assert.True(await RestartsAsync("tuesday"));
            Assert.False(await RestartsAsync("monday"));

            Assert.Equal(crashAfter is not null, hasCrashed());
            Assert.Equal(["monday Succeeded", "tuesday Succeeded"], Results);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Requests_that_only_a_status_of_release_0_2_lists_do_not_run_again(bool crashes) =>
        Platform.Run(async () =>
        {
            var api = Platform.Environment.Kubernetes;
            await CommitConnectorAsync("");
            await CommitConnectorAsync(Reset);
            await RestartsAsync("monday");
            Advance(9);
            Connect.FailTask(Import.Name, "the database is down");
            await Platform.WaitAsync(minutes: 1);

            var live = (await Platform.FindAsync(Import))!;
            var stored = live.Key.NewObject();
            var status = stored["status"] = live.ToNode()["status"]!.DeepClone();
            status["restartedFor"] = "monday";
            status["offsetRequests"] = JsonNode.Parse(
                """
                [{"id": "created", "applied": false}, {"id": "canceled", "applied": false, "failure": "Canceled"},
                 {"id": "older", "applied": true}, {"id": "first", "applied": true}]
                """
            );
            foreach (var record in Records)
                await api.DeleteAsync(record.Key, null, default);
            var options = new ApplyOptions(MetadataKeys.StatusManager);
            await api.ApplyStatusAsync(KubeObject.Of(live.Key.Type, stored), options, default);
            var hasCrashed = CrashWorkerAfter(written => crashes && written.Key.Type == ResourceType.KafkaOperations);
            Platform.KillWorker();
            Platform.KillReconciler();
            await Platform.WaitAsync(minutes: 6);
            await CommitConnectorAsync("offsets: {id: older, action: reset}");
            await Platform.WaitAsync(minutes: 3);

            Assert.Equal(("9", true, crashes), (Offsets, HasFailed, hasCrashed()));
            Assert.Equal(
                ["canceled Unconfirmed", "created Skipped", "first Succeeded", "monday Succeeded", "older Succeeded"],
                Results
            );
            live = (await Platform.FindAsync(Import))!;
            Assert.Null(live.At("status", "offsetRequests") ?? live.At("status", "restartedFor"));
        });

    [Theory]
    [InlineData("3")]
    [InlineData("1798829083489000001")]
    [InlineData("1.5")]
    public void Stopped_connector_gets_its_exact_offset_and_stays_stopped(string row) =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("state: stopped");
            Advance(7);

            await CommitConnectorAsync(
                "state: stopped, offsets: {id: back, action: alter, offsets: [{partition: {table: orders}, offset: "
                    + $"{{row: {row}}}}}]}}"
            );

            Assert.Equal(row, Offsets);
            Assert.Equal("STOPPED", Connect.Connectors[Import.Name].State);
            await AssertReasonAsync(Import, "Ready", "ConnectorReady");
        });

    [Fact]
    public void Reset_that_waited_for_Connect_needs_a_valid_newest_commit() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            Advance(7);
            Connect.IsUnreachable = true;
            await CommitConnectorAsync(Reset);

            Platform.PushInvalid();
            await Platform.WaitAsync(seconds: 10);
            Connect.IsUnreachable = false;
            await Platform.WaitAsync(minutes: 10);
            Assert.Equal(("7", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));

            await CommitConnectorAsync(Reset);
            await Platform.WaitAsync(minutes: 1);
            Assert.Equal(("", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));
        });

    [Fact]
    public void Request_that_the_connector_refuses_can_be_corrected_under_its_id() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            Advance(7);
            Connect.FailsOffsetChanges = true;
            await CommitConnectorAsync(Reset);

            await CommitConnectorAsync(
                "offsets: {id: first, action: alter, offsets: [{partition: {table: orders}, offset: {row: 3}}]}"
            );
            Connect.FailsOffsetChanges = false;
            await Platform.WaitAsync(minutes: 10);

            Assert.Equal(("3", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));
            Assert.Equal(
                ["1 Withdrawn", "2 Succeeded"],
                EventsOf<PlatformEvent.OperationDecided>(Import).Select(found => $"{found.Attempt} {found.Decision}")
            );
            await AssertReasonAsync(Import, "Ready", "ConnectorReady");
        });

    [Fact]
    public void Running_record_of_release_0_2_continues_in_a_record_with_parameters() =>
        Platform.Run(async () =>
        {
            var api = Platform.Environment.Kubernetes;
            await CommitConnectorAsync("");
            Advance(7);
            Connect.FailsOffsetChanges = true;
            await CommitConnectorAsync(Reset);

            var running = KafkaOperation.Read(Assert.Single(Records))!;
            var old = running with { Spec = running.Spec with { Parameters = null }, Live = null };
            await api.DeleteAsync(running.Key, null, default);
            await api.ApplyAsync(old.ToObject(), new ApplyOptions(MetadataKeys.FieldManager), default);
            Platform.KillWorker();
            Connect.FailsOffsetChanges = false;
            await Platform.WaitAsync(minutes: 10);

            Assert.Equal(("", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));
            Assert.Equal(["first Succeeded", "first Withdrawn"], Results);
        });

    [Fact]
    public void Used_id_with_other_offsets_is_blocked() =>
        Platform.Run(async () =>
        {
            await CommitConnectorAsync("");
            await CommitConnectorAsync(Reset);

            await CommitConnectorAsync("offsets: {id: first, action: alter, offsets: [{partition: {table: orders}}]}");

            await AssertReasonAsync(Import, "Blocked", "ResetIdReused");
        });

    [Fact]
    public void Canceled_request_needs_a_user_until_it_is_removed() =>
        Platform.Run(async () =>
        {
            var api = Platform.Environment.Kubernetes;
            await CommitConnectorAsync("");
            await CommitConnectorAsync(Reset);
            await CommitAsync(Service(Legacy));
            await CommitConnectorAsync("");
            Advance(9);

            // Without its record, the request waits for an approval.
            var record = Assert.Single(api.Store.List(ResourceType.KafkaOperations, null).Items).Key;
            await api.DeleteAsync(record, null, default);
            await CommitConnectorAsync(Reset);
            var cancel = JsonNode.Parse("""{"metadata": {"annotations": {"gitopskafka.io/cancel": "true"}}}""");
            await api.PatchAsync(record, cancel!.AsObject(), "kubectl", default);
            await Platform.WaitAsync(minutes: 7);

            var work = RemainingWork.ReportedBy((await Platform.FindAsync(Import))!)!;
            Assert.Equal(("9", "OffsetRequestFailed", ReasonClass.UserAction), (Offsets, work.Reason.Code, work.Class));
            await CommitConnectorAsync("");
            await AssertReasonAsync(Import, "Ready", "ConnectorReady");
        });

    [Fact]
    public void Renamed_resource_continues_a_waiting_request() =>
        Platform.Run(async () =>
        {
            var api = Platform.Environment.Kubernetes;
            var renamed = ResourceKey.Parse("KafkaConnector/streaming/renamed");
            await CommitConnectorAsync("");
            Advance(9);

            // A reconciler that has not seen the request arrive asks for an approval.
            Platform.KillReconciler();
            await CommitConnectorAsync(Reset);
            await AssertReasonAsync(Import, "Ready", "ApprovalRequired");
            var spec = $"connectRef: {{kind: {Legacy.Kind}, name: legacy}}, class: com.example.Source, {Reset}";
            await CommitAsync(Service(Legacy), Manifest(renamed, $"connectorName: {Import.Name}, {spec}"));
            await Platform.WaitAsync(minutes: 5);

            Assert.Equal("9", Offsets);
            await AssertReasonAsync(renamed, "Ready", "ApprovalRequired");
            Assert.Equal(["first Waiting", "first Withdrawn"], Results);
            var record = Records.Select(live => KafkaOperation.Read(live)!).Single(found => found.IsWaiting);
            var approval = new JsonObject { [MetadataKeys.Approve] = $"{record.ApprovalResult} until 2099-01-01" };
            var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = approval } };
            await api.PatchAsync(record.Key, patch, "kubectl", default);
            await Platform.WaitAsync(minutes: 7);
            Assert.Equal(("", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));
            await AssertReasonAsync(renamed, "Ready", "ConnectorReady");
        });

    [Fact]
    public void Record_that_is_restored_as_running_does_not_repeat_its_write() =>
        Platform.Run(async () =>
        {
            var api = Platform.Environment.Kubernetes;
            await CommitConnectorAsync("");
            await CommitConnectorAsync(Reset);
            await CommitAsync(Service(Legacy));
            await CommitConnectorAsync("state: stopped");
            Advance(9);

            // With this time, the worker does not settle the record before its request is back.
            var running = JsonNode.Parse("""{"status": {"phase": "Running", "updatedAt": "2099-01-01T00:00:00Z"}}""");
            var record = Assert.Single(api.Store.List(ResourceType.KafkaOperations, null).Items).Key;
            await api.PatchAsync(record, running!.AsObject(), "restore", default);
            await CommitConnectorAsync($"state: stopped, {Reset}");

            Assert.Equal("9", Offsets);
            Assert.Equal("ApprovalRequired", (await api.GetAsync(record, default))!.At("status")?.Text("reason"));
        });

    /// <summary>Connect also reports a failure if it has changed the offsets and then times out.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Request_that_ends_in_its_second_attempt_is_unconfirmed(bool isCanceled) =>
        Platform.Run(async () =>
        {
            var api = Platform.Environment.Kubernetes;
            await CommitConnectorAsync("");
            Advance(7);
            Connect.FailsOffsetChanges = true;
            await CommitConnectorAsync(Reset);
            Connect.Offsets[Import.Name] = [];

            // Without its first request, the next worker cannot distinguish the record from a restored one.
            Platform.KillReconciler();
            await CommitConnectorAsync($"config: {{table: orders}}, {Reset}");
            Platform.KillWorker();
            await CommitConnectorAsync($"config: {{table: refunds}}, {Reset}");
            var record = Assert.Single(api.Store.List(ResourceType.KafkaOperations, null).Items);
            Assert.Equal("ApprovalRequired", record.At("status")?.Text("reason"));

            var cancel = JsonNode.Parse("""{"metadata": {"annotations": {"gitopskafka.io/cancel": "true"}}}""");
            if (isCanceled)
                await api.PatchAsync(record.Key, cancel!.AsObject(), "kubectl", default);
            else
                await CommitConnectorAsync("");
            await Platform.WaitAsync(minutes: 1);

            Assert.Equal("Unconfirmed", Assert.Single(EventsOf<PlatformEvent.OperationDecided>(Import)).Decision);
        });

    [Fact]
    public void Edit_outside_Git_needs_an_approval() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy));
            await ApplyAsync("");
            Advance(9);

            await ApplyAsync(""", "offsets": {"id": "first", "action": "reset"}""");

            Assert.Equal(("9", "RUNNING"), (Offsets, Connect.Connectors[Import.Name].State));
            await AssertReasonAsync(Import, "Ready", "ApprovalRequired");

            async Task ApplyAsync(string fields)
            {
                await Platform.ApplyAsync(
                    ResourceKinds.Connectors,
                    $$"""
                    {"metadata": {"name": "import", "namespace": "streaming"},
                     "spec": {"connectRef": {"kind": "{{Legacy.Kind}}", "name": "legacy"},
                       "class": "com.example.Source" {{fields}} } }
                    """
                );
                await Platform.WaitAsync(minutes: 2);
            }
        });

    private void Advance(int row) =>
        Connect.Offsets[Import.Name] = [
            new ConnectorOffset(
                JsonElement.Parse("""{"table": "orders"}"""),
                JsonElement.Parse($$"""{"row": {{row}}}""")
            ),
        ];

    /// <returns>Reports whether the first matching write has occurred.</returns>
    private Func<bool> CrashWorkerAfter(Predicate<KubeObject> matches)
    {
        var hasCrashed = false;
        Store.Subscribe(change =>
        {
            if (hasCrashed || !matches(change.Object))
                return;
            hasCrashed = true;
            Platform.KillWorker();
        });
        return () => hasCrashed;
    }

    /// <summary>Fails a task, sets the annotation as kubectl would, and returns whether that task runs again.</summary>
    private async Task<bool> RestartsAsync(string value)
    {
        Connect.FailTask(Import.Name, "the database is down");
        var annotations = new JsonObject { [NodeAnnotations.RestartReason] = value };
        var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
        await Platform.Environment.Kubernetes.PatchAsync(ResourceKinds.ObjectOf(Import), patch, "kubectl", default);
        await Platform.WaitAsync(minutes: 6);
        return !HasFailed;
    }

    private Task CommitConnectorAsync(string spec) => CommitAsync(Service(Legacy), Connector(spec));

    private static string Connector(string spec) =>
        Manifest(Import, $"connectRef: {{kind: {Legacy.Kind}, name: legacy}}, class: com.example.Source, {spec}");
}
