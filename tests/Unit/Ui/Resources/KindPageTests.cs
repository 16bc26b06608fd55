using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

/// <summary>Tests the pages of users, connectors, schemas, backups, restores, sources and other kinds.</summary>
public sealed class KindPageTests : ResourceConsole
{
    private const string FromPlatform = $$""" "labels": { "{{MetadataKeys.Source}}": "platform" }, """;

    [Fact]
    public async Task User_ACLs_are_compared_with_Kafka()
    {
        await ApplyAsync(
            "KafkaUser/streaming/billing",
            """
            "clusterRef": { "name": "orders" }, "authentication": { "type": "scram-sha-512" },
            "quotas": { "producerByteRate": "1Mi" },
            "acls": [{ "resource": { "type": "topic", "name": "orders" }, "operations": ["Read", "Write"] }]
            """
        );
        var read = new AclBinding(new AclResource { Name = "orders" }, AclOperation.Read, AclPermission.Allow, "*");
        await Admin.AddAclsAsync(
            "billing",
            [read, read with { Operation = AclOperation.Delete }],
            CancellationToken.None
        );
        await PollAsync();

        var page = await Host.GetPageAsync("/users/streaming/billing");

        Assert.Equal(
            [
                "topic|orders|literal|Read|Allow|*|Applied",
                "topic|orders|literal|Write|Allow|*|Missing",
                "topic|orders|literal|Delete|Allow|*|Not in the manifest",
            ],
            RowsOf(page, "#acls")
        );
        Assert.Contains("1 MiB/s per broker", page.QuerySelectorAll(".facts dd").Select(TextOf));
        Assert.Equal(
            ["billing|ready|streaming|orders|scram-sha-512|–|2"],
            RowsOf(await Host.GetPageAsync("/users"), "main")
        );
    }

    [Fact]
    public async Task Connector_shows_task_errors_as_text_and_no_secret()
    {
        await ApplyAsync(
            "KafkaConnector/streaming/archive",
            """
            "connectRef": { "name": "connect" }, "class": "com.example.JdbcSink", "tasksMax": 2,
            "config": { "connection.password": "hunter2", "connection.url": "jdbc:postgresql://shop:hunter2@db/shop",
                        "topics": "orders.v1" }
            """,
            $$"""
            "state": "RUNNING", "conditions": [{{Ready()}}],
            "tasks": [{ "id": 0, "state": "RUNNING" }, { "id": 1, "state": "FAILED", "error": "{{Markup}}" }]
            """,
            $$""" "annotations": { "{{MetadataKeys.AppliedSpec}}": "{\"key\":\"hunter2\"}" }, """
        );

        var page = await Host.GetPageAsync("/connectors/streaming/archive");

        Assert.Equal(["0|running|–|–", $"1|failed|–|{Markup}"], RowsOf(page, "#tasks"));
        Assert.Null(page.QuerySelector("main img"));
        Assert.Equal(
            ["connection.password|<redacted>", "connection.url|<redacted>", "topics|orders.v1"],
            RowsOf(page, "#configuration")
        );
        foreach (
            var url in new[]
            {
                "/connectors",
                "/connectors/streaming/archive",
                "/resources/KafkaConnector/streaming/archive",
            }
        )
            Assert.DoesNotContain("hunter2", await BothFormsAsync(url), StringComparison.Ordinal);
        Assert.Equal(
            ["archive|ready|streaming|connect|JdbcSink|running|1 of 2|1"],
            RowsOf(await Host.GetPageAsync("/connectors?q=jdbc"), "main")
        );
    }

