using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

/// <summary>Tests the status of a schema registry with two pods. REST proxies behave the same way.</summary>
public sealed class KarapaceStatusTests
{
    [Fact]
    public void Registry_is_ready_when_all_its_pods_are_ready_and_up_to_date()
    {
        var status = StatusOf(WithRunningRegistry(ready: 2));

        Assert.Equal(["Ready True AllPodsReady"], Conditions(status));
        Assert.Equal(
            (2, 2, "http://shop-registry.streaming.svc:8081", "gitopskafka.io/cluster=registry.shop"),
            (status.Replicas, status.ReadyReplicas, status.Url, status.Selector)
        );
    }

    [Fact]
    public void Registry_reports_NodesNotReady_while_its_pods_start() =>
        Assert.Contains("Reconciling True NodesNotReady", Conditions(StatusOf(WithRunningRegistry(ready: 1))));

    [Fact]
    public void Registry_without_its_objects_is_not_ready() =>
        Assert.Contains("Reconciling True NotMadeYet", Conditions(StatusOf(WithLiveRegistry(World.Registry()))));

    [Fact]
    public void Registry_with_an_unsupported_mode_is_stalled() =>
        Assert.Contains(
            "Stalled True NotServed",
            Conditions(StatusOf(WithLiveRegistry(World.Registry(""" "mode":"IMPORT" """))))
        );

    [Fact]
    public void Status_counts_the_subjects_that_Schemas_have_registered() =>
        Assert.Equal(
            1,
            Assert
                .IsType<SchemaRegistryStatus>(
                    StatusOf(WithRunningRegistry(ready: 2).Has(World.Subject(), json => json["status"]!["version"] = 3))
                )
                .Subjects
        );

    [Fact]
    public void Schema_waits_for_a_missing_registry()
    {
        var world = new World().Has(World.Subject());

        var live = world.GetLive(World.Subject().Key);
        var status = SubjectStatus.Of(live, MissingParent.HealthOf(live, world.Observed)!, DateTimeOffset.UnixEpoch);

        Assert.Equal(["Ready False ClusterNotFound", "Reconciling True ClusterNotFound"], Conditions(status));
        Assert.StartsWith(
            "waiting for SchemaRegistry/streaming/shop, which does not exist",
            status.Conditions[0].Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData(""" ,"class":"metallb" """)]
    public void Stalled_change_of_the_load_balancer_class_can_only_be_reverted(string original)
    {
        var stalled = Exposed(""" ,"class":"cilium" """);
        var status = StatusOf(WithLiveRegistry(stalled).HasServersOf(Exposed(original)));
        var live = (SchemaRegistry)stalled.Value with { Status = (SchemaRegistryStatus)status };

        Assert.False(IsDenied(Exposed(original)));
        Assert.True(IsDenied(Exposed(""" ,"class":"kube-vip" """)));

        bool IsDenied(DesiredResource desired) =>
            RuleSet
                .Validate(new RuleInput(live, desired.Value, NoRelatedResources.Instance))
                .Violations.Any(violation => violation.RuleId == "RP-133");

        static DesiredResource Exposed(string fields) =>
            World.Registry($$""" "expose":{"type":"loadbalancer" {{fields}} } """);
    }

    private static World WithLiveRegistry(DesiredResource registry) => new World().Has(World.Cluster()).Has(registry);

    private static World WithRunningRegistry(int ready) =>
        WithLiveRegistry(World.Registry())
            .HasServersOf(World.Registry(), (key, json) =>
            {
                if (key.Type == ResourceType.StatefulSets)
                    (
                        json["status"]!["replicas"],
                        json["status"]!["updatedReplicas"],
                        json["status"]!["readyReplicas"]
                    ) = (2, 2, ready);
            });

    private static StatelessPodsStatus StatusOf(World world) =>
        KarapaceStatus.Of(world.GetLive(World.Registry().Key), world.Observed, null, DateTimeOffset.UnixEpoch)!;

    private static IEnumerable<string> Conditions(ResourceStatus status) =>
        status.Conditions.Select(condition => $"{condition.Type} {condition.Status} {condition.Reason}");
}
