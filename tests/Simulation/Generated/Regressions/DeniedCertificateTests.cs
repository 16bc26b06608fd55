namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class DeniedCertificateTests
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
}
