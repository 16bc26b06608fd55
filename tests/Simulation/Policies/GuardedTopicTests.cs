using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Generated.Model;
using GitOpsKafka.Tests.Simulation.Groups;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>Checks that a change which the guard against data loss has blocked does not get past it later.</summary>
public sealed class GuardedTopicTests
{
    private const string Guard = "policies: [{name: guard, scope: All, acknowledgeDataLoss: true}]";
    private const string Week = "604800000";
    private const string Hour = "3600000";

    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaTopic", "streaming", Topic);

    [Fact]
    public void Commit_that_removes_the_guard_does_not_release_its_own_loss() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week));

            platform.ClusterSpec = "";
            await platform.CommitAsync(null, Manifest(Hour));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Week));
            await platform.CommitAsync(null, Manifest(Hour));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    [Fact]
    public void Recreated_resource_needs_an_acknowledgement_of_the_adoption() =>
        Run(async platform =>
        {
            await platform.CommitAsync(null, Manifest(Week, "cleanup"));
            platform.ClusterSpec = Guard;
            await platform.CommitAsync(null, Manifest(Week, "cleanup"));
            await platform.CommitAsync(null, Manifest(Hour, "cleanup"));

            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Orders));
            await platform.Platform.WaitAsync(TimeSpan.FromMinutes(10));
            Assert.Equal(Week, RetentionOf(platform));

            await platform.CommitAsync(null, Manifest(Hour, "adopt with one hour"));
            Assert.Equal(Hour, RetentionOf(platform));
        });

    private static string RetentionOf(GroupPlatform platform) =>
        platform.Kafka.Topics.Find(Topic)!.Config["retention.ms"];

    private static string Manifest(string retention, string acknowledgement = "") =>
        Dependent(Orders, $"partitions: 3, config: {{retention.ms: {retention}}}")
            .Replace(
                "metadata: {",
                $"metadata: {{annotations: {{{MetadataKeys.AcknowledgeDataLoss}: '{acknowledgement}'}}, ",
                StringComparison.Ordinal
            );
}
