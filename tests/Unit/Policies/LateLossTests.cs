using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Controllers;
using GitOpsKafka.Tests.Unit.Controllers.Runner;
using static GitOpsKafka.Tests.Unit.Policies.PolicyManifests;

namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Tests two commits that were both planned before a worker applied the first one.</summary>
public sealed class LateLossTests
{
    private const string Month = "2592000000";
    private const string Day = "86400000";
    private const string Acknowledged = $"{MetadataKeys.AcknowledgeDataLoss}: cleanup";

    [Theory]
    [InlineData("", "", Month)]
    [InlineData(Acknowledged, Acknowledged, Month)]
    [InlineData("", Acknowledged, Day)]
    public void Second_creation_of_a_topic_is_compared_with_Kafka(string first, string second, string retention)
    {
        var fixture = new WorkerFixture
        {
            ClusterSpec = """{"version": "4.2.1", "policies": [{"name": "guard", "acknowledgeDataLoss": true}]}""",
        };
        fixture.Run(
            async (worker, _) =>
            {
                foreach (var topic in new[] { Carts(Month, first), Carts(Day, second) })
                    await worker.ApplyAsync(ChangeRequests.Of(topic, operation: ChangeOperation.Create), topic);

                var topics = await fixture.Platform.Orders.DescribeTopicsAsync(["streaming.carts"], default);
                Assert.Equal(retention, topics["streaming.carts"].Config["retention.ms"]);
            }
        );
    }

    [Theory]
    [InlineData(Day, DataLossGuard.DataLossNotAcknowledged)]
    [InlineData("-1", null)]
    public void Cluster_is_compared_with_the_resource_that_it_replaces(string retention, string? reason)
    {
        var observed = new PolicyPlatform().Has(Orders(Month)).World.Observed;
        var desired = Desired(Orders(retention));

        var block = DataLossGuard.CheckReplacement(desired, observed.Find(desired.Manifest.Key), observed);

        Assert.Equal(reason, block?.Code);
    }

    private static string Orders(string retention) =>
        Cluster("acknowledgeDataLoss: true", $"config: {{log.retention.ms: {retention}}}");

    private static DesiredResource Carts(string retention, string annotations) =>
        Desired(Topic("streaming.carts", spec: $"config: {{retention.ms: {retention}}}", annotations: annotations));
}
