using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

/// <summary>Tests the planning of schema registries and REST proxies.</summary>
public sealed class KarapacePlanningTests
{
    private static readonly DesiredResource Registry = World.Registry();

    [Fact]
    public void Plan_creates_all_objects_and_the_StatefulSet_last() =>
        Assert.Equal(
            [
                "create SchemaRegistry/streaming/shop",
                "create Service/streaming/shop-registry",
                "create Service/streaming/shop-registry-pods",
                "create NetworkPolicy/streaming/shop-registry",
                "create PodDisruptionBudget/streaming/shop-registry",
                "create StatefulSet/streaming/shop-registry",
            ],
            Effects(WithCluster().HasInGit(Registry))
        );

    [Fact]
    public void Plan_creates_only_the_resource_until_its_cluster_exists() =>
        Assert.Equal(["create SchemaRegistry/streaming/shop"], Effects(new World().HasInGit(Registry)));

    /// <summary>The plan also covers the cluster, which must not mistake the registry's objects for its own.</summary>
    [Fact]
    public void Plan_is_empty_when_the_registry_is_in_sync() => Assert.True(Running().HasRegistry().Plan().IsEmpty);

    /// <summary>
    /// The rejected change is no longer desired. Until the registry has reported its compatibility level, the rejected
    /// change might concern that level.
    /// </summary>
    [Fact]
    public void Plan_clears_a_rejection_once_nothing_differs()
    {
        var world = Running()
            .Edit(
                key => key == Registry.Manifest.Key,
                json =>
                    json["status"]!["conditions"] = JsonNode.Parse(
                        """[{"type":"Stalled","status":"True","reason":"Forbidden"}]"""
                    )
            );
        Assert.True(world.Plan().IsEmpty);

        Assert.Empty(Assert.Single(world.HasRegistry().Plan().Changes).Effects);
    }

    /// <summary>
    /// The cluster was created after the registry. The worker that applied the registry has finished, so only the
    /// reconciler can request the objects.
    /// </summary>
    [Fact]
    public void Objects_that_were_never_created_are_requested_regardless_of_the_status()
    {
        var world = WithCluster()
            .HasInGit(World.Cluster())
            .HasNodesOf(World.Cluster())
            .HasInGit(Registry)
            .Has(Registry);
        var status = KarapaceStatus.Of(world.GetLive(Registry.Key), world.Observed, null, DateTimeOffset.UnixEpoch)!;
        world.Edit(
            key => key == Registry.Manifest.Key,
            json =>
                json["status"]!["conditions"] = JsonSerializer.SerializeToNode(status.Conditions, ResourceJson.Options)
        );

        Assert.Equal(
            "create Service/streaming/shop-registry",
            Assert.Single(world.Plan().Changes).Effects[0].Describe()
        );
    }

    [Fact]
    public void Plan_reverts_drift_in_the_generated_objects()
    {
        var world = Running()
            .Edit(
                key => key is { Name: "shop-registry", Type.Kind: "StatefulSet" },
                json => json["spec"]!["template"]!["spec"]!["containers"]![0]!["image"] = "example.com/other:1"
            )
            .Lacks(ResourceType.PodDisruptionBudgets, "shop-registry", deletedUid: "uid-of-it");

        var change = Assert.Single(world.Plan().Changes);

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(
            [
                "create PodDisruptionBudget/streaming/shop-registry",
                "update StatefulSet/streaming/shop-registry: spec.template.spec.containers[name=kafka].image",
                "restart shop-registry-1, shop-registry-0 because of spec.containers[name=kafka].image",
            ],
            change.Effects.Select(effect => effect.Describe())
        );
    }

    [Fact]
    public void Plan_reverts_drift_in_the_compatibility_level()
    {
        var change = Assert.Single(Running().HasRegistry(SchemaCompatibility.None).Plan().Changes);

        Assert.Equal(
            (ChangeOperation.Restore, "set compatibility of the registry: BACKWARD"),
            (change.Operation, Assert.Single(change.Effects).Describe())
        );
    }

