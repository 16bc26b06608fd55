namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

public sealed class ConnectPlanningTests
{
    [Fact]
    public void Plan_creates_only_the_resource_until_its_cluster_exists() =>
        Assert.Equal(["create KafkaConnect/streaming/shop"], Effects(new World().HasInGit(World.Connect())));

    [Fact]
    public void Plan_creates_all_objects_of_the_workers() =>
        Assert.Equal(
            [
                "create KafkaConnect/streaming/shop",
                "create ServiceAccount/streaming/shop-connect",
                "create ConfigMap/streaming/shop-connect-config",
                "create Service/streaming/shop-connect-api",
                "create Service/streaming/shop-connect",
                "create NetworkPolicy/streaming/shop-connect",
                "create PodDisruptionBudget/streaming/shop-connect",
                "create StatefulSet/streaming/shop-connect",
            ],
            Effects(new World().HasUnmanaged(World.Cluster()).HasInGit(World.Connect()))
        );

    [Fact]
    public void Plan_is_empty_when_the_workers_are_in_sync() =>
        Assert.DoesNotContain(WithWorkers().HasInGit(World.Connect()).Plan().Changes, change =>
            change.Key.Kind == "KafkaConnect"
        );

    [Fact]
    public void Plan_names_the_pods_that_a_configuration_change_restarts() =>
        Assert.Equal(
            "restart shop-connect-1, shop-connect-0 because of spec.config",
            Effects(WithWorkers().HasInGit(World.Connect(""" "config":{"offset.flush.interval.ms":1000} """)))[^1]
        );

    [Fact]
    public void Plan_reverts_manual_scaling_of_the_workers()
    {
        var world = WithWorkers()
            .HasInGit(World.Connect())
            .Edit(key => key.Type == ResourceType.StatefulSets, json => json["spec"]!["replicas"] = 7);
        var change = world.Plan().Changes.Single(change => change.Key.Kind == "KafkaConnect");

        Assert.Equal(
            (ChangeOperation.Restore, "StatefulSet/streaming/shop-connect: spec.replicas"),
            (change.Operation, Assert.Single(change.Deltas).Path)
        );
    }

    [Fact]
    public void Plan_blocks_workers_that_no_listener_accepts()
    {
        var cluster = World.ClusterOf(
            """
            "version":"4.2.1","brokers":{"replicas":3},"listeners":[{"name":"login","port":9093,"authentication":{"type":"scram-sha-512"} }]
            """
        );

        Assert.Equal("NoListener", new World().HasUnmanaged(cluster).PlanOf(World.Connect()).Blocked?.Code);
    }

    private static World WithWorkers() =>
        new World().HasUnmanaged(World.Cluster()).Has(World.Connect()).HasWorkersOf(World.Connect());

    private static string[] Effects(World world) =>
        [
            .. world
                .Plan()
                .Changes.Single(change => change.Key.Kind == "KafkaConnect")
                .Effects.Select(effect => effect.Describe()),
        ];
}
