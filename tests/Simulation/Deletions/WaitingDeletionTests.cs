using GitOpsKafka.Tests.Support.Generated.Model;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Deletions;

/// <summary>Tests that a deletion that has waited in the worker does not rely on the poll interval.</summary>
public sealed class WaitingDeletionTests
{
    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaTopic", "streaming", Topic);

    [Theory]
    [InlineData(true, true, true)]
    [InlineData(true, true, false)]
    [InlineData(true, false, true)]
    [InlineData(true, false, false)]
    [SoakData(false, true, true)]
    [InlineData(false, true, false)]
    [InlineData(false, false, true)]
    [SoakData(false, false, false)]
    public void Wait_of_a_deletion_is_followed_by_a_fetch(bool isReverted, bool isQueued, bool hasStatus) =>
        Run(async group =>
        {
            var environment = group.Platform.Environment;
            group.ClusterSpec = "allowDataLoss: true, allowDeletion: true";
            await group.CommitAsync(null, Dependent(Orders, "partitions: 3, deletionProtection: false"));
            var original = environment.Repository.Files;
            var topic = group.Kafka.Topics.Find(Topic);
            if (!hasStatus)
                await environment.Kubernetes.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default);
            await DelayAsync(true);
            await group.PushAsync(spec: null);
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(3));

            // No Git webhook announces this commit.
            if (isReverted)
                group.Platform.RestoreCommits([original]);
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(10));
            await DelayAsync(false);
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(55));

            Assert.Same(isReverted ? topic : null, group.Kafka.Topics.Find(Topic));

            Task DelayAsync(bool isDelayed)
            {
                environment.LateKind = isDelayed && isQueued ? Orders.Kind : null;
                var availability = new Incident.ServerAvailability(ExternalHosts.Kafka, isQueued || !isDelayed);
                return group.Platform.CauseAsync(availability);
            }
        });
}
