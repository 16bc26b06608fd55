using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class RuleTests
{
    private static readonly RuleCase[] Cases = RuleCases.All;

    public static TheoryData<int, string> IndexedMessages
    {
        get
        {
            var data = new TheoryData<int, string>();
            foreach (var (index, ruleCase) in Cases.Index())
                data.Add(index, ruleCase.Message);
            return data;
        }
    }

    [Theory]
    [MemberData(nameof(IndexedMessages))]
    public void Violation_names_the_field_the_value_and_the_remedy(int index, string message)
    {
        var ruleCase = Cases[index];

        var violations = RuleSet
            .Validate(ruleCase.Bad)
            .Violations.Where(violation => violation.RuleId == ruleCase.Id)
            .ToArray();

        Assert.Contains(violations, violation =>
            violation.ToString() == message && violation.Severity == ruleCase.Severity
        );
    }

    /// <summary>
    /// Compares fields and not messages, because a rule with an off-by-one error would quote the last valid value
    /// instead of the invalid one.
    /// </summary>
    [Theory]
    [MemberData(nameof(IndexedMessages))]
    public void Rule_reports_nothing_for_its_valid_example(int index, string message)
    {
        var ruleCase = Cases[index];
        var field = RuleSet.Validate(ruleCase.Bad).Violations.First(violation => violation.ToString() == message).Path;

        Assert.DoesNotContain(RuleSet.Validate(ruleCase.Good).Violations, violation =>
            violation.RuleId == ruleCase.Id && violation.Severity == ruleCase.Severity && violation.Path.Equals(field)
        );
    }

    [Fact]
    public void Every_rule_has_a_case()
    {
        Assert.Empty(RuleSet.All.Select(info => info.Id).Except(Cases.Select(ruleCase => ruleCase.Id)));
    }

    /// <summary>The integration tests need a valid example of each rule that the API server accepts.</summary>
    [Fact]
    public void Every_rule_has_a_valid_example_that_no_other_rule_denies()
    {
        var passing = Cases
            .Where(ruleCase => RuleSet.Validate(ruleCase.Good).IsAllowed)
            .Select(ruleCase => ruleCase.Id);

        Assert.Empty(Cases.Select(ruleCase => ruleCase.Id).Except(passing));
    }

    [Fact]
    public void Valid_resources_have_no_violations()
    {
        Assert.Empty(RuleSet.Validate(Samples.Create(Samples.Prod, Samples.Orders)).Violations);
        Assert.Empty(RuleSet.Validate(Samples.Create(Samples.Orders, Samples.Prod)).Violations);
        Assert.Empty(
            RuleSet.Validate(Samples.Update(Samples.Prod, Samples.Prod.Version("4.3.1"), Samples.Orders)).Violations
        );
        Assert.Empty(RuleSet.Validate(Samples.Create(UserCases.Checkout, UserCases.SecuredCluster)).Violations);
    }

    [Fact]
    public void Violations_are_sorted_by_path_and_rule()
    {
        var result = RuleSet.Validate(
            Samples.Create(
                Samples
                    .Orders.Partitions(0)
                    .WithReplicationFactor(0)
                    .WithTopicName("a/b_c.d")
                    .Set(("retention.ms", "x"))
            )
        );

        Assert.Equal(
            [
                "spec.config[retention.ms] KT-17",
                "spec.partitions KT-07",
                "spec.replicationFactor KT-12",
                "spec.topicName KT-01",
                "spec.topicName KT-03",
            ],
            result.Violations.Select(violation => $"{violation.Path} {violation.RuleId}")
        );
        Assert.False(result.IsAllowed);
    }

    [Fact]
    public void Rule_descriptions_are_complete_and_sorted_by_id()
    {
        Assert.All(RuleSet.All, info =>
        {
            Assert.NotEmpty(info.Title);
            Assert.NotEmpty(info.Why);
            Assert.DoesNotContain('\n', info.Why);
        });
        Assert.Equal(
            RuleSet.All.Select(info => info.Id).Order(StringComparer.Ordinal),
            RuleSet.All.Select(info => info.Id)
        );
    }

    [Fact]
    public void Secrets_are_never_printed()
    {
        var result = RuleSet.Validate(
            Samples.Create(
                Samples.Prod.Set(
                    ("sasl.jaas.config", "hunter2"),
                    ("audit.password", "hunter2"),
                    ("ssl.key.password", "hunter2\nx"),
                    ("zookeeper.ssl.keystore.password", "hunter2")
                )
            )
        );

        Assert.NotEmpty(result.Violations);
        Assert.DoesNotContain(result.Violations, violation => violation.ToString().Contains("hunter2"));
    }
}
