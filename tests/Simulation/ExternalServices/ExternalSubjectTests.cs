using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

public sealed class ExternalSubjectTests : ServiceScenario
{
    private const string Text = """{"type":"string"}""";
    private const string DocumentedText = """{"type":"string","doc":"An order."}""";
    private const string Number = """{"type":"long"}""";

    private static readonly ResourceKey Legacy = ResourceKey.Parse("ExternalSchemaRegistry/streaming/legacy");
    private static readonly ResourceKey Orders = ResourceKey.Parse("Schema/streaming/shop.orders-value");
    private static readonly ResourceKey Loans = ResourceKey.Parse("Schema/streaming/bank.loans-value");

    private ISchemaRegistry Registry => Platform.Environment.Kafka.ForRegistry(Legacy);

    [Fact]
    public void Observe_reports_a_newer_version_and_Manage_then_registers_the_missing_schema() =>
        Platform.Run(async () =>
        {
            await RegisterDirectlyAsync(Orders, Text);
            await CommitAsync(Service(Legacy, "mode: Observe"), Subject(Orders, Text), Subject(Loans, Number));
            await AssertReasonAsync(Legacy, "Ready", "Connected");
            await AssertReasonAsync(Orders, "Ready", "SchemaRegistered");
            await AssertReasonAsync(Loans, "Stalled", "SchemaNotRegistered");

            await RegisterDirectlyAsync(Orders, DocumentedText);
            await Platform.WaitAsync(minutes: 2);
            Assert.Contains("differs from the manifest in registry.version", await ConditionAsync(Orders, "Blocked"));
            Assert.Equal([Orders.Name], (await DescribeAsync()).Subjects.Keys);

            await CommitAsync(Service(Legacy), Subject(Orders, Text), Subject(Loans, Number));
            await Platform.WaitAsync(minutes: 2);
            await AssertReasonAsync(Loans, "Ready", "SchemaRegistered");
            await AssertReasonAsync(Orders, "Blocked", null);
            Assert.Contains("latest version get version 2", await ConditionAsync(Orders, "Ready"));
        });

    [Fact]
    public void Only_a_declared_level_and_an_owned_subject_are_managed() =>
        Platform.Run(async () =>
        {
            var registry = Service(Legacy, "ownership: {prefixes: [shop.]}");
            await Registry.SetCompatibilityAsync(Orders.Name, SchemaCompatibility.Full, default);
            await CommitAsync(registry, Subject(Orders, Text), Subject(Loans, Number));
            await AssertReasonAsync(Loans, "Ready", "NotOwned");
            Assert.Equal([Orders.Name], (await DescribeAsync()).Subjects.Keys);
            Assert.Equal(SchemaCompatibility.Full, (await DescribeAsync()).Levels[Orders.Name]);

            await CommitAsync(registry, Subject(Orders, Text, "compatibility: FORWARD"));
            await Registry.SetCompatibilityAsync(Orders.Name, SchemaCompatibility.None, default);
            await Registry.DeleteAsync(Orders.Name, default);
            await Platform.WaitAsync(minutes: 2);

            var view = await DescribeAsync();
            Assert.Equal(2, view.Subjects[Orders.Name]);
            Assert.Equal(SchemaCompatibility.Forward, view.Levels[Orders.Name]);
            Assert.Equal(2, Assert.Single(EventsOf<PlatformEvent.DriftDetected>(Orders)).Deltas.Length);
        });

    [Fact]
    public void Incompatible_schema_is_blocked_and_its_deletion_keeps_the_subject_of_others() =>
        Platform.Run(async () =>
        {
            var registry = Service(Legacy, "allowDeletion: true");
            await RegisterDirectlyAsync(Loans, Text);
            await CommitAsync(registry, Subject(Orders, Text), Subject(Loans, Number));
            await Platform.WaitAsync(minutes: 9);
            await AssertReasonAsync(Loans, "Blocked", "RefusedByRegistry");
            Assert.InRange(EventsOf<PlatformEvent.ChangeFailed>(Loans).Count(), 3, 7);
            await AssertReasonAsync(Orders, "Ready", "SchemaRegistered");

            await CommitAsync();

            Assert.Null(await Platform.FindAsync(Legacy));
            Assert.Equal([Loans.Name], (await DescribeAsync()).Subjects.Keys);
        });

    [Fact]
    public void Rejected_schema_leaves_the_level_of_its_subject() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy), Subject(Orders, Text, "compatibility: BACKWARD"));

            await CommitAsync(Service(Legacy), Subject(Orders, Number, "compatibility: FORWARD"));
            await Platform.WaitAsync(minutes: 2);

            await AssertReasonAsync(Orders, "Blocked", "RefusedByRegistry");
            Assert.Equal(SchemaCompatibility.Backward, (await DescribeAsync()).Levels[Orders.Name]);
            Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(Orders));
        });

    [Fact]
    public void Deletion_keeps_the_subject_by_default() =>
        Platform.Run(async () =>
        {
            await CommitAsync(Service(Legacy), Subject(Orders, Text));

            await CommitAsync(Service(Legacy));

            Assert.Null(await Platform.FindAsync(Orders));
            Assert.Equal("keepSubject", EventsOf<PlatformEvent.ChangeRequested>(Orders).Last().Effects[0].Kind);
            Assert.Equal([Orders.Name], (await DescribeAsync()).Subjects.Keys);
        });

    [Theory]
    [InlineData("Observe")]
    [SoakData("Manage")]
    public void Observed_subject_can_be_deleted_only_after_Manage_has_adopted_it(string firstMode) =>
        Platform.Run(async () =>
        {
            await RegisterDirectlyAsync(Orders, Text);
            await RegisterDirectlyAsync(Loans, Number);
            await CommitAsync(Service(Legacy, $"mode: {firstMode}"), Subject(Orders, Text), Subject(Loans, Number));
            await CommitAsync(Service(Legacy, "mode: Observe"), Subject(Orders, Text), Subject(Loans, Number));
            await Platform.WaitAsync(minutes: 2);

            await CommitAsync(Service(Legacy, "allowDeletion: true"), Subject(Orders, Text));
            await Platform.WaitAsync(minutes: 2);
            await CommitAsync(Service(Legacy, "allowDeletion: true"));

            Assert.Null(await Platform.FindAsync(Loans));
            Assert.Equal([Loans.Name], (await DescribeAsync()).Subjects.Keys);
            Assert.Empty(EventsOf<PlatformEvent.DriftDetected>(Orders));
        });

    private static string Subject(ResourceKey key, string schema, string spec = "") =>
        Manifest(key, $"schemaRegistryRef: {{kind: {Legacy.Kind}, name: legacy}}, schema: '{schema}', {spec}");

    private Task<RegistryView> DescribeAsync() => Registry.DescribeAsync([Orders.Name], default);

    private Task RegisterDirectlyAsync(ResourceKey key, string schema) =>
        Registry.RegisterAsync(
            new Schema
            {
                Spec = new SchemaSpec { Subject = key.Name, Schema = schema },
            },
            default
        );
}
