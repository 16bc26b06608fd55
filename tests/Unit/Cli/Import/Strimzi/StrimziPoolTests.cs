using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Import.Writing;
using GitOpsKafka.Clients.Hosting;

namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>Tests the names, IDs and roles of converted node pools. Each conversion must pass validation.</summary>
public sealed class StrimziPoolTests
{
    [Theory]
    [InlineData(null, null, 100, 200)]
    [InlineData("[0, 1, 2]", "[3, 4, 5]", 100, 200)]
    [InlineData("[10, 11, 12]", "[22, 20, 25]", 10, 20)]
    [InlineData("[10, 11, 12]", "[13, 14, 15]", 10, 100)]
    [InlineData("[0, 1, 2]", "[100, 101, 102]", 200, 100)]
    [InlineData("[997, 998, 999]", "[1500, 1501, 1502]", 100, 200)]
    [InlineData("[2000, 2001, 2002]", "[2147483645, 2147483646, 2147483647]", 2000, 100)]
    public void Pool_keeps_its_first_id_only_if_it_can_grow_from_there(string? a, string? b, int firstA, int firstB)
    {
        var result = Convert([Kafka(), Quorum(), Pool("b", nodeIds: b), Pool("a", nodeIds: a)]);

        Assert.Equal([firstA, firstB], PoolsOf(result).Select(pool => (int)pool["firstId"]!));
    }

    [Theory]
    [InlineData("[300-399]", null, 300)]
    [InlineData("[ 40, 50-59 ]", null, 40)]
    [InlineData("[300-399]", "[20, 21, 22]", 20)]
    [InlineData("[99999999999]", null, 100)]
    [InlineData("any", null, 100)]
    public void Annotation_sets_the_first_id_of_a_pool_without_a_status(string next, string? nodeIds, int firstId)
    {
        var pool = Pool("a", nodeIds: nodeIds);
        pool["metadata"]!["annotations"] = new JsonObject { ["strimzi.io/next-node-ids"] = next };

        var result = Convert([Kafka(), Quorum(), pool, Pool("b")]);

        Assert.Equal(firstId, (int)PoolsOf(result)[0]["firstId"]!);
    }

    [Theory]
    [InlineData("orders", "1a zone.a zone-a", "pool-1a zone-a zone-a2", 2)]
    [InlineData("orders-of-the-european-web-shop", "brokers-zone-a brokers-zone-b", "brokers-zone brokers-zon2", 2)]
    [InlineData("orders-of-the-european-web-shop-and-apps", "hot zone-a zone-b", "hot zon zo2", 2)]
    public void Invalid_pool_name_is_replaced_and_reported(string cluster, string names, string expected, int reported)
    {
        List<JsonNode> pools = [Quorum(), .. names.Split(' ').Select(name => Pool(name))];
        pools.ForEach(pool => pool["metadata"]!["labels"]!["strimzi.io/cluster"] = cluster);
        var kafka = Kafka();
        kafka["metadata"]!["name"] = cluster;

        var result = Convert([kafka, .. pools]);

        Assert.Equal(expected, string.Join(' ', PoolsOf(result).Select(pool => (string?)pool["name"])));
        Assert.Equal(reported, result.Omissions.Count(omission => omission.Field == "metadata.name"));
    }

    [Fact]
    public void Single_broker_pool_becomes_the_default_pool_whatever_its_ids_are()
    {
        var result = Convert([Kafka(), Quorum(), Pool("a", replicas: 4, nodeIds: "[100, 101, 102, 103]")]);

        Assert.Equal(4, (long)SpecOf(result)["brokers"]!["replicas"]!);
        Assert.Null(SpecOf(result)["brokerPools"]);
        Assert.Empty(result.Omissions);
        Assert.DoesNotContain(result.Notes, note => note.Contains("pools", StringComparison.Ordinal));
    }

