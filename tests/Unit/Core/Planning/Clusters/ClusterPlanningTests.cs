using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class ClusterPlanningTests
{
    [Fact]
    public void Plan_creates_a_cluster_and_all_its_objects()
    {
        var change = Assert.Single(new World().HasInGit(World.Cluster()).Plan().Changes);

        Assert.Equal(ChangeOperation.Create, change.Operation);
        Assert.IsType<Cause.FromCommit>(change.Cause);
        Assert.Equal(
            [
                "create KafkaCluster/streaming/orders",
                "create ServiceAccount/streaming/orders",
                "create ConfigMap/streaming/orders-controllers-config",
                "create ConfigMap/streaming/orders-brokers-config",
                "create Service/streaming/orders-bootstrap",
                "create Service/streaming/orders-controllers",
                "create Service/streaming/orders-brokers",
                "create NetworkPolicy/streaming/orders-controllers",
                "create NetworkPolicy/streaming/orders-brokers",
                "create PodDisruptionBudget/streaming/orders-controllers",
                "create PodDisruptionBudget/streaming/orders-brokers",
                "create StatefulSet/streaming/orders-controllers",
                "create StatefulSet/streaming/orders-brokers",
            ],
            change.Effects.Select(effect => effect.Describe())
        );
    }

    [Fact]
    public void Plan_is_empty_when_the_cluster_is_in_sync() =>
        Assert.True(
            new World().HasInGit(World.Cluster()).Has(World.Cluster()).HasNodesOf(World.Cluster()).Plan().IsEmpty
        );

    /// <summary>
    /// Until the brokers have reported their configuration, the rejected change might concern one of their settings.
    /// </summary>
    [Fact]
    public void Plan_clears_a_rejection_once_the_broker_configuration_is_known_to_match()
    {
        var world = InSync()
            .Edit(
                key => key == World.Cluster().Manifest.Key,
                json =>
                    json["status"]!["conditions"] = JsonNode.Parse(
                        """[{"type":"Stalled","status":"True","reason":"RefusedByKafka"}]"""
                    )
            );
        Assert.True(world.Plan().IsEmpty);

        Assert.Empty(
            Assert
                .Single(world.HasSetting("log.retention.hours", new BrokerSetting(null, null, "1")).Plan().Changes)
                .Effects
        );
    }

    [Fact]
    public void Plan_is_byte_identical_for_equal_input()
    {
        string Print() =>
            string.Join(
                '\n',
                new World()
                    .HasInGit(World.Cluster(), World.Topic())
                    .Plan()
                    .Changes.Select(change =>
                        $"{change.Id} {change.Key} "
                        + $"{string.Join("; ", change.Effects.Select(effect => effect.Describe()))}"
                    )
            );

        Assert.Equal(Print(), Print());
    }

    [Fact]
    public void Plan_restarts_no_pod_before_its_StatefulSet_reports_a_revision()
    {
        var cluster = World.Cluster();
        var world = new World()
            .HasInGit(cluster)
            .Has(cluster)
            .HasNodesOf(cluster, (key, json) =>
            {
                if (key.Type == ResourceType.StatefulSets)
                    json.Remove("status");
            });

        Assert.True(world.Plan().IsEmpty);
    }

    [Fact]
    public void Plan_scales_out_without_a_restart()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Cluster(brokers: 5))
                .Has(World.Cluster())
                .HasNodesOf(World.Cluster())
                .Plan()
                .Changes
        );

        Assert.Equal(ChangeOperation.Update, change.Operation);
        Assert.Contains(new ClusterEffect.ScaleNodes("brokers", 3, 5), change.Effects);
        Assert.DoesNotContain(change.Effects, effect => effect is ClusterEffect.RestartNodes);
        Assert.Equal("spec.brokers.replicas: 3 → 5", Assert.Single(change.Deltas).ToString());
    }

    [Fact]
    public void Plan_upgrades_by_restarting_controllers_before_brokers()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Cluster(version: "4.3.1"))
                .Has(World.Cluster())
                .HasNodesOf(World.Cluster())
                .Plan()
                .Changes
        );

        Assert.Equal(
            "upgrade Kafka 4.2.1 → 4.3.1, and later finalize the upgrade, which prevents a downgrade",
            Assert.Single(change.Effects.OfType<ClusterEffect.UpgradeVersion>()).Describe()
        );
        var restart = Assert.IsType<ClusterEffect.RestartNodes>(change.Effects[^1]);
        Assert.Equal(
            [
                "orders-controllers-0",
                "orders-controllers-1",
                "orders-controllers-2",
                "orders-brokers-0",
                "orders-brokers-1",
                "orders-brokers-2",
            ],
            restart.Pods.AsEnumerable()
        );
        Assert.Contains("version 4.2.1 → 4.3.1", restart.Reasons);
    }

    [Fact]
    public void Plan_lists_the_phases_of_a_change_of_internal_TLS()
    {
        var json = World.Cluster().Manifest.ToNode();
        json["spec"]!["internalTls"] = true;

        var change = Assert.Single(
            new World()
                .HasInGit(World.Desired(json.ToJsonString()))
                .Has(World.Cluster())
                .HasNodesOf(World.Cluster())
                .Plan()
                .Changes
        );

        Assert.Null(change.Blocked);
        Assert.Equal(
            "convert the cluster to internal TLS without ACLs in the phases AddingTemporaryPorts (6 restarts), UsingTemporaryPorts "
                + "(6 restarts), SecuringRegularPorts (6 restarts), UsingRegularPorts (6 restarts), InternalTls "
                + "(6 restarts); backups, restores and the canary follow the ports between the nodes; a revert rolls "
                + "back from any phase",
            change.Effects[^1].Describe()
        );
    }

    [Fact]
    public void Plan_names_a_setting_as_the_reason_for_a_restart()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Cluster(config: """{"log.retention.hours":72}"""))
                .Has(World.Cluster())
                .HasNodesOf(World.Cluster())
                .Plan()
                .Changes
        );

        Assert.Contains("spec.config", Assert.IsType<ClusterEffect.RestartNodes>(change.Effects[^1]).Reasons);
        Assert.Contains(change.Deltas, delta => delta.Path == "spec.config[log.retention.hours]");
    }

    [Fact]
    public void Plan_reverts_manual_scaling_of_a_StatefulSet()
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

        var change = Assert.Single(world.Plan().Changes);

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(["kubectl-edit"], Assert.IsType<Cause.FromDrift>(change.Cause).Managers.AsEnumerable());
        Assert.Equal(
            "StatefulSet/streaming/orders-brokers: spec.replicas: 2 → 3",
            Assert.Single(change.Deltas).ToString()
        );
    }

    [Fact]
    public void Plan_removes_manual_additions_to_the_pod_template_without_a_restart()
    {
        var world = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster(), (key, json) =>
            {
                if (key.Name != "orders-brokers" || key.Type != ResourceType.StatefulSets)
                    return;
                json["spec"]!["template"]!["spec"]!["hostNetwork"] = true;
                json["status"]!["updateRevision"] = "by hand";
                json["metadata"]!["managedFields"] = System.Text.Json.Nodes.JsonNode.Parse(
                    """[{"manager":"kubectl-edit","operation":"Update","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:template":{"f:spec":{"f:hostNetwork":{}}}}}}]"""
                );
            });

        var change = Assert.Single(world.Plan().Changes);

        Assert.Equal(["kubectl-edit"], Assert.IsType<Cause.FromDrift>(change.Cause).Managers.AsEnumerable());
        Assert.Equal(
            "StatefulSet/streaming/orders-brokers: spec.template.spec.hostNetwork: true → absent",
            Assert.Single(change.Deltas).ToString()
        );
        Assert.True(Assert.IsType<Effect.ApplyObject>(Assert.Single(change.Effects)).TakesOwnership);
    }

    [Fact]
    public void Plan_reverts_a_manual_RollingUpdate_strategy_without_a_restart()
    {
        var world = InSync()
            .Edit(
                key => key.Name == "orders-brokers" && key.Type == ResourceType.StatefulSets,
                json =>
                    json["spec"]!["updateStrategy"] = System.Text.Json.Nodes.JsonNode.Parse(
                        """{"type":"RollingUpdate","rollingUpdate":{"partition":1}}"""
                    )
            );

        Assert.True(
            Assert.IsType<Effect.ApplyObject>(Assert.Single(Assert.Single(world.Plan().Changes).Effects)).TakesOwnership
        );
    }

    [Fact]
    public void Plan_reverts_a_Service_that_was_changed_to_a_load_balancer()
    {
        var world = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster(), (key, json) =>
            {
                if (key.Name == "orders-bootstrap")
                    json["spec"]!["type"] = "LoadBalancer";
            });

        Assert.Equal(
            "Service/streaming/orders-bootstrap: spec.type: \"LoadBalancer\" → \"ClusterIP\"",
            Assert.Single(Assert.Single(world.Plan().Changes).Deltas).ToString()
        );
    }

    [Fact]
    public void Plan_omits_a_change_in_progress_by_default()
    {
        var world = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster(), json => json["metadata"]!["generation"] = 2);

        Assert.True(world.Plan().IsEmpty);
        Assert.True(
            Assert
                .Single(
                    Planner.Plan(world.Revision, world.Observed, PlanPolicy.Default, includeInProgress: true).Changes
                )
                .IsInProgress
        );
    }

    [Fact]
    public void Plan_restores_an_object_whose_deletion_was_observed()
    {
        var change = Assert.Single(
            InSync().Lacks(ResourceType.Services, "orders-bootstrap", deletedUid: "7a3f").Plan().Changes
        );

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal(["create Service/streaming/orders-bootstrap"], change.Effects.Select(effect => effect.Describe()));
        Assert.Equal(
            "Service/streaming/orders-bootstrap: absent → \"recreated; uid 7a3f was deleted\"",
            Assert.Single(change.Deltas).ToString()
        );
    }

    [Fact]
    public void Missing_object_that_was_never_observed_is_not_drift() =>
        Assert.Equal(
            ChangeOperation.Update,
            Assert.Single(InSync().Lacks(ResourceType.Services, "orders-bootstrap").Plan().Changes).Operation
        );

    [Fact]
    public void Repeated_drift_gets_a_new_change_id()
    {
        string IdOfDeletion(string uid) =>
            Assert.Single(InSync().Lacks(ResourceType.Services, "orders-bootstrap", uid).Plan().Changes).Id;
        string IdOfEdit(int generation) =>
            Assert
                .Single(
                    new World()
                        .HasInGit(World.Cluster())
                        .Has(World.Cluster())
                        .HasNodesOf(World.Cluster(), (key, json) =>
                        {
                            if (key.Name != "orders-brokers" || key.Type != ResourceType.PodDisruptionBudgets)
                                return;
                            json["metadata"]!["generation"] = generation;
                            json["spec"]!["maxUnavailable"] = 3;
                        })
                        .Plan()
                        .Changes
                )
                .Id;

        Assert.NotEqual(IdOfDeletion("7a3f"), IdOfDeletion("7a40"));
        Assert.Equal(IdOfDeletion("7a3f"), IdOfDeletion("7a3f"));
        Assert.NotEqual(IdOfEdit(2), IdOfEdit(4));
        Assert.Equal(IdOfEdit(2), IdOfEdit(2));
    }

    [Fact]
    public void Plan_restores_controllers_that_were_scaled_in_manually()
    {
        var world = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster(), (key, json) =>
            {
                if (key.Name == "orders-controllers" && key.Type.Kind == "StatefulSet")
                    json["spec"]!["replicas"] = 2;
            });

        Assert.Null(Assert.Single(world.Plan().Changes).Blocked);
    }

    [Fact]
    public void Plan_restarts_nothing_until_the_StatefulSet_controller_has_observed_the_template()
    {
        var world = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster(), (key, json) =>
            {
                if (key.Type.Kind != "StatefulSet")
                    return;
                json["metadata"]!["generation"] = 2;
                json["status"]!["updateRevision"] = "the one before";
            });

        Assert.True(world.Plan().IsEmpty);
    }

    private static World InSync() =>
        new World().HasInGit(World.Cluster()).Has(World.Cluster()).HasNodesOf(World.Cluster());
}
