using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class DeniedClusterUpdateTests
{
    /// <summary>A broker loads a certificate with fewer names only at a restart.</summary>
    [Fact]
    public void Denied_change_of_a_listener_issues_no_certificate()
    {
        var steps = new WrittenHistory("secured")
            .Edit("KafkaCluster", cluster => cluster["spec"]!["listeners"]![0]!["type"] = "nodeport")
            .Run();

        Assert.NotEmpty(steps[1].Preview!.Rejections);
        Assert.DoesNotContain(steps[1].Writes, write => write.Target.Contains("/Secret/", StringComparison.Ordinal));
    }

    [Fact]
    public void Denied_scale_out_records_no_scaling_operation()
    {
        var steps = new WrittenHistory("three-brokers")
            .Edit("KafkaCluster", cluster =>
            {
                cluster["spec"]!["brokers"]!["replicas"] = 4;
                cluster["spec"]!["brokers"]!["storage"]!["volumes"]![0]!["size"] = "1Gi";
            })
            .Run();

        Assert.NotEmpty(steps[1].Preview!.Rejections);
        var cluster = Assert.Single(steps[1].After.Under("kubernetes/KafkaCluster/")).Value;
        Assert.False(cluster.Field("status", "scaling").Exists());
    }
}