    [Fact]
    public async Task Schema_shows_its_definition_as_text_and_links_its_references()
    {
        const string Registry = """ "schemaRegistryRef": { "name": "shop" }, "type": "AVRO", """;
        await ApplyAsync("Schema/streaming/address", $$""" {{Registry}} "schema": "{}" """);
        await ApplyAsync(
            "Schema/streaming/order",
            $$"""
            {{Registry}} "schema": "{{Markup}}", "compatibility": "FULL",
            "references": [{ "name": "Address", "subject": "address", "version": 1 }]
            """,
            $""" "id": 1200, "version": 3, "conditions": [{Ready()}] """
        );

        var page = await Host.GetPageAsync("/schemas/streaming/order");

        Assert.Equal(Markup, TextOf(page.QuerySelector("#definition code")));
        Assert.Equal("/schemas/streaming/address", page.QuerySelector("#references a")!.GetAttribute("href"));
        Assert.Equal(
            "order|ready|streaming|shop|AVRO|FULL|3|1200",
            RowsOf(await Host.GetPageAsync("/schemas?sort=version"), "main")[0]
        );
    }

    [Fact]
    public async Task Backup_shows_its_age_gaps_and_restores_and_is_linked_from_its_topics()
    {
        await AddTopicAsync("orders.v1");
        await ApplyAsync(
            "KafkaBackup/streaming/nightly",
            """ "clusterRef": { "name": "orders" }, "storage": { "s3": { "bucket": "kafka", "prefix": "orders" } } """,
            $$"""
            "conditions": [{{Ready()}}], "topics": 1, "lagRecords": 40, "gapCount": 1,
            "lastRecoverablePoint": { "checkpoint": 7, "time": "2026-03-01T11:55:00Z", "hash": "ab" },
            "gaps": [{ "topic": "orders.v1", "partition": 1, "fromOffset": 10, "toOffset": 25,
                       "detectedAt": "2026-03-01T11:00:00Z" }]
            """
        );
        await ApplyAsync(
            "KafkaRestore/streaming/undo",
            """ "clusterRef": { "name": "orders" }, "backupRef": { "name": "nightly" } """,
            $""" "phase": "Restoring", "restoredRecords": 250, "totalRecords": 1000, "warnings": ["{Markup}"] """
        );

        var backup = await Host.GetPageAsync("/backups/streaming/nightly");
        var restore = await Host.GetPageAsync("/restores/streaming/undo");

        Assert.Equal(
            ["nightly|ready|streaming|orders|5m ago|–|1|40|1"],
            RowsOf(await Host.GetPageAsync("/backups"), "main")
        );
        Assert.Contains("s3://kafka/orders", backup.QuerySelectorAll(".facts dd").Select(TextOf));
        Assert.Equal(["orders.v1-1|60m ago|10|15"], RowsOf(backup, "#gaps"));
        Assert.Equal(["undo|orders|Restoring|250|–"], RowsOf(backup, "#restores"));
        Assert.Equal("25", restore.QuerySelector("#progress progress")!.GetAttribute("value"));
        Assert.Null(restore.QuerySelector("main img"));
        Assert.Single(RowsOf(await Host.GetPageAsync("/restores"), "main"));
        Assert.Contains("/backups/streaming/nightly", await Host.GetTextAsync("/topics/streaming/orders.v1"));

        Host.Viewer = new Viewer([new("KafkaTopic", null)]);
        Assert.DoesNotContain("nightly", await BothFormsAsync("/topics/streaming/orders.v1"));
    }

    [Fact]
    public async Task Source_lists_and_counts_only_the_resources_that_the_viewer_may_read()
    {
        const string Spec = """ "clusterRef": { "name": "orders" } """;
        await ApplyAsync("GitSource/gitopskafka/platform", """ "url": "https://git.example.org/kafka.git" """);
        await ApplyAsync("KafkaTopic/payments/invoices", Spec, metadata: FromPlatform);
        await ApplyAsync("KafkaTopic/streaming/refunds", Spec, $""" "conditions": [{Ready("False")}] """, FromPlatform);
        await ApplyAsync("KafkaTopic/streaming/manual", Spec);

        var all = await Host.GetPageAsync("/sources/gitopskafka/platform");
        Host.Viewer = Viewer.OfNamespaces("gitopskafka", "payments");
        var limited = await Host.GetPageAsync("/sources/gitopskafka/platform");

        Assert.Equal(["refunds", "invoices"], all.QuerySelectorAll("#resources .resource a").Select(TextOf));
        Assert.Equal("Managed resources 1 of 2 ready", TextOf(all.QuerySelector("#resources .card-header")));
        Assert.Equal("Managed resources 1 of 1 ready", TextOf(limited.QuerySelector("#resources .card-header")));
        Assert.DoesNotContain("refunds", await BothFormsAsync("/sources/gitopskafka/platform"));
    }

