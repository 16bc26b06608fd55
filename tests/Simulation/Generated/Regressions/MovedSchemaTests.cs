namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class MovedSchemaTests
{
    /// <summary>The registry has been asked about the subject, but only about the schema of the predecessor.</summary>
    [Fact]
    public void New_schema_of_a_subject_that_moves_to_a_new_tenant_is_not_reported_as_accepted()
    {
        var history = new WrittenHistory("external-registry");
        var manifests = history.Manifests;
        var old = manifests.Keys.First(key => key.Kind == "Schema");
        var registry = manifests.Get(manifests.Keys.First(key => key.Kind == "ExternalSchemaRegistry"));
        registry["spec"]!["tenants"] = JsonNode.Parse($$"""[{"namespaces": ["shop"], "prefixes": ["{{old.Name}}"]}]""");
        var moved = manifests.Get(old);
        moved["metadata"]!["namespace"] = "shop";
        moved["spec"]!["schemaRegistryRef"]!["namespace"] = old.Namespace;
        moved["spec"]!["schema"] = """{"type": "record", "name": "Order", "fields": []}""";

        var steps = history.Commit(manifests.Without(old).With(registry).With(moved)).Run();

        Assert.Contains(steps[1].Preview!.Unchecked, line => line.Contains(old.Name, StringComparison.Ordinal));
    }
}
