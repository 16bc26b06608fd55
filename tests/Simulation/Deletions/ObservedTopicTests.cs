using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Deletions;

/// <summary>Tests the push that sets the mode Manage, allows deletions and removes a KafkaTopic.</summary>
public sealed class ObservedTopicTests
{
    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaTopic", "streaming", Topic);

    [Theory]
    [InlineData("Observe", false, false)]
    [InlineData("Observe", true, false)]
    [InlineData("Manage", false, false)]
    [InlineData("Observe", false, true)]
    public void Observed_topic_can_be_deleted_only_after_Manage_has_adopted_it(
        string firstMode,
        bool losesConditions,
        bool isAdopted
    ) =>
        Run(async group =>
        {
            var manifest = Dependent(Orders, "partitions: 3, deletionProtection: false");
            group.ClusterSpec = $"allowDataLoss: true, mode: {firstMode}";
            await group.CommitAsync(null, manifest);
            group.ClusterSpec = "allowDataLoss: true, mode: Observe";
            await group.CommitAsync(null, manifest);
            var topic = group.Kafka.Topics.Find(Topic);

            group.ClusterSpec = "allowDataLoss: true, allowDeletion: true, deletionDelay: 1m";
            if (isAdopted)
                await group.CommitAsync(null, manifest);
            await group.PushAsync(spec: null);
            var kubernetes = group.Platform.Environment.Kubernetes;
            if (losesConditions)
                await kubernetes.ClearConditionsAsync(ResourceKinds.ObjectOf(Orders), default);
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(4));

            Assert.Same(isAdopted ? null : topic, group.Kafka.Topics.Find(Topic));
            Assert.Null(await kubernetes.GetAsync(ResourceKinds.ObjectOf(Orders), default));
        });
}
