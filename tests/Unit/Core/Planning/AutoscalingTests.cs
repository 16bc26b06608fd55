namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests a cluster whose manifest omits the number of brokers.</summary>
public sealed class AutoscalingTests
{
    private static readonly DesiredResource Autoscaled = Cluster("\"controllers\":{\"replicas\":3},");

    [Theory]
    [InlineData(5, "scale brokers 3 → 5", "rebalance replicas onto brokers 3, 4")]
    [InlineData(2, "scale brokers 3 → 2", "move any replicas on broker 2 to the other brokers")]
    public void Plan_follows_external_scaling_and_moves_the_data(int replicas, string scale, string dataMove)
    {
        var change = Assert.Single(
            ScaledBy(Autoscaled, replicas, "kube-controller-manager")
                .HasInGit(Autoscaled)
                .HasNodesOf(Autoscaled)
                .Plan()
                .Changes
        );

        Assert.Superset(
            new HashSet<string> { scale, dataMove },
            change.Effects.Select(effect => effect.Describe()).ToHashSet()
        );
    }

    [Theory]
    [InlineData(5)]
    [InlineData(2)]
    public void External_scaling_names_the_field_manager_and_is_not_drift(int replicas)
    {
        var change = Assert.Single(
            ScaledBy(Autoscaled, replicas, "kube-controller-manager")
                .HasInGit(Autoscaled)
                .HasNodesOf(Autoscaled)
                .Plan(PlanPolicy.Default with { RestoreDrift = false })
                .Changes
        );

        Assert.Equal((ChangeOperation.Update, null), (change.Operation, change.Blocked));
        Assert.Equal(
            ["kube-controller-manager"],
            Assert.IsType<Cause.FromKubectl>(change.Cause).Managers.AsEnumerable()
        );
    }

    [Fact]
    public void Scaling_the_generated_StatefulSet_is_drift()
    {
        var world = ScaledBy(Autoscaled, 3, "kube-controller-manager")
            .HasInGit(Autoscaled)
            .HasNodesOf(Autoscaled)
            .Edit(
                key => key.Type == ResourceType.StatefulSets && key.Name == "orders-brokers",
                json =>
                {
                    json["spec"]!["replicas"] = 2;
                    json["metadata"]!["managedFields"] = JsonNode.Parse(
                        """[{"manager":"kubectl","operation":"Update","subresource":"scale","fieldsV1":{"f:spec":{"f:replicas":{}}}}]"""
                    );
                }
            );

        Assert.Equal(
            ["kubectl"],
            Assert.IsType<Cause.FromDrift>(Assert.Single(world.Plan().Changes).Cause).Managers.AsEnumerable()
        );
    }

    [Fact]
    public void Replica_count_in_the_manifest_takes_precedence() =>
        AssertNotAdopted(World.Cluster(), "kube-controller-manager");

    [Fact]
    public void Combined_nodes_cannot_be_scaled_externally() =>
        AssertNotAdopted(Cluster(""), "kube-controller-manager");

    private static void AssertNotAdopted(DesiredResource desired, string manager) =>
        Assert.Same(
            desired,
            Autoscaling.AdoptLiveReplicas(desired, ScaledBy(desired, 5, manager).GetLive(World.OrdersCluster))
        );

    /// <summary>
    /// Creates a world in which <paramref name="manager"/> has set the number of brokers in the live KafkaCluster.
    /// </summary>
    private static World ScaledBy(DesiredResource cluster, int replicas, string manager) =>
        new World().Has(cluster, json =>
        {
            json["spec"]!["brokers"]!["replicas"] = replicas;
            json["metadata"]!["managedFields"] = new JsonArray(
                new JsonObject
                {
                    ["manager"] = manager,
                    ["operation"] = "Update",
                    ["fieldsV1"] = JsonNode.Parse("""{"f:spec":{"f:brokers":{"f:replicas":{}}}}"""),
                }
            );
        });

    private static DesiredResource Cluster(string controllers) =>
        World.ClusterOf($$""" "version":"4.2.1",{{controllers}}"brokers":{"jvm":{"heap":"1Gi"} } """);
}
