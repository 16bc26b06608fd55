namespace GitOpsKafka.Tests.Integration.UpdateRules;

/// <summary>Checks the examples of <see cref="UpdateRuleTests"/> without starting its servers.</summary>
public sealed class UpdateExampleTests
{
    [Fact]
    public void Every_update_rule_has_an_example_that_can_be_committed()
    {
        var missing = (
            from rule in UpdateExample.Rules
            where !UpdateExample.All.Any(example => example.Case.Id == rule.Id && rule.Kinds.Contains(example.Key.Kind))
            select $"{rule.Id} for {rule.Kinds[0]} needs a case whose new resource violates no state rule"
        ).ToList();

        Assert.True(missing.Count == 0, string.Join('\n', missing));
    }
}
