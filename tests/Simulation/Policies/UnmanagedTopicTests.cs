using GitOpsKafka.Tests.Simulation.Groups;
using GitOpsKafka.Tests.Support.Generated.Model;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>Tests the worker's checks of a topic outside Git, whose writes the webhook has not checked.</summary>
public sealed class UnmanagedTopicTests
{
    private const string Name = "carts";
    private const string Week = "604800000";
    private const string Day = "86400000";
    private const string Hour = "3600000";
    private const string Minute = "60000";

    [Fact]
    public void Approval_allows_one_loss_and_does_not_come_with_a_new_resource() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null);
            await ApplyAsync(platform, Manifest(Week));
            platform.Kafka.SetTraffic(Name, recordsPerSecond: 1, platform.Platform.Environment.Clock.GetUtcNow());
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(1));

            Assert.Equal(Week, await ApplyAsync(platform, Manifest(Day)));
            Assert.Equal(Day, await ApplyAsync(platform, Manifest(Day, approved: Day)));
            Assert.Equal(Day, await ApplyAsync(platform, Manifest(Hour, approved: Day)));
            Assert.Equal(Hour, await ApplyAsync(platform, Manifest(Hour, approved: Hour)));

            await platform.Platform.CauseAsync(
                new Incident.ResourceDeleted(ResourceKey.Of("KafkaTopic", "streaming", Name))
            );
            Assert.Equal(Hour, await ApplyAsync(platform, Manifest(Minute, approved: Minute)));
        });

    [Fact]
    public void Outage_does_not_confirm_a_violation_that_only_an_annotation_records() =>
        Run(async platform =>
        {
            platform.ClusterSpec = "policies: [{name: short, topics: {config: {retention.ms: {max: 2d}}}}]";
            await platform.CommitAsync(null);
            await ApplyAsync(platform, Manifest(Day));
            var violating = Manifest(Week);
            violating["metadata"]!["annotations"]![MetadataKeys.AppliedSpec] = violating["spec"]!.ToJsonString();

            await platform.Platform.CauseAsync(new Incident.ServerAvailability(ExternalHosts.Kafka, false));
            await ApplyAsync(platform, violating);
            await platform.Platform.CauseAsync(new Incident.ServerAvailability(ExternalHosts.Kafka, true));

            Assert.Equal(Day, await ApplyAsync(platform, violating));
        });

    /// <returns>The retention in Kafka afterward.</returns>
    private static async Task<string> ApplyAsync(GroupPlatform platform, JsonObject manifest)
    {
        var topic = KubeObject.Of(ResourceKinds.Get("KafkaTopic").Type, manifest);
        await platform.Platform.Environment.Kubernetes.ApplyAsync(topic, new ApplyOptions("kubectl"), default);
        await platform.Platform.WaitAsync(TimeSpan.FromMinutes(3));
        return platform.Kafka.Topics.View([Name])[Name].Config["retention.ms"];
    }

    private static JsonObject Manifest(string retention, string approved = Week) =>
        JsonNode
            .Parse(
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
                 "metadata": {"name": "{{Name}}", "namespace": "streaming",
                   "annotations": {"{{MetadataKeys.Approve}}": "retention.ms={{approved}} until 2026-01-31"} },
                 "spec": {"clusterRef": {"kind": "ExternalKafkaCluster", "name": "legacy"}, "partitions": 1,
                   "config": {"retention.ms": "{{retention}}"} } }
                """
            )!
            .AsObject();
}