    [Fact]
    public void Several_pools_with_both_roles_get_dedicated_controllers_and_are_reported()
    {
        string[] zones = ["zone-a", "zone-b", "zone-c"];

        var result = Convert([Kafka(), .. zones.Select(zone => Pool(zone, 1, roles: "controller broker"))]);

        Assert.Equal(3, (long)SpecOf(result)["controllers"]!["replicas"]!);
        Assert.Equal(zones, PoolsOf(result).Select(pool => $"{pool["storage"]!["volumes"]![0]!["class"]}"));
        Assert.Equal(zones.Select(_ => "spec.roles[0]"), result.Omissions.Select(omission => omission.Field ?? ""));
        Assert.Contains("KafkaNodePool shop/zone-a", Assert.Single(result.NextSteps).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Pools_beyond_the_limit_are_merged_into_the_default_pool_and_reported()
    {
        var result = Convert([Kafka(), Quorum(), .. Enumerable.Range(10, 18).Select(number => Pool($"rack{number}"))]);

        Assert.Equal(16, PoolsOf(result).Count);
        Assert.Equal(6, (long)SpecOf(result)["brokers"]!["replicas"]!);
        Assert.Equal(
            ["metadata.name", "metadata.name", "spec.storage.class"],
            result.Omissions.Select(omission => omission.Field)
        );
    }

    [Theory]
    [InlineData(true, "Delete")]
    [InlineData(false, null)]
    public void Controllers_retain_their_volumes_if_a_broker_pool_does(bool deletesAll, string? policy)
    {
        List<JsonNode> pools = [Quorum(), Pool("a"), Pool("b")];
        foreach (var pool in pools.Take(deletesAll ? 3 : 2))
            pool["spec"]!["storage"]!["deleteClaim"] = true;

        var result = Convert([Kafka(), .. pools]);

        Assert.Equal(policy, (string?)SpecOf(result)["controllers"]!["storage"]!["reclaimPolicy"]);
        Assert.Equal(!deletesAll, result.Omissions.Exists(omission => omission.Field == "spec.storage.deleteClaim"));
    }

    [Fact]
    public void Broker_pools_without_controllers_are_an_error()
    {
        var error = Assert.Throws<CommandException>(() => Convert([Kafka(), Pool("a"), Pool("b")]));

        Assert.Contains("has no controllers; add its KafkaNodePool", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(10, 32010, 20, 32020, 32000)]
    [InlineData(10, 32000, 20, 32001, null)]
    [InlineData(0, 32000, 1, 32001, null)]
    public void Each_broker_keeps_its_node_port(int a, int portA, int b, int portB, int? first)
    {
        var kafka = Kafka();
        var listener = kafka["spec"]!["kafka"]!["listeners"]![0]!;
        listener["type"] = "nodeport";
        listener["configuration"] = JsonNode.Parse(
            $$"""
            {"bootstrap": {"nodePort": 32100},
             "brokers": [{"broker": {{a}}, "nodePort": {{portA}} }, {"broker": {{b}}, "nodePort": {{portB}} }]}
            """
        );

        var result = Convert([kafka, Quorum(), Pool("a", 1, $"[{a}]"), Pool("b", 1, $"[{b}]")]);

        var external = SpecOf(result)["listeners"]![0]!["external"]!;
        Assert.Equal(first, (int?)external["brokerNodePort"]);
        Assert.Equal(
            first is null ? [portA, portB] : [],
            (external["brokers"]?.AsArray() ?? []).Select(broker => (int)broker!["nodePort"]!)
        );
        Assert.Empty(result.Omissions);
    }

    private static ImportResult Convert(List<JsonNode> objects)
    {
        var result = StrimziSamples.Convert(objects, "new", suffix: "");
        Assert.Empty(ManifestRenderer.Render(result.Manifests).SelectMany(file => file.Errors));
        return result;
    }

    private static JsonObject SpecOf(ImportResult result) => Assert.Single(result.Manifests).Spec;

    private static List<JsonNode> PoolsOf(ImportResult result) =>
        [.. SpecOf(result)["brokerPools"]!.AsArray().OfType<JsonNode>()];

    private static JsonNode Kafka() =>
        JsonNode.Parse(
            """
            {"apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "metadata": {"name": "orders", "namespace": "shop"},
             "spec": {"kafka": {"version": "4.2.1",
                                "listeners": [{"name": "tls", "port": 9093, "type": "internal", "tls": true}]}}}
            """
        )!;

    private static JsonNode Quorum() => Pool("quorum", roles: "controller");

    /// <summary>Returns a KafkaNodePool whose storage class has the name of the pool.</summary>
    private static JsonNode Pool(string name, int replicas = 3, string? nodeIds = null, string roles = "broker") =>
        JsonNode.Parse(
            $$"""
            {"apiVersion": "kafka.strimzi.io/v1", "kind": "KafkaNodePool",
             "metadata": {"name": "{{name}}", "namespace": "shop", "labels": {"strimzi.io/cluster": "orders"} },
             "spec": {"replicas": {{replicas}}, "roles": [{{string.Join(',', roles.Split(' ').Select(Quote))}}],
                      "storage": {"type": "persistent-claim", "size": "100Gi", "class": "{{name}}"} },
             "status": {"nodeIds": {{nodeIds ?? "null"}} } }
            """
        )!;

    private static string Quote(string text) => $"\"{text}\"";
}
