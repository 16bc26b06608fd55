using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Observation;

public sealed class MissingPodAnnotationsTests
{
    [Fact]
    public void Broker_advertises_its_node_port_on_the_address_of_its_own_node()
    {
        var missing = FindMissing(
            ClusterWithListeners("""{"name":"node","port":9094,"type":"nodeport"}"""),
            AllocateNodePort
        );

        Assert.Equal(
            ["NODE://10.0.0.10:31000", "NODE://10.0.0.11:31001", "NODE://10.0.0.12:31002"],
            missing.Select(annotations => annotations.Advertised)
        );
        Assert.Equal("node-1", missing[1].NodeName);
    }

    [Theory]
    [InlineData("""{"name":"node","port":9094,"type":"nodeport"}""", "NODE://203.0.113.1:31001")]
    [InlineData(
        """{"name":"node","port":9094,"type":"nodeport","external":{"addressType":"InternalIP"}}""",
        "NODE://10.0.0.11:31001"
    )]
    [InlineData(
        """{"name":"node","port":9094,"type":"nodeport","external":{"addressType":"ExternalDNS"}}""",
        "NODE://node-1.example.com:31001"
    )]
    [InlineData(
        """{"name":"node","port":9094,"type":"nodeport","external":{"addressType":"Hostname"}}""",
        "NODE://10.0.0.11:31001"
    )]
    public void Broker_advertises_the_node_address_of_the_configured_type(string listener, string expected)
    {
        var cluster = ClusterWithListeners(listener);
        var world = WithHostAddresses(new World().Has(cluster).HasNodesOf(cluster, AllocateNodePort))
            .Edit(
                key => key == cluster.Manifest.Key,
                json =>
                    json["status"]![HostAddresses.Field]![1]!["addresses"] = new JsonObject
                    {
                        ["InternalIP"] = "10.0.0.11",
                        ["ExternalIP"] = "203.0.113.1",
                        ["ExternalDNS"] = "node-1.example.com",
                    }
            );

        Assert.Equal(
            expected,
            MissingPodAnnotations.Of((KafkaCluster)cluster.Value, world.Observed).ElementAt(1).Advertised
        );
    }

    /// <summary>
    /// A broker that got the internal address in the meantime would have to restart to get the preferred address.
    /// </summary>
    [Fact]
    public void No_broker_gets_an_advertised_address_before_the_host_addresses_of_all_pods_are_recorded()
    {
        var cluster = ClusterWithListeners("""{"name":"node","port":9094,"type":"nodeport"}""");
        var world = WithHostAddresses(new World().Has(cluster).HasNodesOf(cluster, AllocateNodePort), brokers: 2);

        Assert.Empty(MissingPodAnnotations.Of((KafkaCluster)cluster.Value, world.Observed));
    }

    [Fact]
    public void Broker_waits_while_one_of_its_addresses_is_unknown()
    {
        var cluster = ClusterWithListeners(
            """{"name":"node","port":9094,"type":"nodeport"}""",
            """{"name":"lb","port":9095,"type":"loadbalancer"}"""
        );

        Assert.Empty(FindMissing(cluster, AllocateNodePort));
        Assert.Equal("NODE://10.0.0.10:31000,LB://lb-0.example.com:9095", FindMissing(cluster, (key, json) =>
            {
                AllocateNodePort(key, json);
                AssignLoadBalancer(key, json);
            })[0].Advertised);
    }

    [Fact]
    public void No_broker_gets_an_advertised_address_while_a_scheduled_pod_has_no_host_IP()
    {
        var cluster = ClusterWithListeners("""{"name":"node","port":9094,"type":"nodeport"}""");

        var world = WithHostAddresses(new World().Has(cluster).HasNodesOf(cluster, AllocateNodePort))
            .Edit(key => key.Name == "orders-brokers-2", json => (json["status"] as JsonObject)?.Remove("hostIP"));

        Assert.Empty(MissingPodAnnotations.Of((KafkaCluster)cluster.Value, world.Observed));
    }

    [Fact]
    public void Host_and_port_in_the_manifest_take_precedence()
    {
        var cluster = ClusterWithListeners(
            """{"name":"web","port":9096,"type":"ingress","tls":true,"external":{"bootstrapHost":"kafka.example.com","brokerHost":"b{id}.example.com"}}""",
            """{"name":"node","port":9094,"type":"nodeport","external":{"brokerHost":"n{id}.example.com","advertisedPort":19094}}"""
        );

        Assert.Equal(
            "WEB://b2.example.com:443,NODE://n2.example.com:19094",
            FindMissing(cluster, (_, _) => { })[2].Advertised
        );
    }

    [Fact]
    public void Broker_gets_its_rack_from_the_configured_topology_key()
    {
        var missing = FindMissing(
            Cluster(spec => spec["rack"] = new JsonObject { ["topologyKey"] = "example.com/row" }),
            (_, _) => { }
        );

        Assert.Equal(
            ["example.com/row", "example.com/row", "example.com/row"],
            missing.Select(annotations => annotations.TopologyKey)
        );
        Assert.All(missing, annotations => Assert.Null(annotations.Advertised));
    }

    [Fact]
    public void Broker_without_a_rack_or_external_listeners_needs_no_annotations() =>
        Assert.Empty(FindMissing(World.Cluster(), (_, _) => { }));

