using System.Diagnostics;
using System.Text.RegularExpressions;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests controllers that join or lose their volumes while the cluster is in use. See
/// docs/decisions/0017-controller-volume-loss.md.
/// </summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class VoterTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string NewLeader = "\"leaderId\":100[12]";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(5);

    [SkippableFact]
    public Task Controller_that_lost_its_volume_rejoins_with_a_new_directory_id() =>
        RunOnExpressAsync(async express =>
        {
            var before = await express.GetVotersAsync();

            await DeleteVolumesAsync(express, "express-controllers-0");
            await WaitForVoterAddedAsync("express-controllers-0");

            var after = await express.GetVotersAsync();
            Assert.Equal((before[1001], before[1002]), (after[1001], after[1002]));
            Assert.NotEqual(before[1000], after[1000]);
        });

    [SkippableFact]
    public Task Quorum_that_lost_most_volumes_is_down_until_a_directory_id_is_restored() =>
        RunOnExpressAsync(async express =>
        {
            var before = await express.GetVotersAsync();
            await DeleteVolumesAsync(express, "express-controllers-1", "express-controllers-2");
            await platform.WaitForConditionAsync(
                ExpressCluster.Resource,
                "Unknown",
                WaitTimeout,
                ExpressCluster.Namespace,
                "QuorumHealthy"
            );

            // Follow the procedure in docs/guides/node-maintenance.md#controller-recovery.
            await express.Pods.ExecAsync(
                "express-controllers-1",
                null,
                "sh",
                "-c",
                """id=${FORMAT_ARGUMENTS#*1001@*:*:}; sed -i "s/^directory.id=.*/directory.id=${id%%,*}/" /var/lib/kafka/data-0/logs/meta.properties"""
            );
            await KubectlAsync("delete", "pod", "express-controllers-1");
            await WaitForVoterAddedAsync("express-controllers-2");

            var after = await express.GetVotersAsync();
            Assert.Equal((before[1000], before[1001]), (after[1000], after[1001]));
            Assert.NotEqual(before[1002], after[1002]);
        });

    [SkippableFact]
    public Task Smallest_cluster_grows_without_a_second_quorum() =>
        RunOnExpressAsync(
            async express =>
            {
                var before = await express.GetVotersAsync();
                var pods = await express.Pods.GetUidsAsync();

                express.Edit = manifests => manifests;
                await express.PushAsync("4.3.1", controllers: 3, brokers: 3);
                await Eventually.TrueAsync(
                    async () => (await express.Pods.GetUidsAsync()).ContainsKey("express-controllers-2"),
                    "the new controllers to be created"
                );
                await WhileFirstControllerIsDownAsync(async () =>
                {
                    await WaitForQuorumStateAsync(express, "express-controllers-1");
                    await WaitForQuorumStateAsync(express, "express-controllers-2");
                    // Two initial voters would elect a leader within a few election timeouts.
                    await Task.Delay(TimeSpan.FromSeconds(20));
                    Assert.DoesNotMatch(NewLeader, await WaitForQuorumStateAsync(express, "express-controllers-1"));
                    Assert.DoesNotMatch(NewLeader, await WaitForQuorumStateAsync(express, "express-controllers-2"));
                });
                await WaitForVoterAddedAsync("express-controllers-2");
                await WaitForSpecAsync();

                var after = await express.GetVotersAsync();
                Assert.Equal([1000, 1001, 1002], after.Keys);
                Assert.Equal(before[1000], after[1000]);
                Assert.Equal(pods.Keys.Order(), (await express.Pods.ListRecreatedAsync(pods)).Order());
                await AssertReplicatedAsync(express, "__consumer_offsets");
                await AssertReplicatedAsync(express, "__transaction_state");
                await WhileFirstControllerIsDownAsync(() =>
                    express.Pods.RunAdminToolAsync(
                        "express-brokers-0",
                        "kafka-topics.sh",
                        "--create",
                        "--topic",
                        "later"
                    )
                );

                await express.PushAsync("4.3.1", controllers: 1);
                await express.WaitForVersionAsync("4.3.1", podCount: 4);
                await WaitForSpecAsync();
                Assert.Equal(before, await express.GetVotersAsync());
            },
            nodes: 1
        );

    private static async Task AssertReplicatedAsync(ExpressCluster express, string topic)
    {
        string[] arguments = ["--describe", "--topic", topic];
        var lines = (await express.Pods.RunAdminToolAsync("express-brokers-0", "kafka-topics.sh", arguments))
            .Trim()
            .Split('\n');
        Assert.Contains("min.insync.replicas=2", lines[0]);
        Assert.DoesNotContain("throttled", lines[0]);
        Assert.Equal(50, lines.Count(line => Regex.IsMatch(line, @"Replicas: \d,\d,\d\s+Isr: \d,\d,\d\s")));
    }

    private static string Unreplicate(string manifests) =>
        manifests
            .Replace(
                "default.replication.factor: 3, min.insync.replicas: 2",
                "offsets.topic.replication.factor: 1, transaction.state.log.replication.factor: 1"
            )
            .Replace("replicationFactor: 3", "replicationFactor: 1");

    /// <param name="nodes">The number of controllers, and of brokers.</param>
    private async Task RunOnExpressAsync(Func<ExpressCluster, Task> disrupt, int nodes = 3)
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform);
        if (nodes == 1)
            express.Edit = Unreplicate;
        await express.StartAsync("4.3.1", brokers: nodes, controllers: nodes);
        await Eventually.TrueAsync(
            async () =>
                (
                    await platform.Kubernetes.CoreV1.ReadNamespacedConfigMapAsync(
                        "express-controllers-config",
                        ExpressCluster.Namespace
                    )
                ).Data.Keys.Any(file => file.StartsWith("formed-", StringComparison.Ordinal)),
            "the controllers' ConfigMap to record that the quorum has formed"
        );
        await disrupt(express);
        await platform.WaitForConditionAsync(
            ExpressCluster.Resource,
            "True",
            WaitTimeout,
            ExpressCluster.Namespace,
            "QuorumHealthy"
        );
        await platform.WaitForConditionAsync(ExpressCluster.Resource, "True", WaitTimeout, ExpressCluster.Namespace);
        var report = await express.Load.StopAsync();
        output.WriteLine($"{report}");
        report.AssertIntactWithoutErrors();
    }

    /// <summary>Deletes the volumes of the controllers and waits until their pods are ready on new volumes.</summary>
    private async Task DeleteVolumesAsync(ExpressCluster express, params string[] pods)
    {
        var before = await express.Pods.GetUidsAsync();
        await KubectlAsync(["delete", "persistentvolumeclaim", "--wait=false", .. pods.Select(pod => $"data-0-{pod}")]);
        await KubectlAsync(["delete", "pod", .. pods]);
        await Eventually.TrueAsync(
            async () =>
                await express.Pods.GetUidsAsync() is var current
                && pods.All(pod => current.TryGetValue(pod, out var uid) && uid != before[pod]),
            "the pods to be recreated",
            WaitTimeout
        );
        await express.Pods.WaitForReadyAsync(6, Stopwatch.GetTimestamp());
    }

    private Task WaitForSpecAsync() =>
        platform.WaitForConditionAsync(ExpressCluster.Resource, "True", 2 * WaitTimeout, ExpressCluster.Namespace);

    /// <summary>Deletes each pod of the first controller before its Kafka has started.</summary>
    private async Task WhileFirstControllerIsDownAsync(Func<Task> act)
    {
        string[] deletion = ["delete", "pod", "express-controllers-0", "--grace-period=1", "--ignore-not-found"];
        await KubectlAsync(deletion);
        var acting = act();
        for (; !acting.IsCompleted; await Task.Delay(TimeSpan.FromSeconds(1)))
            await KubectlAsync(deletion);
        await acting;
    }

    /// <summary>Returns the file in which Kafka stores the leader that a controller knows.</summary>
    private Task<string> WaitForQuorumStateAsync(ExpressCluster express, string pod) =>
        Eventually.GetAsync(
            async () =>
            {
                var live = await platform.Kubernetes.CoreV1.ReadNamespacedPodAsync(pod, ExpressCluster.Namespace);
                if (live.Status.ContainerStatuses?.All(container => container.State.Running is not null) != true)
                    return null;
                const string File = "/var/lib/kafka/data-0/logs/__cluster_metadata-0/quorum-state";
                var state = await express.Pods.ExecAsync(pod, null, "sh", "-c", $"[ ! -f {File} ] || cat {File}");
                return state.Length > 0 ? state : null;
            },
            $"{pod} to store its quorum state",
            WaitTimeout
        );

    /// <summary>The namespace keeps the events of the earlier clusters with the same name.</summary>
    private async Task WaitForVoterAddedAsync(string pod)
    {
        var cluster = await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace);
        var uid = cluster!.Value.GetProperty("metadata").GetProperty("uid").GetString();
        await Eventually.TrueAsync(
            async () =>
                (await platform.Kubernetes.CoreV1.ListNamespacedEventAsync(ExpressCluster.Namespace)).Items.Any(
                    kubernetesEvent =>
                        kubernetesEvent.Reason == "VoteGiven"
                        && kubernetesEvent.InvolvedObject.Uid == uid
                        && kubernetesEvent.Message.Contains(pod, StringComparison.Ordinal)
                ),
            $"{pod} to be added as a voter",
            WaitTimeout
        );
    }

    private async Task KubectlAsync(params string[] arguments) =>
        (
            await platform.Cluster.Kubectl.RunAsync(
                CancellationToken.None,
                ["--namespace", ExpressCluster.Namespace, .. arguments]
            )
        ).EnsureSuccess();
}
