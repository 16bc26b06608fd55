using GitOpsKafka.Core.Kinds.Users.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>Tests which Kafka releases are accepted, and which catalog validates their configuration.</summary>
public sealed class KafkaCatalogTests
{
    [Theory]
    [InlineData("3.9.0", "3.9-IV0")]
    [InlineData("3.9.1", "3.9-IV0")]
    [InlineData("4.0.0", "4.0-IV3")]
    [InlineData("4.0.1", "4.0-IV3")]
    [InlineData("4.1.1", "4.1-IV1")]
    [InlineData("4.2.0", "4.2-IV1")]
    [InlineData("4.3.12", "4.3-IV0")]
    public void Every_patch_release_uses_the_catalog_of_its_line(string version, string metadataVersion)
    {
        var found = KafkaVersions.Find(version)!;

        Assert.Equal((version, metadataVersion, true), (found.Text, found.MetadataVersion, found.IsKnown));
        Assert.Empty(RuleSet.Validate(Create(Prod.Version(version))).Violations);
    }

    [Theory]
    [InlineData("4.4.0")]
    [InlineData("4.10.1")]
    [InlineData("5.0.0")]
    public void Newer_release_is_accepted_with_one_warning(string version)
    {
        var violation = Assert.Single(RuleSet.Validate(Create(Prod.Version(version))).Violations);

        Assert.Equal(("KC-121", Severity.Warn), (violation.RuleId, violation.Severity));
    }

    [Theory]
    [InlineData("")]
    [InlineData("3.8.1")]
    [InlineData("4.2")]
    [InlineData("4.02.1")]
    [InlineData("4.2.1\n")]
    [InlineData("4.2.1-rc1")]
    [InlineData("4.99999999999.0")]
    public void Old_or_malformed_version_has_no_catalog(string version) => Assert.Null(KafkaVersions.Find(version));

    [Theory]
    [InlineData("3.9.1", "log.message.format.version", "3.0", "GEN-10")]
    [InlineData("4.0.1", "log.message.format.version", "3.0", "KC-051")]
    [InlineData("4.0.1", "group.streams.max.size", "10", "KC-052")]
    [InlineData("4.1.0", "group.streams.max.size", "10", null)]
    [InlineData("4.0.1", "group.share.max.groups", "10", null)]
    [InlineData("4.1.0", "group.share.max.groups", "10", "KC-051")]
    [InlineData("4.1.0", "group.coordinator.append.linger.ms", "-1", "KC-053")]
    [InlineData("4.2.0", "group.coordinator.append.linger.ms", "-1", null)]
    [InlineData("4.2.0", "group.coordinator.background.threads", "2", "KC-052")]
    [InlineData("4.4.0", "num.io.threads", "0", "KC-053")]
    public void Broker_configuration_is_validated_against_the_catalog(
        string version,
        string name,
        string value,
        string? rule
    )
    {
        var violations = RuleSet.Validate(Create(Prod.Version(version).Set((name, value)))).Violations;

        Assert.Equal(rule, violations.SingleOrDefault(violation => violation.Path.Equals(Settings.Path(name)))?.RuleId);
    }

    [Fact]
    public void Broker_configuration_that_may_be_new_is_not_denied() =>
        Assert.True(RuleSet.Validate(Create(Prod.Version("4.4.0").Set(("log.future.enable", "true")))).IsAllowed);

    [Theory]
    [InlineData("4.0.1", "segment.bytes", null)]
    [InlineData("4.1.0", "segment.bytes", Severity.Deny)]
    [InlineData("4.3.2", "future.bytes", Severity.Deny)]
    [InlineData("4.4.0", "future.bytes", Severity.Warn)]
    [InlineData("4.4.0", "message.format.version", Severity.Deny)]
    [InlineData("4.4.0", "leader.replication.throttled.replicas", Severity.Deny)]
    public void Topic_configuration_is_validated_against_the_catalog(string version, string name, Severity? severity)
    {
        var violations = RuleSet.Validate(Create(Orders.Set((name, "1000")), Prod.Version(version))).Violations;

        Assert.Equal(
            severity,
            violations.SingleOrDefault(violation => violation.RuleId is "KT-17" or "KT-21")?.Severity
        );
    }

    [Theory]
    [InlineData("4.0.1", false)]
    [InlineData("4.1.0", true)]
    [InlineData("4.4.0", true)]
    public void Two_phase_commit_is_an_ACL_operation_from_4_1_on(string version, bool exists)
    {
        var operations = AclOperations.SupportedBy(AclResourceType.TransactionalId, KafkaVersions.Find(version)!);

        Assert.Equal(exists, operations.Contains(AclOperation.TwoPhaseCommit));
    }

    [Theory]
    [InlineData("4.0.0", "group.version=1 metadata.version=25 transaction.version=2")]
    [InlineData(
        "4.1.0",
        "eligible.leader.replicas.version=1 group.version=1 metadata.version=27 transaction.version=2"
    )]
    public void Release_finalizes_the_features_that_Kafka_enables_by_default(string version, string features) =>
        Assert.Equal(
            features,
            string.Join(' ', KafkaVersions.Find(version)!.Features.Select(level => $"{level.Key}={level.Value}"))
        );
}
