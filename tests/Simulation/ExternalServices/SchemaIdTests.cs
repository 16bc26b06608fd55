using GitOpsKafka.Cli.Simulation.Kafka.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

/// <summary>Tests registries of both kinds that lose their data or stop responding.</summary>
public sealed class SchemaIdTests : ServiceScenario
{
    private const string Own = "SchemaRegistry";
    private const string External = "ExternalSchemaRegistry";
    private const string Lost = "SchemaIdsLost";
    private const string Registered = "SchemaRegistered";

    private static readonly ResourceKey Orders = ResourceKey.Parse("Schema/streaming/orders-value");
    private static readonly ResourceKey Loans = ResourceKey.Parse("Schema/streaming/loans-value");
    private static readonly ResourceKey Returns = ResourceKey.Parse("Schema/streaming/returns-value");

    private ResourceKey _key = null!;

    private SimulatedRegistry Registry => (SimulatedRegistry)Platform.Environment.Kafka.ForRegistry(_key);

    [Theory]
    [InlineData(Own)]
    [SoakData(External)]
    public void Empty_registry_gets_no_schema_until_it_is_restored(string kind) => Run(kind, async () =>
        {
            var restore = Registry.LoseData();
            await CommitSchemasAsync(Subject(Orders, "a"), Subject(Loans, "b"), Subject(Returns, "c"));
            Platform.KillWorker();
            Platform.KillReconciler();
            await Platform.WaitAsync(minutes: 3);

            Assert.Empty((await Registry.DescribeAsync([], default)).Subjects);
            foreach (var key in new[] { Orders, Loans })
            {
                await AssertReasonAsync(key, "Blocked", Lost);
                Assert.Matches(
                    $"^{Lost}: .*restore the registry.*approve: schema-id-loss",
                    await ConditionAsync(key, "Ready")
                );
                Assert.Empty(EventsOf<PlatformEvent.ChangeUnblocked>(key));
            }

            restore();
            await Platform.WaitAsync(minutes: 3);

            await AssertReadyAsync(Orders, Loans, Returns);
            Assert.Equal(3, (await StatusAsync(Returns)).Id);
        });

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Id_of_a_removed_schema_is_not_assigned_again_until_its_loss_is_accepted(string kind) =>
        Run(kind, async () =>
        {
            await CommitSchemasAsync(Subject(Orders, "a"));
            await CommitSchemasAsync();
            Assert.Null(await Platform.FindAsync(Orders));
            Registry.LoseData();
            Platform.KillWorker();
            Platform.KillReconciler();

            await CommitSchemasAsync(Subject(Returns, "c"));
            await Platform.WaitAsync(minutes: 3);
            Assert.Empty(Registry.Subjects);
            Assert.Contains("has lost schema IDs", $"{EventsOf<PlatformEvent.ChangeBlocked>(Returns).Last()}");

            await CommitAsync(AcceptingManifest(), Subject(Returns, "c"));
            await Platform.WaitAsync(minutes: 2);
            await AssertReadyAsync(Returns);
        });

    [Theory]
    [InlineData(Own)]
    [SoakData(External)]
    public void Loss_is_accepted_only_by_an_approval_that_the_reconciler_has_seen_arrive(string kind) =>
        Run(kind, async () =>
        {
            Registry.LoseData();
            Platform.KillReconciler();
            await CommitAsync(AcceptingManifest(), Subject(Orders, "a"), Subject(Loans, "b"));
            await Platform.WaitAsync(minutes: 3);
            await AssertReasonAsync(Orders, "Blocked", Lost);

            await CommitSchemasAsync(Subject(Orders, "a"), Subject(Loans, "b"));
            await SimulatedApprover.AnnotateAsync(
                Platform.Environment.Kubernetes,
                ResourceKinds.ObjectOf(_key),
                "schema-id-loss until 2099-01-02"
            );
            await Platform.WaitAsync(minutes: 3);
            await AssertReadyAsync(Orders, Loans);
        });

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Backup_that_lacks_only_the_id_of_a_removed_schema_is_a_loss(string kind) => Run(kind, async () =>
        {
            await CommitSchemasAsync(Subject(Orders, "a"));
            var restore = Registry.LoseData();
            await RegisterDirectlyAsync(Orders, "a");

            await CommitSchemasAsync(Subject(Orders, "a"), Subject(Returns, "c"));
            await Platform.WaitAsync(minutes: 2);
            Assert.DoesNotContain(Returns.Name, Registry.Subjects.Keys);

            restore();
            await Platform.WaitAsync(minutes: 3);
            await AssertReadyAsync(Orders, Returns);
            Assert.Equal(3, (await StatusAsync(Returns)).Id);
        });