    [Fact]
    public async Task Problem_of_the_source_appears_only_for_viewers_of_the_source()
    {
        const string Url = "/topics/streaming/refunds";
        await ApplyAsync(
            "GitSource/gitopskafka/platform",
            """ "url": "https://git.example.org/kafka.git" """,
            $""" "conditions": [{Ready("False", "SourceUnreadable", "the token has expired")}] """
        );
        await ApplyAsync(
            "KafkaTopic/streaming/refunds",
            """ "clusterRef": { "name": "orders" } """,
            metadata: FromPlatform
        );
        Assert.Contains("the token has expired", await BothFormsAsync(Url));

        Host.Viewer = Viewer.OfNamespaces("streaming");

        Assert.DoesNotMatch("token has expired|/sources/", await BothFormsAsync(Url));
    }

    [Fact]
    public async Task Own_repository_of_the_reconciler_is_a_source_even_with_a_corrupt_status()
    {
        var json = JsonElement.Parse(
            $$"""
            { "apiVersion": "v1", "kind": "ConfigMap",
              "data": { "name": "main", "status": "{\"conditions\":[null]}" },
              "metadata": { "namespace": "gitopskafka", "name": "gitopskafka-repository",
                            "labels": { "{{MetadataKeys.Cluster}}": "repository" } } }
            """
        );
        await WaitForCacheAsync(await StoreAsync(KubeObject.Of(ResourceType.ConfigMaps, json)));

        var link = (await Host.GetPageAsync("/resources/GitSource")).QuerySelector("tbody a")!.GetAttribute("href")!;

        Assert.Equal("/sources/gitopskafka/main", link);
        Assert.Contains("Set in the configuration of the reconciler", await Host.GetTextAsync(link));
    }

    [Fact]
    public async Task Kind_without_a_page_of_its_own_shows_its_columns_conditions_and_manifest()
    {
        await ApplyAsync(
            "RestProxy/streaming/gateway",
            """ "clusterRef": { "name": "orders" }, "replicas": 2 """,
            $""" "readyReplicas": 1, "conditions": [{Ready("False", "PodsNotReady", Markup)}] """
        );

        var page = await Host.GetPageAsync("/resources/RestProxy/streaming/gateway");

        Assert.Equal(Markup, TextOf(page.QuerySelector("#conditions p")));
        Assert.Null(page.QuerySelector("main img"));
        Assert.Contains("  replicas: 2\n", page.QuerySelector("#manifest code")!.TextContent, StringComparison.Ordinal);
        Assert.DoesNotMatch("managedFields|status", TextOf(page.QuerySelector("#manifest code")));
        Assert.Equal(
            ["gateway|not ready|streaming|orders|2|1"],
            RowsOf(await Host.GetPageAsync("/resources/RestProxy?sort=-Pods"), "main")
        );
        Assert.NotNull((await Host.GetPageAsync(ClusterUrl)).QuerySelector("a[href^='/resources/RestProxy?']"));
    }

    [Fact]
    public async Task Resource_that_does_not_match_its_schema_still_has_a_row_and_a_page()
    {
        await ApplyAsync(
            "KafkaTopic/streaming/huge",
            """ "clusterRef": { "name": "orders" }, "partitions": 9999999999 """
        );

        var row = Assert.Single(RowsOf(await Host.GetPageAsync("/topics?sort=partitions"), "main"));
        var page = await Host.GetPageAsync("/topics/streaming/huge");

        Assert.EndsWith("The resource does not match the schema of its kind.", row, StringComparison.Ordinal);
        Assert.Contains("9999999999", TextOf(page.QuerySelector("#manifest details[open]")), StringComparison.Ordinal);
    }
}