    [Theory]
    [InlineData(5, "kube-controller-manager", 5)]
    [InlineData(5, "gitopskafka", 1)]
    public void Replicas_can_be_scaled_externally_if_the_manifest_omits_them(int replicas, string manager, int expected)
    {
        var autoscaled = World.Registry(""" "topic":"_schemas" """);
        var world = new World().Has(autoscaled, json =>
        {
            json["spec"]!["replicas"] = replicas;
            json["metadata"]!["managedFields"] = new JsonArray(
                new JsonObject
                {
                    ["manager"] = manager,
                    ["operation"] = "Update",
                    ["fieldsV1"] = JsonNode.Parse("""{"f:spec":{"f:replicas":{} } }"""),
                }
            );
        });

        Assert.Equal(
            expected,
            ((SchemaRegistry)Autoscaling.AdoptLiveReplicas(autoscaled, world.GetLive(autoscaled.Key)).Value)
                .Spec
                .Replicas
        );
    }

    /// <summary>The rules reject this spec, but a live resource may be older than the rules.</summary>
    [Fact]
    public void Unsupported_spec_is_blocked_with_the_messages_of_the_rules() =>
        Assert.Equal(
            new BlockReason(
                "NotServed",
                "spec.config[topic_name]: Forbidden: managed by GitOpsKafka; remove it [RP-104]; spec.mode: "
                    + "Invalid value: \"READONLY\": only READWRITE is supported; remove the field [SR-10]"
            ),
            WithCluster().PlanOf(World.Registry(""" "mode":"READONLY","config":{"topic_name":"mine"} """)).Blocked
        );

    [Theory]
    [InlineData(""" "consumer":{"idleTimeout":"99999h"} """)]
    [InlineData(""" "maxRequestBytes":"100E" """)]
    public void Very_large_limits_are_accepted(string spec) =>
        Assert.Null(WithCluster().PlanOf(World.Proxy(spec)).Blocked);

    [Fact]
    public void Log_level_can_be_configured() =>
        Assert.Null(WithCluster().PlanOf(World.Registry(""" "config":{"log_level":"DEBUG"} """)).Blocked);

    /// <summary>On an IPv6-only Kubernetes cluster, no client can reach a server that listens on 0.0.0.0.</summary>
    [Fact]
    public void Server_can_be_configured_to_listen_on_IPv6()
    {
        var registry = World.Registry(""" "config":{"host":"::"} """);
        var statefulSet = WithCluster()
            .Has(registry)
            .HasServersOf(registry)
            .Observed.Find(new ObjectKey(ResourceType.StatefulSets, "streaming", "shop-registry"))!;
        var server = statefulSet.At("spec", "template", "spec", "containers")!.Value[0];

        Assert.Null(WithCluster().PlanOf(registry).Blocked);
        Assert.Equal(
            "::",
            Assert
                .Single(server.GetProperty("env").EnumerateArray(), variable =>
                    variable.GetProperty("name").ValueEquals("KARAPACE_HOST")
                )
                .GetProperty("value")
                .GetString()
        );
        Assert.Equal(
            "http://[::1]:8081/_health",
            server.GetProperty("startupProbe").GetProperty("exec").GetProperty("command")[3].GetString()
        );
    }

    [Fact]
    public void Base_URI_of_a_proxy_can_be_configured() =>
        Assert.Null(
            WithCluster().PlanOf(World.Proxy(""" "config":{"rest_base_uri":"https://kafka.example.com"} """)).Blocked
        );

    [Fact]
    public void Password_authentication_needs_a_listener_that_accepts_passwords()
    {
        var change = WithCluster().PlanOf(World.Proxy(""" "authentication":{"type":"kafka","allowCleartext":true} """));

        Assert.Equal(
            "KafkaCluster/streaming/orders has no internal listener that accepts clients with a password; "
                + "add a matching listener, or set spec.userRef to another user",
            change.Blocked?.Explanation
        );
    }

    private static World WithCluster() => new World().Has(World.Cluster());

    private static World Running() =>
        WithCluster()
            .HasInGit(World.Cluster())
            .HasNodesOf(World.Cluster())
            .HasInGit(Registry)
            .Has(Registry)
            .HasServersOf(Registry);

    private static IEnumerable<string> Effects(World world) =>
        world.PlanOf(Registry).Effects.Select(effect => effect.Describe());
}
