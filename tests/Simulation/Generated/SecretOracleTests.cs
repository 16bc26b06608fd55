using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Adds a write to a Secret to a commit that changes only a topic, to show that an oracle reports it.</summary>
public sealed class SecretOracleTests
{
    private static readonly Lazy<StepRecord> TopicEdit = new(() =>
        new WrittenHistory("secured").Edit("KafkaTopic", topic => topic["spec"]!["partitions"] = 7).Run()[1]
    );

    [Theory]
    [InlineData("orders-cluster-ca-key")]
    [InlineData("orders-brokers-certs")]
    [InlineData("checkout")]
    public void Write_without_a_planned_change_of_its_owner_is_reported(string secret)
    {
        var step = TopicEdit.Value;
        var target = $"kubernetes/Secret/streaming/{secret}";
        var write = new PlatformWrite(TimeSpan.Zero, target, "update", "apply", HadEffect: true);

        var failures = PlanOracle.Check(step with { Writes = step.Writes.Add(write) });

        Assert.Contains(target, step.After.Objects.Keys);
        Assert.Equal("plan: update Secret was not planned", Assert.Single(failures).Cause);
    }
}
