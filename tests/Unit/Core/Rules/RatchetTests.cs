using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class RatchetTests
{
    [Fact]
    public void Existing_violation_does_not_deny_an_update()
    {
        var live = Orders.Set(("retention.m", "1"));

        var result = RuleSet.Validate(Update(live, live.Partitions(24)));

        Assert.True(result.IsAllowed);
        Assert.Equal(
            "spec.config[retention.m]: Forbidden: unknown topic setting; did you mean \"retention.ms\"? [KT-21]",
            result.Warnings.Single().ToString()
        );
    }

    [Fact]
    public void Update_that_makes_a_violation_worse_is_denied()
    {
        var live = Prod.Brokers(2);

        Assert.True(RuleSet.Validate(Update(live, live.Set(("num.io.threads", "16")))).IsAllowed);
        Assert.False(RuleSet.Validate(Update(live, live.Brokers(1))).IsAllowed);
    }

    [Fact]
    public void Literal_password_is_allowed_only_while_it_is_unchanged()
    {
        var live = ConnectorSamples.OrdersIn.Set(("database.password", "first"));

        Assert.True(RuleSet.Validate(Update(live, live.Set(("poll.interval.ms", "500")))).IsAllowed);
        Assert.False(RuleSet.Validate(Update(live, live.Set(("database.password", "second")))).IsAllowed);
    }

    [Fact]
    public void Transition_rules_are_never_downgraded_to_warnings()
    {
        var live = Orders.Partitions(6) with { Status = new KafkaTopicStatus { Partitions = 12 } };

        Assert.Contains(RuleSet.Validate(Update(live, live.Partitions(8))).Denials, violation =>
            violation.RuleId == "KT-08"
        );
    }

    [Fact]
    public void Listeners_with_duplicate_names_are_not_mistaken_for_a_change()
    {
        var loadBalancer = new Listener { Name = "public", Type = ListenerType.LoadBalancer };
        var live = Prod with
        {
            Spec = Prod.Spec with
            {
                Listeners = [loadBalancer, loadBalancer with { External = new ExternalAccess { Class = "metallb" } }],
            },
        };

        Assert.True(RuleSet.Validate(Update(live, live)).IsAllowed);
    }

    [Fact]
    public void New_violation_is_denied_while_an_existing_one_only_warns()
    {
        var live = Orders.Set(("retention.m", "1"));

        var result = RuleSet.Validate(Update(live, live.Set(("retention.bytes", "all"))));

        Assert.Equal(["KT-17"], result.Denials.Select(violation => violation.RuleId));
        Assert.Equal(["KT-21"], result.Warnings.Select(violation => violation.RuleId));
    }

    [Fact]
    public void Invalid_list_item_may_be_moved_but_not_copied()
    {
        var (valid, invalid) = (Listener.Plain, new Listener { Name = "old", Port = 443 });

        Assert.True(RuleSet.Validate(Update(WithListeners(valid, invalid), WithListeners(invalid))).IsAllowed);
        Assert.True(RuleSet.Validate(Update(WithListeners(invalid), WithListeners(valid, invalid))).IsAllowed);
        Assert.False(
            RuleSet
                .Validate(Update(WithListeners(invalid), WithListeners(invalid, invalid with { Name = "new" })))
                .IsAllowed
        );
    }

    [Fact]
    public void Existing_unsupported_registry_fields_do_not_block_other_edits()
    {
        var live = RegistrySamples.Shop.With(spec =>
            spec with
            {
                Mode = SchemaMode.ReadOnly,
                Config = Config(("topic_name", "mine")),
            }
        );

        Assert.True(RuleSet.Validate(Update(live, live.With(spec => spec with { Replicas = 3 }), Prod)).IsAllowed);
        Assert.Equal(
            ["SR-10"],
            RuleSet
                .Validate(Update(live, live.With(spec => spec with { Mode = SchemaMode.Import }), Prod))
                .Denials.Select(violation => violation.RuleId)
        );
    }

    /// <summary>A cluster that already mounts a host path may keep it, but may not mount a different one.</summary>
    [Fact]
    public void Existing_host_path_may_be_kept_but_not_changed()
    {
        var live = WithHostPath("/var/log");

        Assert.True(RuleSet.Validate(Update(live, live.Set(("num.io.threads", "16")))).IsAllowed);
        Assert.Equal(
            ["GEN-101"],
            RuleSet.Validate(Update(live, WithHostPath("/etc"))).Denials.Select(violation => violation.RuleId)
        );
    }

    /// <summary>
    /// The planner blocks a cluster whose volumes cannot be expanded, and its message asks the user to revert the
    /// change.
    /// </summary>
    [Fact]
    public void Cluster_change_that_was_never_applied_may_be_reverted()
    {
        var live = WithAppliedSpec(Prod) with { Spec = Prod.Brokers(Nodes(3, Disk(200))).Spec };

        Assert.True(RuleSet.Validate(Update(live, Prod)).IsAllowed);
        Assert.True(RuleSet.Validate(Update(live, live.Set(("num.io.threads", "16")))).IsAllowed);
        Assert.Equal(
            ["KC-027"],
            RuleSet
                .Validate(Update(live, Prod.Brokers(Nodes(3, Disk(50)))))
                .Denials.Select(violation => violation.RuleId)
        );
    }

    /// <summary>
    /// A user enabled tiered storage for the topic with kubectl, in a cluster that does not support it.
    /// </summary>
    [Fact]
    public void Topic_change_that_was_never_applied_may_be_reverted()
    {
        var desired = Orders.Set(("remote.storage.enable", "true"));
        var live = desired with
        {
            Metadata = desired.Metadata with
            {
                Annotations = new Dictionary<string, string>
                {
                    [MetadataKeys.AppliedSpec] = JsonSerializer.Serialize(Orders.Spec, ResourceJson.Options),
                },
            },
        };

        Assert.True(RuleSet.Validate(Update(live, Orders)).IsAllowed);
        Assert.False(RuleSet.Validate(Update(desired, Orders)).IsAllowed);
    }

    [Fact]
    public void Malformed_applied_spec_annotation_does_not_bypass_a_rule() =>
        Assert.All(["", "null", "{", "{}}", "\ud800"], text =>
            Assert.False(
                RuleSet.Validate(Update(WithAppliedSpec(Prod, text), Prod.Brokers(Nodes(3, Disk(50))))).IsAllowed
            )
        );

    [Fact]
    public void Any_write_to_a_terminating_resource_is_allowed()
    {
        var terminating = Orders.Protected() with
        {
            Metadata = Orders.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch },
        };

        Assert.Equal(ValidationResult.Valid, RuleSet.Validate(Update(terminating, Orders.Partitions(0))));
        Assert.Equal(ValidationResult.Valid, RuleSet.Validate(Delete(terminating)));
    }

    [Fact]
    public void Deletion_timestamp_in_the_new_object_does_not_bypass_validation()
    {
        var forged = Orders.Partitions(0) with
        {
            Metadata = Orders.Metadata with { DeletionTimestamp = DateTimeOffset.UnixEpoch },
        };

        Assert.False(RuleSet.Validate(Create(forged)).IsAllowed);
        Assert.False(RuleSet.Validate(Update(Orders, forged)).IsAllowed);
    }

    [Fact]
    public void Missing_related_resource_never_denies_a_write()
    {
        Assert.Empty(RuleSet.Validate(Create(Orders.InCluster("nowhere"))).Violations);
        Assert.True(RuleSet.Validate(Create(Orders.InCluster("nowhere"), Prod)).IsAllowed);
    }

    private static KafkaCluster WithHostPath(string path) =>
        Prod.Brokers(
            Prod.Spec.Brokers with
            {
                Template = new PodTemplate
                {
                    ExtraVolumes = [FreeFormObject.Parse($$"""{"name":"host","hostPath":{"path":"{{path}}"} }""")],
                },
            }
        );

    private static KafkaCluster WithListeners(params Listener[] listeners) =>
        Prod with
        {
            Spec = Prod.Spec with { Listeners = listeners },
        };

    /// <summary>
    /// Adds the annotation that the worker sets after it applies a cluster that is not managed by Git.
    /// </summary>
    private static KafkaCluster WithAppliedSpec(KafkaCluster cluster, string? spec = null) =>
        cluster with
        {
            Metadata = cluster.Metadata with
            {
                Annotations = new Dictionary<string, string>
                {
                    [MetadataKeys.AppliedSpec] = spec ?? JsonSerializer.Serialize(cluster.Spec, ResourceJson.Options),
                },
            },
        };
}
