using GitOpsKafka.Cli.Simulation.Kafka.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

/// <summary>Orders reference addresses, which reference the cities.</summary>
public sealed class SchemaReferenceTests : ServiceScenario
{
    private const string Own = "SchemaRegistry";
    private const string External = "ExternalSchemaRegistry";

    private static readonly ResourceKey Orders = ResourceKey.Parse("Schema/streaming/orders");
    private static readonly ResourceKey Addresses = ResourceKey.Parse("Schema/streaming/addresses");
    private static readonly ResourceKey Cities = ResourceKey.Parse("Schema/streaming/cities");

    private ResourceKey _key = null!;

    private SimulatedRegistry Registry => (SimulatedRegistry)Platform.Environment.Kafka.ForRegistry(_key);

    [Theory]
    [InlineData(Own)]
    [SoakData(External)]
    public void Reference_follows_its_Schema_through_changes_and_a_revert(string kind) => Run(kind, async () =>
        {
            await CommitChainAsync(order: "a", city: "a");
            await AssertReferencedAsync(Addresses, 1);
            await AssertReferencedAsync(Orders, 1);

            await CommitChainAsync(order: "a", city: "b");
            await AssertReferencedAsync(Addresses, 1, 2);
            await AssertReferencedAsync(Orders, 1, 2);

            // The new order is never registered with the previous address.
            await CommitChainAsync(order: "b", city: "c");
            await AssertReferencedAsync(Orders, 1, 2, 3);

            await CommitChainAsync(order: "b", city: "a");
            await AssertReferencedAsync(Addresses, 1, 2, 3);
            await AssertReferencedAsync(Orders, 1, 2, 3, 1);
            Assert.Empty(Platform.Events.OfType<PlatformEvent.DriftDetected>());
        });

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Missing_version_is_named_until_the_reference_omits_it(string kind) => Run(kind, async () =>
        {
            await CommitSchemasAsync(Subject(Addresses, "a"), Subject(Orders, "a", "addresses, version: 3"));
            Assert.Matches(
                "^ReferenceNotRegistered: .*version 3 of subject addresses.*omit the version",
                await ConditionAsync(Orders, "Ready")
            );

            await CommitSchemasAsync(Subject(Addresses, "a"), Subject(Orders, "a", "addresses"));
            await AssertReferencedAsync(Orders, 1);
        });

    [Theory]
    [InlineData(Own)]
    [SoakData(External)]
    public void Reference_waits_for_its_Schema_and_ignores_the_versions_of_other_clients(string kind) =>
        Run(kind, async () =>
        {
            await RegisterAddressAsync("earlier");
            await CommitSchemasAsync(Subject(Orders, "a", "addresses"));
            Assert.Matches(
                "^ReferenceNotRegistered: .*subject addresses, which no Schema has registered",
                await ConditionAsync(Orders, "Ready")
            );

            await CommitSchemasAsync(Subject(Addresses, "a"), Subject(Orders, "a", "addresses"));
            await RegisterAddressAsync("later");
            await Platform.WaitAsync(minutes: 5);
            await AssertReferencedAsync(Orders, 2);
        });

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Schema_waits_while_the_schema_that_it_follows_is_rejected(string kind) => Run(kind, async () =>
        {
            await CommitSchemasAsync(Subject(Addresses, "a"), Subject(Orders, "a", "addresses"));
            var incompatible = Subject(Addresses, "b").Replace("\"string\"", "\"number\"");

            await CommitSchemasAsync(incompatible, Subject(Orders, "b", "addresses"));
            await AssertReasonAsync(Addresses, "Ready", "RefusedByRegistry");
            Assert.Single(Registry.Subjects[Orders.Name]);

            await CommitSchemasAsync(Subject(Addresses, "b"), Subject(Orders, "b", "addresses"));
            await AssertReferencedAsync(Orders, 1, 2);
        });

    [Theory]
    [SoakData(Own)]
    [InlineData(External)]
    public void Reference_follows_an_ID_that_has_a_lower_version_after_a_hard_deletion(string kind) =>
        Run(kind, async () =>
        {
            await CommitSchemasAsync(Subject(Cities, "a"), Subject(Addresses, "a"));
            await CommitSchemasAsync(Subject(Cities, "a"), Subject(Addresses, "b"));

            Registry.Subjects[Addresses.Name].Clear();
            await RegisterAddressAsync("b");
            await Platform.WaitAsync(minutes: 5);

            await CommitSchemasAsync(Subject(Cities, "a"), Subject(Addresses, "b"), Subject(Orders, "a", "addresses"));
            await AssertReferencedAsync(Orders, 1);
        });

    [Theory]
    [InlineData(Own)]
    [SoakData(External)]
    public void Schemas_that_kubectl_manages_are_registered_in_order(string kind) => Run(kind, async () =>
        {
            foreach (var description in new[] { "a", "b" })
            {
                await ApplyAsync(Cities, description);
                await ApplyAsync(Addresses, "address", Cities);
                await ApplyAsync(Orders, description, Addresses);
                await Platform.WaitAsync(minutes: 5);
            }

            await AssertReferencedAsync(Orders, 1, 2);
        });

    private static string Text(string description) => $$"""{"type": "string", "description": "{{description}}"}""";

    private void Run(string kind, Func<Task> scenario)
    {
        _key = ResourceKey.Of(kind, "streaming", "shop");
        Platform.Run(async () =>
        {
            await CommitSchemasAsync();
            await scenario();
        });
    }

    private Task CommitChainAsync(string order, string city) =>
        CommitSchemasAsync(
            Subject(Orders, order, "addresses"),
            Subject(Addresses, "address", "cities"),
            Subject(Cities, city)
        );

    private async Task CommitSchemasAsync(params string[] schemas)
    {
        await CommitAsync([
            _key.Kind == Own ? Manifest(_key, "clusterRef: {name: orders}") : Service(_key),
            .. schemas,
        ]);
        await Platform.WaitAsync(minutes: 3);
    }

    private string Subject(ResourceKey key, string description, string? reference = null) =>
        Manifest(
            key,
            $"schemaRegistryRef: {{kind: {_key.Kind}, name: shop}}, type: JSON, schema: '{Text(description)}'"
                + (reference is null ? "" : $", references: [{{name: part.json, subject: {reference}}}]")
        );

    private Task ApplyAsync(ResourceKey key, string description, ResourceKey? followed = null)
    {
        var references = followed is null
            ? ""
            : $$""", "references": [{"name": "part.json", "subject": "{{followed.Name}}"}]""";
        return Platform.ApplyAsync(
            ResourceKinds.Schemas,
            $$"""
            {"metadata": {"name": "{{key.Name}}", "namespace": "streaming"},
             "spec": {"schemaRegistryRef": {"kind": "{{_key.Kind}}", "name": "shop"}, "type": "JSON",
               "schema": {{JsonSerializer.Serialize(Text(description))}} {{references}} } }
            """
        );
    }

    private Task RegisterAddressAsync(string description) =>
        Registry.RegisterAsync(
            new Schema
            {
                Spec = new SchemaSpec
                {
                    Subject = Addresses.Name,
                    Type = SchemaType.Json,
                    Schema = Text(description),
                },
            },
            default
        );

    /// <param name="versions">The version that each version of the subject references.</param>
    private async Task AssertReferencedAsync(ResourceKey key, params int?[] versions)
    {
        await AssertReasonAsync(key, "Ready", "SchemaRegistered");
        await AssertReasonAsync(key, "Blocked", null);
        Assert.Equal(versions, Registry.Subjects[key.Name].Select(version => version.References[0].Version));
    }
}
