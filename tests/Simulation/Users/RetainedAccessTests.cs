using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Users;

/// <summary>Tests that the volumes of a deleted cluster do not silently keep the access of a deleted user.</summary>
public sealed class RetainedAccessTests
{
    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    [Theory]
    [InlineData("Retain", true)]
    [SoakData("Delete", false)]
    public void Unreachable_cluster_outlasts_its_deleted_users_if_it_retains_them(string policy, bool waits)
    {
        var others = Baselines.Get("source").Manifests;
        var written = new WrittenHistory("secured");
        var user = written.Manifests.Keys.Single(key => key.Kind == "KafkaUser");
        written
            .Commit(written.Manifests.Without(written.Manifests.Keys.Single(key => key.Kind == "KafkaTopic")))
            .Edit(Cluster.Kind, cluster => cluster["spec"]!["brokers"]!["storage"]!["reclaimPolicy"] = policy)
            .Cause(new Incident.MachineLost(Cluster.Namespace, "orders-brokers-0"));
        var withoutUser = written.Manifests.Without(user);
        var history = written
            .Commit(withoutUser)
            // A user that is already terminating is revoked, instead of being released with its cluster.
            .Cause(new Incident.ResourceDeleted(user))
            .Commit(withoutUser)
            .Commit(others)
            .Build();

        var (message, isDeletedInTheEnd) = SimulatedPlatform.Run(1, async platform =>
        {
            await HistoryRunner.RecordAsync(history, platform);
            await platform.WaitAsync(TimeSpan.FromMinutes(5));
            var cluster = (await platform.SnapshotAsync()).Get(ObjectName.Of(Cluster));
            await platform.CauseAsync(new Incident.ResourceDeleted(Cluster));
            await platform.WaitAsync(TimeSpan.FromMinutes(10));
            var left = (await platform.SnapshotAsync()).Get(ObjectName.Of(Cluster));
            var isRunning = cluster.Exists() && !cluster.Field("metadata", "deletionTimestamp").Exists();
            var isDeleted = !left.Exists() || left.Field("metadata", "deletionTimestamp").Exists();
            return (isRunning ? cluster.Field("status").GetRawText() : null, isDeleted);
        });

        if (waits)
            Assert.Contains("to leave its access on the retained volumes", message, StringComparison.Ordinal);
        else
            Assert.Null(message);
        Assert.True(isDeletedInTheEnd);
    }

    [Theory]
    [InlineData(false, "Succeeded")]
    [InlineData(true, "Withdrawn")]
    public void User_of_a_lost_cluster_is_removed_from_its_successor(bool returns, string phase)
    {
        var written = new WrittenHistory("secured").Edit(Cluster.Kind, cluster =>
            cluster["spec"]!["brokers"]!["storage"]!["reclaimPolicy"] = "Retain"
        );
        var user = written.Manifests.Keys.Single(key => key.Kind == "KafkaUser");
        var next = returns ? written.Manifests : written.Manifests.Without(user);

        var (hasPassword, after, writes) = SimulatedPlatform.Run(1, async platform =>
        {
            await HistoryRunner.RecordAsync(written.Build(), platform);
            await platform.CauseAsync(new Incident.MachineLost(Cluster.Namespace, "orders-brokers-0"));
            await DeleteLostClusterAsync(platform);

            // The simulated volumes keep no metadata.
            var kafka = platform.Environment.Kafka.Cluster(Cluster);
            kafka.Users.SetPassword(user.Name, Password.Create(), 4096);
            await platform.PushAsync(new HistoryStep("recreate", next.ToFiles()));
            await platform.WaitAsync(TimeSpan.FromMinutes(10));
            return (kafka.HasPassword(user.Name), await platform.SnapshotAsync(), platform.Writes);
        });

        Assert.Equal(returns, hasPassword);
        var record = Assert.Single(after.Objects.Values, live => live.TextAt("spec", "type") == "user-removal");
        Assert.Equal(phase, record.TextAt("status", "phase"));
        if (returns)
            return;

        // The record is Running before the removal, so that a cancellation cannot claim that nothing happened.
        var removal = writes.Last(write => write.Detail == "remove-password");
        Assert.Contains(writes.TakeWhile(write => write != removal), write =>
            write.Target.EndsWith(record.TextAt("metadata", "name")!, StringComparison.Ordinal)
            && removal.Time - write.Time < TimeSpan.FromSeconds(1)
        );
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Protected_cluster_without_brokers_is_removed_as_the_manual_describes()
    {
        var history = new WrittenHistory("secured")
            .Edit(Cluster.Kind, cluster => cluster["spec"]!["deletionProtection"] = true)
            .Cause(new Incident.MachineLost(Cluster.Namespace, "orders-brokers-0"))
            .Edit(Cluster.Kind, cluster => cluster["spec"]!["deletionProtection"] = false)
            .Build();

        var left = SimulatedPlatform.Run(1, async platform =>
        {
            await HistoryRunner.RecordAsync(history, platform);
            await DeleteLostClusterAsync(platform);
            return ResourceSet.Of(await platform.SnapshotAsync()).Keys.Select(key => key.Kind).ToList();
        });

        Assert.Equal(["GitSource"], left);
    }

    private static async Task DeleteLostClusterAsync(SimulatedPlatform platform)
    {
        await platform.PushAsync(new HistoryStep("remove all", Baselines.Get("source").Manifests.ToFiles()));
        await platform.WaitAsync(TimeSpan.FromMinutes(3));

        // The deletion of the lost machine's Node removes its pod, and keeps the PVC.
        var kubernetes = platform.Environment.Kubernetes;
        foreach (var pod in kubernetes.Store.List(ResourceType.Pods, Cluster.Namespace).Items)
            kubernetes.Writer.Remove(pod.Key, pod.Uid);
        await platform.WaitAsync(TimeSpan.FromMinutes(10));
    }
}
