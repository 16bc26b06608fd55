namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class PlanPrinterTests
{
    [Fact]
    public void Drift_shows_the_changed_fields_and_their_manager()
    {
        var world = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster(), (key, json) =>
            {
                if (key.Name != "orders-brokers" || key.Type.Kind != "StatefulSet")
                    return;
                json["spec"]!["replicas"] = 2;
                json["metadata"]!["managedFields"] = System.Text.Json.Nodes.JsonNode.Parse(
                    """[{"manager":"kubectl-edit","operation":"Update","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:replicas":{}}}}]"""
                );
            });

        Assert.Equal(
            [
                "~ restore KafkaCluster/streaming/orders",
                "    StatefulSet/streaming/orders-brokers: spec.replicas: 2 → 3",
                "  effects",
                "    1. scale brokers 2 → 3",
                "    2. update StatefulSet/streaming/orders-brokers: spec.replicas",
                "  drift: changed by kubectl-edit",
            ],
            world.Plan().ToLines()
        );
    }

    [Fact]
    public void Summary_counts_a_broker_once_although_a_migration_restarts_it_twice()
    {
        var world = new World().Has(World.InZooKeeper()).HasNodesOf(World.InZooKeeper());
        var change = world.PlanOf(World.Cluster(version: "3.9.2")) with { Blocked = null };

        Assert.Matches(
            @"; 3 nodes to restart, with up to \d restarts in total$",
            PlanPrinter.Summary(new Plan("id", [change]))
        );
    }

    [Fact]
    public void Empty_plan_has_only_a_summary()
    {
        var plan = new World().Plan();

        Assert.Empty(plan.ToLines());
        Assert.Equal("no changes: the live state matches the desired state", PlanPrinter.Summary(plan));
    }

    [Theory]
    [InlineData("spec.partitions", "6", "12", "spec.partitions: 6 → 12")]
    [InlineData("spec.version", null, "\"4.2.1\"", "spec.version: absent → \"4.2.1\"")]
    [InlineData(
        "spec.config[ssl.key.password]",
        "\"hunter2\"",
        "\"hunter3\"",
        "spec.config[ssl.key.password]: \"<redacted>\" → \"<redacted>\""
    )]
    [InlineData(
        "spec.config[ssl.key.password]",
        "\"hunter2\"",
        null,
        "spec.config[ssl.key.password]: \"<redacted>\" → absent"
    )]
    [InlineData(
        "Secret/streaming/orders-brokers-certs: data[orders-brokers-0.pem]",
        "\"LS0t\"",
        "\"LS0u\"",
        "Secret/streaming/orders-brokers-certs: data[orders-brokers-0.pem]: \"<redacted>\" → \"<redacted>\""
    )]
    [InlineData(
        "StatefulSet/streaming/orders-brokers: spec.template.spec.containers[name=kafka].env[name=DB_PASSWORD].value",
        "\"hunter2\"",
        null,
        "StatefulSet/streaming/orders-brokers: "
            + "spec.template.spec.containers[name=kafka].env[name=DB_PASSWORD].value: \"<redacted>\" → absent"
    )]
    [InlineData(
        "spec.template.extraEnv[name=TZ].value",
        "\"UTC\"",
        "\"CET\"",
        "spec.template.extraEnv[name=TZ].value: \"UTC\" → \"CET\""
    )]
    [InlineData(
        "data[server.properties]",
        "\"a=1\\nb=2\\n\"",
        "\"a=1\\nb=2\\nc=3\\n\"",
        "data[server.properties]: text of 2 lines → text of 3 lines"
    )]
    public void Fields_are_abbreviated_and_redacted(string path, string? before, string? after, string line) =>
        Assert.Equal(line, PlanPrinter.Print(new FieldDelta(path, Json(before), Json(after))));

    [Fact]
    public void Secrets_inside_files_are_redacted()
    {
        var redacted = Redaction.Of(
            new FieldDelta("data[server.properties]", null, Json("\"port=9092\\nssl.key.password=hunter2\\n\""))
        );

        Assert.Equal("port=9092\nssl.key.password=<redacted>\n", redacted.After!.Value.GetString());
    }

    [Fact]
    public void Secrets_inside_containers_are_redacted()
    {
        const string Sidecar =
            """{"name":"backup","env":[{"name":"TZ","value":"UTC"},{"name":"DB_PASSWORD","value":"hunter2"},{"name":"DB_SECRET","value":"hunter2"}]}""";

        var redacted = Redaction.Of(
            new FieldDelta(
                "StatefulSet/streaming/orders-brokers: spec.template.spec.containers[name=backup]",
                Json(Sidecar),
                null
            )
        );

        Assert.Equal(
            Sidecar.Replace("hunter2", "<redacted>", StringComparison.Ordinal),
            redacted.Before!.Value.GetRawText()
        );
    }

    [Fact]
    public void Secrets_inside_listeners_are_redacted()
    {
        const string Listener =
            """{"authentication":{"type":"custom","config":{"ldap.url":"ldaps://a","ldap.token":"hunter2"}}}""";

        var redacted = Redaction.Of(new FieldDelta("spec.listeners[name=ldap]", null, Json(Listener)));

        Assert.Equal(Listener.Replace("hunter2", "<redacted>"), redacted.After!.Value.GetRawText());
    }

    private static JsonElement? Json(string? text) => text is null ? null : JsonElement.Parse(text);
}
