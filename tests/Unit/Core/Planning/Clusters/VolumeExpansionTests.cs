using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Status;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class VolumeExpansionTests
{
    [Fact]
    public void Plan_expands_the_PVCs_and_then_recreates_the_StatefulSet()
    {
        var change = Expanding().PlanOf(Cluster("2Gi"));

        Assert.Null(change.Blocked);
        Assert.Equal(
            [
                "update KafkaCluster/streaming/orders: spec.brokers.storage.volumes[id=0].size",
                "expand volumes: data-0-orders-brokers-0 1Gi → 2Gi, data-0-orders-brokers-1 1Gi → 2Gi, "
                    + "data-0-orders-brokers-2 1Gi → 2Gi",
                "replace StatefulSet/streaming/orders-brokers without restarting its pods: "
                    + "spec.volumeClaimTemplates[name=data-0].spec.resources.requests.storage",
            ],
            change.Effects.Select(effect => effect.Describe())
        );
        Assert.Equal(RiskClass.Safe, change.Risk);
    }

    [Fact]
    public void Plan_expands_controller_volumes_and_one_of_several_broker_volumes()
    {
        var world = new World()
            .HasInGit(Cluster("2Gi", "3Gi", "2Gi"))
            .Has(Cluster("1Gi", "3Gi", "1Gi"))
            .HasNodesOf(Cluster("1Gi", "3Gi", "1Gi"));

        var expansion = Assert.Single(
            world.PlanOf(Cluster("2Gi", "3Gi", "2Gi")).Effects.OfType<ClusterEffect.ExpandVolumes>()
        );

        Assert.Equal(
            [
                "data-0-orders-controllers-0",
                "data-0-orders-brokers-0",
                "data-0-orders-brokers-1",
                "data-0-orders-brokers-2",
            ],
            expansion.Pvcs.Select(pvc => pvc.Pvc.Name)
        );
    }

    [Fact]
    public void Expanded_PVCs_count_toward_the_progress_until_the_StatefulSet_is_recreated()
    {
        var world = Expanding()
            .Has(Cluster("2Gi"))
            .Edit(IsBrokerPvc(0), json => Resize(json, "2Gi", "2Gi"))
            .Edit(IsBrokerPvc(1), json => Resize(json, "2Gi", "2Gi"))
            .Edit(IsBrokerPvc(2), json => Resize(json, "2Gi", "1Gi"));

        var expansion = Assert.Single(world.PlanOf(Cluster("2Gi")).Effects.OfType<ClusterEffect.ExpandVolumes>());

        Assert.Equal(
            "2 of 3 PVCs expanded; waiting for data-0-orders-brokers-2 (FileSystemResizePending)",
            expansion.DescribeProgress()
        );
        Assert.DoesNotContain(expansion.Pvcs, pvc => pvc.NeedsResizeRequest);
    }

    [Fact]
    public void Progress_names_only_the_first_of_many_PVCs()
    {
        var pvcs = Enumerable
            .Range(0, 7)
            .Select(ordinal => new PvcExpansion(
                new ObjectKey(ResourceType.PersistentVolumeClaims, "streaming", $"data-0-orders-brokers-{ordinal}"),
                "fast",
                Quantity.Parse("1Gi"),
                Quantity.Parse("1Gi"),
                Quantity.Parse("2Gi"),
                null
            ));

        Assert.EndsWith(
            "data-0-orders-brokers-4 and 2 more",
            new ClusterEffect.ExpandVolumes([.. pvcs]).DescribeProgress()
        );
    }

    [Fact]
    public void Plan_resumes_an_interrupted_expansion()
    {
        var expanded = Expanding().Has(Cluster("2Gi")).Edit(IsBrokerPvc(), json => Resize(json, "2Gi", "2Gi"));

        Assert.Equal(["ReplaceObject"], EffectTypes(expanded.PlanOf(Cluster("2Gi"))));

        var withoutStatefulSet = expanded.RemoveWhere(key =>
            key is { Type.Kind: "StatefulSet", Name: "orders-brokers" }
        );

        Assert.Equal(
            ["create StatefulSet/streaming/orders-brokers"],
            withoutStatefulSet.PlanOf(Cluster("2Gi")).Effects.Select(effect => effect.Describe())
        );
    }

    [Fact]
    public void Plan_is_empty_when_all_volumes_are_expanded()
    {
        Assert.True(new World().HasInGit(Cluster("2Gi")).Has(Cluster("2Gi")).HasNodesOf(Cluster("2Gi")).Plan().IsEmpty);
    }

    [Fact]
    public void Volume_that_is_larger_than_desired_is_left_alone()
    {
        var world = new World()
            .HasInGit(Cluster("2Gi"))
            .Has(Cluster("2Gi"))
            .HasNodesOf(Cluster("2Gi"))
            .Edit(IsBrokerPvc(1), json => Resize(json, "5Gi", "5Gi"));

        Assert.True(world.Plan().IsEmpty);
    }

    [Fact]
    public void Pending_PVC_is_not_expanded()
    {
        var world = new World()
            .HasInGit(Cluster("2Gi"))
            .Has(Cluster("2Gi"))
            .HasNodesOf(Cluster("2Gi"))
            .Edit(IsBrokerPvc(1), json => json["status"] = new JsonObject { ["phase"] = "Pending" });

        Assert.True(world.Plan().IsEmpty);
    }

    [Fact]
    public void Smaller_leftover_PVC_is_expanded_without_recreating_the_StatefulSet()
    {
        var world = new World()
            .HasInGit(Cluster("2Gi"))
            .Has(Cluster("2Gi"))
            .HasNodesOf(Cluster("2Gi"))
            .Edit(IsBrokerPvc(2), json => Resize(json, "1Gi", "1Gi"));

        var change = world.PlanOf(Cluster("2Gi"));

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(
            "PersistentVolumeClaim/streaming/data-0-orders-brokers-2: spec.resources.requests.storage",
            Assert.Single(change.Deltas).Path
        );
        Assert.Equal(["ExpandVolumes"], EffectTypes(change));
    }

    [Fact]
    public void Plan_blocks_an_expansion_that_the_storage_class_does_not_allow()
    {
        var blocked = Expanding().HasStorageClass("standard", allowsExpansion: false).PlanOf(Cluster("2Gi")).Blocked;

        Assert.Equal("VolumesCannotGrow", blocked?.Code);
        Assert.Contains(
            "storage class standard does not allow volume expansion (data-0-orders-brokers-0 1Gi → 2Gi): "
                + "set allowVolumeExpansion: true",
            blocked!.Explanation
        );
        Assert.Null(Expanding().HasStorageClass("standard", allowsExpansion: true).PlanOf(Cluster("2Gi")).Blocked);
    }

    [Fact]
    public void Plan_blocks_the_expansion_of_a_volume_without_a_storage_class()
    {
        var blocked = Expanding()
            .Edit(IsBrokerPvc(), json => json["spec"]!.AsObject().Remove("storageClassName"))
            .PlanOf(Cluster("2Gi"))
            .Blocked;

        Assert.Equal("VolumesCannotGrow", blocked?.Code);
        Assert.Contains("has no storage class", blocked!.Explanation);
    }

    [Theory]
    [InlineData("512Mi")]
    [InlineData("1Gi", "fast")]
    [InlineData("2Gi", "fast")]
    [InlineData("1Gi", null, "kafka")]
    [InlineData("2Gi", null, "kafka")]
    public void Plan_blocks_every_other_volume_change(string size, string? storageClass = null, string? label = null)
    {
        var desired = Cluster(size, storageClass: storageClass, label: label);

        var change = new World().HasInGit(desired).Has(Cluster("1Gi")).HasNodesOf(Cluster("1Gi")).PlanOf(desired);

        Assert.Equal("StorageChange", change.Blocked?.Code);
    }

    [Fact]
    public void Statically_provisioned_volumes_are_also_expanded()
    {
        var change = new World()
            .HasInGit(Cluster("2Gi", label: "kafka"))
            .Has(Cluster("1Gi", label: "kafka"))
            .HasNodesOf(Cluster("1Gi", label: "kafka"))
            .PlanOf(Cluster("2Gi", label: "kafka"));

        Assert.Null(change.Blocked);
        Assert.Equal(["ApplyObject", "ExpandVolumes", "ReplaceObject"], EffectTypes(change));
    }

    [Fact]
    public void Move_of_the_metadata_log_to_another_volume_restarts_the_nodes()
    {
        var world = new World().Has(Cluster("1Gi", "1Gi")).HasNodesOf(Cluster("1Gi", "1Gi"));

        var change = world.PlanOf(Cluster("1Gi", "1Gi", metadataVolume: 1));

        Assert.Null(change.Blocked);
        Assert.Equal("RestartNodes", EffectTypes(change).Last());
        Assert.Equal(
            ["update KafkaCluster/streaming/orders: spec.brokers.storage.metadataVolume"],
            world.PlanOf(Cluster("1Gi", "1Gi", metadataVolume: 0)).Effects.Select(effect => effect.Describe())
        );
    }

    [Fact]
    public void Recreating_the_StatefulSet_does_not_remove_brokers()
    {
        var fewer = World.Cluster(brokers: 1);
        var world = new World()
            .HasInGit(fewer)
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster())
            .RemoveWhere(key => key is { Type.Kind: "StatefulSet", Name: "orders-brokers" });

        var created = world
            .PlanOf(fewer)
            .Effects.OfType<Effect.ApplyObject>()
            .Single(effect => effect.Desired.Key is { Type.Kind: "StatefulSet", Name: "orders-brokers" });
        Assert.Equal(3, created.Desired.At("spec", "replicas")!.Value.GetInt32());
    }

    [Fact]
    public void Status_reports_the_expansion_progress_without_an_active_worker()
    {
        var world = Expanding()
            .Has(Cluster("2Gi"), json => json["metadata"]!["generation"] = 2)
            .Edit(IsBrokerPvc(0), json => Resize(json, "2Gi", "2Gi"));
        var live = world.Observed.Find(Cluster("2Gi").Manifest.Key)!;

        var status = ClusterStatus.Of(live, world.Observed, null, DateTimeOffset.UnixEpoch);

        var reconciling = Assert.Single(status.Conditions, condition => condition.Type == "Reconciling");
        Assert.Equal("VolumesGrowing", reconciling.Reason);
        Assert.Equal(
            "1 of 3 PVCs expanded; waiting for data-0-orders-brokers-1, data-0-orders-brokers-2",
            reconciling.Message
        );
    }

    /// <summary>Creates a world whose brokers have 1Gi volumes while Git requests 2Gi.</summary>
    private static World Expanding() =>
        new World().HasInGit(Cluster("2Gi")).Has(Cluster("1Gi")).HasNodesOf(Cluster("1Gi"));

    private static IEnumerable<string> EffectTypes(Change change) =>
        change.Effects.Select(effect => effect.GetType().Name);

    private static Func<ObjectKey, bool> IsBrokerPvc(int? ordinal = null) =>
        key =>
            key.Type == ResourceType.PersistentVolumeClaims
            && key.Name.Contains("-brokers-", StringComparison.Ordinal)
            && (ordinal is null || key.Name.EndsWith($"-{ordinal}", StringComparison.Ordinal));

    private static void Resize(JsonObject pvc, string requested, string capacity)
    {
        pvc["spec"]!["resources"]!["requests"]!["storage"] = requested;
        pvc["status"]!["capacity"]!["storage"] = capacity;
        if (requested != capacity)
            pvc["status"]!["conditions"] = new JsonArray(
                new JsonObject { ["type"] = "FileSystemResizePending", ["status"] = "True" }
            );
    }

    private static DesiredResource Cluster(
        string size,
        string? secondSize = null,
        string controllerSize = "1Gi",
        string? storageClass = null,
        string? label = null,
        int? metadataVolume = null
    ) =>
        World.ClusterOf(
            $$"""
            "version":"4.2.1","controllers":{"replicas":1,"storage":{"volumes":[{"id":0,"size":"{{controllerSize}}"}] } },
            "brokers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"{{size}}"{{(
            storageClass is null ? "" : $",\"class\":\"{storageClass}\""
            )}}{{(label is null ? "" : $",\"selector\":{{\"matchLabels\":{{\"disk\":\"{label}\"}}}}")}} }{{(
            secondSize is null ? "" : $",{{\"id\":1,\"size\":\"{secondSize}\"}}"
            )}}]{{(metadataVolume is null ? "" : $",\"metadataVolume\":{metadataVolume}")}} } }
            """
        );
}