    [Fact]
    public void Broker_whose_address_changed_restarts_with_both_addresses_in_the_reason()
    {
        var cluster = ClusterWithListeners("""{"name":"node","port":9094,"type":"nodeport"}""");
        var world = WithHostAddresses(new World().HasInGit(cluster).Has(cluster).HasNodesOf(cluster, AllocateNodePort))
            .Annotate(ResourceType.Pods, "orders-brokers-1", "gitopskafka.io/advertised", "NODE://10.0.0.11:30999");

        var restart = Assert.Single(Assert.Single(world.Plan().Changes).Effects.OfType<ClusterEffect.RestartNodes>());

        Assert.Equal("orders-brokers-1", Assert.Single(restart.Pods));
        Assert.Equal(
            "external address NODE://10.0.0.11:30999 → NODE://10.0.0.11:31001",
            Assert.Single(restart.Reasons)
        );
    }

    [Fact]
    public void Pod_that_the_worker_has_marked_restarts_with_the_value_as_the_reason()
    {
        var cluster = World.Cluster();
        var world = new World()
            .HasInGit(cluster)
            .Has(cluster)
            .HasNodesOf(cluster)
            .MarkForRestart("orders-brokers-1", "the certificate it was started with");

        var restart = Assert.Single(Assert.Single(world.Plan().Changes).Effects.OfType<ClusterEffect.RestartNodes>());

        Assert.Equal("orders-brokers-1", Assert.Single(restart.Pods));
        Assert.Equal("the certificate it was started with", Assert.Single(restart.Reasons));
    }

    [Fact]
    public void Restart_annotation_of_a_user_plans_nothing_without_its_record()
    {
        var cluster = World.Cluster();
        var world = new World()
            .HasInGit(cluster)
            .Has(cluster)
            .HasNodesOf(cluster)
            .MarkForRestart("orders-brokers-1", "the certificate it was started with", manager: "kubectl-annotate");

        Assert.Empty(world.Plan().Changes);
    }

    /// <summary>The worker would otherwise never recognize its own mark, and set it again in each pass.</summary>
    [Fact]
    public void Restart_annotation_of_a_pod_without_managed_fields_needs_no_record()
    {
        var cluster = World.Cluster();
        var world = new World()
            .HasInGit(cluster)
            .Has(cluster)
            .HasNodesOf(cluster)
            .Annotate(ResourceType.Pods, "orders-brokers-1", "gitopskafka.io/restart-for", "new controllers")
            .Edit(key => key.Type == ResourceType.Pods, json => json["metadata"]!.AsObject().Remove("managedFields"));

        var restart = Assert.Single(Assert.Single(world.Plan().Changes).Effects.OfType<ClusterEffect.RestartNodes>());

        Assert.Equal("orders-brokers-1", Assert.Single(restart.Pods));
    }

    [Fact]
    public void Services_of_a_removed_listener_are_deleted()
    {
        var world = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster())
            .HasNodesOf(ClusterWithListeners("""{"name":"node","port":9094,"type":"nodeport"}"""), AllocateNodePort)
            .HasNodesOf(World.Cluster());

        Assert.Equal(
            [
                "delete Service/streaming/orders-node-0",
                "delete Service/streaming/orders-node-1",
                "delete Service/streaming/orders-node-2",
                "delete Service/streaming/orders-node-bootstrap",
            ],
            Assert
                .Single(world.Plan().Changes)
                .Effects.OfType<Effect.DeleteObject>()
                .Select(effect => effect.Describe())
        );
    }

    private static List<MissingPodAnnotations> FindMissing(
        DesiredResource cluster,
        Action<ObjectKey, JsonObject> edit
    ) =>
        [
            .. MissingPodAnnotations.Of(
                (KafkaCluster)cluster.Value,
                WithHostAddresses(new World().Has(cluster).HasNodesOf(cluster, edit)).Observed
            ),
        ];

    /// <summary>Records the address of the Kubernetes node of each broker in the status.</summary>
    private static World WithHostAddresses(World world, int brokers = 3)
    {
        var entries =
            from ordinal in Enumerable.Range(0, brokers)
            select JsonNode.Parse(
                $$"""{"podUid": "pod-{{ordinal}}", "addresses": {"InternalIP": "10.0.0.1{{ordinal}}"} }"""
            );
        return world.Edit(
            key => key == World.Cluster().Manifest.Key,
            json => json["status"]![HostAddresses.Field] = new JsonArray([.. entries])
        );
    }

    private static DesiredResource ClusterWithListeners(params string[] listeners) =>
        Cluster(spec => spec["listeners"] = new JsonArray([.. listeners.Select(listener => JsonNode.Parse(listener))]));

    private static DesiredResource Cluster(Action<JsonObject> edit)
    {
        var json = World.Cluster().Manifest.ToNode();
        edit(json["spec"]!.AsObject());
        return DesiredResource.FromManifest(KubeObject.Of(World.Cluster().Manifest.Key.Type, json));
    }

    /// <summary>Assigns a node port to a Service of type NodePort, as the API server does.</summary>
    private static void AllocateNodePort(ObjectKey key, JsonObject json)
    {
        if (key.Type == ResourceType.Services && json["spec"]!["type"]?.GetValue<string>() == "NodePort")
            json["spec"]!["ports"]![0]!["nodePort"] = int.TryParse(key.Name[^1..], out var ordinal)
                ? 31000 + ordinal
                : 30000;
    }

    private static void AssignLoadBalancer(ObjectKey key, JsonObject json)
    {
        if (key.Name.StartsWith("orders-lb-", StringComparison.Ordinal))
            json["status"]!["loadBalancer"] = new JsonObject
            {
                ["ingress"] = new JsonArray(new JsonObject { ["hostname"] = $"lb-{key.Name[^1]}.example.com" }),
            };
    }
}