    [Theory]
    [InlineData(Own)]
    [SoakData(External)]
    public void Schemas_that_are_recreated_during_a_loss_are_not_registered(string kind) => Run(kind, async () =>
        {
            Registry.LoseData();
            foreach (var key in new[] { Orders, Loans })
                await Platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(key), null, default);
            await Platform.WaitAsync(minutes: 3);

            Assert.Empty(Registry.Subjects);
        });

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Each_value_of_the_annotation_accepts_one_loss(string kind) => Run(kind, async () =>
        {
            Registry.LoseData();
            await Platform.WaitAsync(minutes: 1);
            await AssertReasonAsync(Orders, "Ready", Lost);

            await CommitAsync(AcceptingManifest(), Subject(Orders, "a"), Subject(Loans, "b"));
            await Platform.WaitAsync(minutes: 2);
            await AssertReadyAsync(Orders, Loans);

            Registry.LoseData();
            await Platform.WaitAsync(minutes: 2);
            await AssertReasonAsync(Orders, "Ready", Lost);
            Assert.Empty((await Registry.DescribeAsync([], default)).Subjects);
        });

    [Theory]
    [InlineData(Own)]
    [InlineData(External)]
    [Trait("Category", "Soak")]
    public void Reassigned_id_of_an_earlier_version_is_a_loss(string kind) => Run(kind, async () =>
        {
            await CommitSchemasAsync(Subject(Orders, "a2"), Subject(Loans, "b"));
            Assert.Equal([1, 3], (await StatusAsync(Orders)).Ids!.Select(entry => entry.Id));

            // Producers fill the registry again, so that only the ID of the first version has another schema.
            var restore = Registry.LoseData();
            await RegisterDirectlyAsync(Orders, "other");
            await RegisterDirectlyAsync(Loans, "b");
            await RegisterDirectlyAsync(Orders, "a2");
            await Platform.WaitAsync(minutes: 3);

            Assert.Contains("ID 1 now belongs to another schema", await ConditionAsync(Orders, "Ready"));
            await AssertReasonAsync(Loans, "Blocked", Lost);

            restore();
            await Platform.WaitAsync(minutes: 2);
            await AssertReadyAsync(Orders, Loans);
        });

    [Theory]
    [InlineData(Own)]
    [SoakData(External)]
    public void Ready_is_unknown_during_an_outage_without_any_change(string kind) => Run(kind, async () =>
        {
            var requests = EventsOf<PlatformEvent.ChangeRequested>(Orders).Count();

            Registry.IsUnreachable = true;
            await Platform.WaitAsync(seconds: 30);
            Assert.True((await Platform.FindAsync(Orders))!.IsCondition("Ready", "Unknown"));
            await AssertReasonAsync(Orders, "Ready", "RegistryUnreachable");

            Registry.IsUnreachable = false;
            await Platform.WaitAsync(minutes: 1);
            await AssertReadyAsync(Orders, Loans);
            Assert.Equal(requests, EventsOf<PlatformEvent.ChangeRequested>(Orders).Count());
        });

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Subject_that_is_deleted_during_an_outage_is_drift(string kind) => Run(kind, async () =>
        {
            Registry.IsUnreachable = true;
            await Platform.WaitAsync(seconds: 30);
            Registry.IsUnreachable = false;
            await Registry.DeleteAsync(Loans.Name, default);
            await Platform.WaitAsync(minutes: 2);

            await AssertReadyAsync(Orders, Loans);
            Assert.NotEmpty(EventsOf<PlatformEvent.DriftDetected>(Loans));
            Assert.Contains(Loans.Name, (await Registry.DescribeAsync([], default)).Subjects.Keys);
        });

    [Fact]
    public void Status_of_an_earlier_release_gets_its_ids_without_a_change() => Run(External, async () =>
        {
            var requests = EventsOf<PlatformEvent.ChangeRequested>(Orders).Count();
            var json = (await Platform.FindAsync(Orders))!.ToNode();
            var earlier = await StatusAsync(Orders) with { Ids = null, SchemaHash = null };
            json["status"] = JsonSerializer.SerializeToNode(earlier, ResourceJson.Options);
            json["metadata"]!.AsObject().Remove("managedFields");
            var options = new ApplyOptions(MetadataKeys.StatusManager);
            await Platform.Environment.Kubernetes.ApplyStatusAsync(
                KubeObject.Of(ResourceKinds.Schemas, json),
                options,
                default
            );
            Assert.Null((await StatusAsync(Orders)).Ids);

            await Platform.WaitAsync(minutes: 1);

            Assert.NotNull(Assert.Single((await StatusAsync(Orders)).Ids!).Fingerprint);
            Assert.Equal(requests, EventsOf<PlatformEvent.ChangeRequested>(Orders).Count());
        });

    [Fact]
    public void Loss_that_only_one_check_sees_is_not_reported() => Run(External, async () =>
        {
            for (var replay = 0; replay < 3; replay++)
            {
                var restore = Registry.LoseData();
                await Platform.WaitAsync(seconds: 8);
                await AssertReadyAsync(Orders, Loans);
                restore();
                await Platform.WaitAsync(seconds: 25);
            }
        });

    private static string Text(string doc) => $$"""{"type":"string","doc":"{{doc}}"}""";

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Used_or_expired_approval_accepts_no_loss(string kind) => Run(kind, async () =>
        {
            await AcceptAsync("2099-01-01");
            await AcceptAsync("2099-01-02");
            Registry.LoseData();

            await AcceptAsync("2099-01-01");

            await AssertReasonAsync(Orders, "Ready", Lost);
            await AcceptAsync("2025-12-31");
            Assert.Empty(Registry.Subjects);
            await AcceptAsync("2099-01-03");
            await AssertReadyAsync(Orders, Loans);

            async Task AcceptAsync(string value)
            {
                await CommitAsync(AcceptingManifest(value), Subject(Orders, "a"), Subject(Loans, "b"));
                await Platform.WaitAsync(minutes: 2);
            }
        });

    /// <summary>Runs a scenario in which the orders have the ID 1, and the loans have the ID 2.</summary>
    private void Run(string kind, Func<Task> scenario)
    {
        _key = ResourceKey.Of(kind, "streaming", "shop");
        Platform.Run(async () =>
        {
            await CommitSchemasAsync(Subject(Orders, "a"));
            await CommitSchemasAsync(Subject(Orders, "a"), Subject(Loans, "b"));
            await AssertReadyAsync(Orders, Loans);
            await scenario();
        });
    }

    private string RegistryManifest() =>
        _key.Kind == Own ? Manifest(_key, "clusterRef: {name: orders}") : Service(_key);

    private string AcceptingManifest(string end = "2099-01-01") =>
        RegistryManifest()
            .Replace(
                "namespace: streaming",
                $"namespace: streaming, annotations: {{{MetadataKeys.Approve}: schema-id-loss until {end}}}"
            );

    private Task CommitSchemasAsync(params string[] schemas) => CommitAsync([RegistryManifest(), .. schemas]);

    private string Subject(ResourceKey key, string doc) =>
        Manifest(key, $"schemaRegistryRef: {{kind: {_key.Kind}, name: shop}}, schema: '{Text(doc)}'");

    private async Task<SchemaStatus> StatusAsync(ResourceKey key) =>
        ResourceJson.Read<Schema>((await Platform.FindAsync(key))!.Json).Status!;

    private async Task AssertReadyAsync(params ResourceKey[] keys)
    {
        foreach (var key in keys)
        {
            await AssertReasonAsync(key, "Ready", Registered);
            await AssertReasonAsync(key, "Blocked", null);
        }
    }

    private Task RegisterDirectlyAsync(ResourceKey key, string doc) =>
        Registry.RegisterAsync(
            new Schema
            {
                Spec = new SchemaSpec { Subject = key.Name, Schema = Text(doc) },
            },
            default
        );
}
