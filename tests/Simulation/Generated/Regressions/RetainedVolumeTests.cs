namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class RetainedVolumeTests
{
    [Fact]
    public void Policy_that_deletes_the_volumes_of_removed_controllers_is_rated_as_data_loss()
    {
        var steps = new WrittenHistory("quorum")
            .Edit("KafkaCluster", cluster => cluster["spec"]!["controllers"]!["replicas"] = 1)
            .Edit("KafkaCluster", cluster =>
            {
                cluster["spec"]!["controllers"]!["storage"]!["reclaimPolicy"] = "Delete";
                cluster["spec"]!["brokers"]!["storage"]!["reclaimPolicy"] = "Delete";
            })
            .Run();

        Assert.Equal(RiskClass.DataLoss, Assert.Single(steps[2].Preview!.Plan.Changes).Risk);
    }
}
