using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class SeverityPolicyTests
{
    private static readonly DateTimeOffset LastMinute = new(2099, 12, 31, 23, 59, 0, TimeSpan.Zero);

    /// <summary>A cluster that violates KC-055, which is only a warning without a profile.</summary>
    private static readonly KafkaCluster Risky = UserCases.SecuredCluster.Set(
        ("unclean.leader.election.enable", "true")
    );

    private static readonly KafkaCluster RiskyProduction = WithProfile(Risky, ClusterProfile.Production);

    [Theory]
    [InlineData(null, true)]
    [InlineData(ClusterProfile.Development, true)]
    [InlineData(ClusterProfile.Production, false)]
    public void Production_profile_denies_configuration_that_can_lose_records(
        ClusterProfile? profile,
        bool isAllowed
    ) => Assert.Equal(isAllowed, RuleSet.Validate(Create(WithProfile(Risky, profile))).IsAllowed);

    [Theory]
    [InlineData(null, true)]
    [InlineData(ClusterProfile.Development, false)]
    [InlineData(ClusterProfile.Production, false)]
    public void Both_profiles_deny_configuration_that_has_no_benefit(ClusterProfile? profile, bool isAllowed) =>
        Assert.Equal(isAllowed, RuleSet.Validate(Create(WithProfile(Prod.Controllers(4), profile))).IsAllowed);

    /// <summary>Clients read the reason from <c>status.details.causes</c>.</summary>
    [Fact]
    public void Warning_escalated_to_an_error_has_a_standard_Kubernetes_reason() =>
        Assert.Equal(
            "FieldValueInvalid",
            Assert.Single(RuleSet.Validate(Create(RiskyProduction)).Denials).Type.Reason()
        );

    [Fact]
    public void Production_profile_denies_ephemeral_controller_storage()
    {
        var ephemeral = Prod with { Spec = Prod.Spec with { Controllers = Nodes(3) } };

        Assert.DoesNotContain(RuleSet.Validate(Create(ephemeral)).Violations, violation =>
            violation.RuleId == "KC-034"
        );
        Assert.Contains(
            RuleSet.Validate(Create(WithProfile(ephemeral, ClusterProfile.Production))).Denials,
            violation => violation.RuleId == "KC-034"
        );
    }

    [Fact]
    public void Topic_is_validated_with_the_profile_of_its_cluster()
    {
        Assert.True(RuleSet.Validate(Create(Orders.WithReplicationFactor(1), Prod)).IsAllowed);
        Assert.False(
            RuleSet
                .Validate(Create(Orders.WithReplicationFactor(1), WithProfile(Prod, ClusterProfile.Production)))
                .IsAllowed
        );
    }

    [Fact]
    public void Profile_cannot_be_enabled_on_a_cluster_that_violates_it()
    {
        Assert.False(RuleSet.Validate(Update(Risky, RiskyProduction)).IsAllowed);
        Assert.True(RuleSet.Validate(Update(RiskyProduction, RiskyProduction.Set(("num.io.threads", "16")))).IsAllowed);
    }

    [Fact]
    public void Exception_waives_a_rule_until_the_end_of_its_last_day()
    {
        var waived = RiskyProduction.WithException("KC-055");

        Assert.Contains(ValidateAt(Create(waived), LastMinute).Warnings, violation => violation.RuleId == "KC-055");
        Assert.Equal(
            ["KC-055"],
            ValidateAt(Create(waived), LastMinute.AddMinutes(1)).Denials.Select(violation => violation.RuleId)
        );
    }

    [Fact]
    public void Live_cluster_can_be_edited_after_its_exception_expires()
    {
        var waived = RiskyProduction.WithException("KC-055");

        Assert.True(ValidateAt(Update(waived, waived.Set(("num.io.threads", "16"))), LastMinute.AddDays(1)).IsAllowed);
        Assert.False(ValidateAt(Update(waived, RiskyProduction), LastMinute).IsAllowed);
    }

    /// <summary>This also lets the worker recreate a lost cluster exactly as the commit describes it.</summary>
    [Fact]
    public void Expired_exception_does_not_deny_a_resource_from_Git()
    {
        var waived = RiskyProduction.WithException("KC-055");
        var applied = waived with
        {
            Metadata = waived.Metadata with
            {
                Labels = new Dictionary<string, string> { [MetadataKeys.Source] = "platform" },
            },
        };

        var result = ValidateAt(Create(waived) with { IsFromGit = true }, LastMinute.AddYears(1));

        Assert.True(result.IsAllowed);
        Assert.Equal(
            ["GEN-11", "KC-055"],
            result.Warnings.Select(violation => violation.RuleId).Order(StringComparer.Ordinal)
        );
        Assert.True(ValidateAt(Create(applied), LastMinute.AddYears(1)).IsAllowed);
    }

    [Fact]
    public void Expired_exception_does_not_allow_a_new_violation()
    {
        var valid = WithProfile(UserCases.SecuredCluster, ClusterProfile.Production).WithException("KC-055");

        Assert.True(ValidateAt(Update(valid, RiskyProduction.WithException("KC-055")), LastMinute).IsAllowed);
        Assert.Equal(
            ["KC-055"],
            ValidateAt(
                Update(valid, RiskyProduction.WithException("KC-055")) with
                {
                    IsFromGit = true,
                },
                LastMinute.AddDays(1)
            )
                .Denials.Select(violation => violation.RuleId)
        );
    }

    [Fact]
    public void Topic_can_have_its_own_exceptions()
    {
        var singleReplica = Orders.WithReplicationFactor(1);
        var waived = singleReplica with { Spec = singleReplica.Spec with { Exceptions = [Waiver("KT-13")] } };

        Assert.True(RuleSet.Validate(Create(waived, WithProfile(Prod, ClusterProfile.Production))).IsAllowed);
    }

    [Fact]
    public void Exception_cannot_waive_a_mandatory_rule() =>
        Assert.Equal(
            ["GEN-11", "KC-011"],
            RuleSet
                .Validate(Create(Prod.Brokers(2).WithException("KC-011")))
                .Denials.Select(violation => violation.RuleId)
                .Order(StringComparer.Ordinal)
        );

    private static ValidationResult ValidateAt(RuleInput input, DateTimeOffset time) =>
        RuleSet.Validate(input with { Time = time });

    private static KafkaCluster WithProfile(KafkaCluster cluster, ClusterProfile? profile) =>
        cluster with
        {
            Spec = cluster.Spec with { Profile = profile },
        };
}
