using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Applying;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Quorums;

public sealed class QuorumMembershipStepTests
{
    [Fact]
    public void Voters_are_added_after_scaling_out_and_removed_before_scaling_in() =>
        Run(async platform =>
        {
            var pods = await GetPodsAsync(platform);
            var writes = new List<string>();

            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, 5, writes.Add));

            Assert.Equal(
                [
                    "apply KafkaCluster/streaming/orders",
                    "apply StatefulSet/streaming/orders-controllers",
                    "add-voter 1003",
                    "add-voter 1004",
                ],
                writes.Where(IsQuorumWrite)
            );
            Assert.Equal([1000, 1001, 1002, 1003, 1004], await GetVoterIdsAsync(platform));
            Assert.Subset((await GetPodsAsync(platform)).ToHashSet(), pods.ToHashSet());

            writes.Clear();
            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, 3, writes.Add));

            Assert.Equal(
                [
                    "apply KafkaCluster/streaming/orders",
                    "remove-voter 1004",
                    "remove-voter 1003",
                    "apply StatefulSet/streaming/orders-controllers",
                ],
                writes.Where(IsQuorumWrite)
            );
            Assert.Equal([1000, 1001, 1002], await GetVoterIdsAsync(platform));
            Assert.Equal(pods, await GetPodsAsync(platform));
            Assert.Equal(0, platform.OrdersCluster.QuorumLosses);
            Assert.Null(await ShortLivedWorker.PlanAsync(platform, Cluster(3)));
        });

    [Fact]
    public void Voters_are_added_while_the_rolling_restart_is_paused() =>
        Run(async platform =>
        {
            await platform.Api.AnnotateAsync(Cluster(3).Manifest.Key, MetadataKeys.Paused, "true");
            await platform.Api.AnnotateAsync(
                new ObjectKey(ResourceType.Pods, "streaming", "orders-controllers-0"),
                NodeAnnotations.RestartReason,
                "a look at the heap"
            );

            var change = ApplyAsync(platform, 5, null);
            await platform.WaitAsync(120);

            Assert.False(change.IsCompleted);
            Assert.Equal([1000, 1001, 1002, 1003, 1004], await GetVoterIdsAsync(platform));
            await platform.Api.AnnotateAsync(Cluster(3).Manifest.Key, MetadataKeys.Paused, "over");
            Assert.IsType<Outcome.Applied>(await change);
        });

    /// <summary>
    /// A controller that lost its volume is not a voter, and without it the other controllers cannot restart safely.
    /// </summary>
    [Fact]
    public void Missing_voter_is_added_before_other_controllers_restart() =>
        Run(async platform =>
        {
            var lost = (await platform.Orders.DescribeQuorumAsync(default)).Voters.Single(voter => voter.Id == 1002);
            await platform.Orders.RemoveVoterAsync("", lost.Id, lost.Directory!, direct: null, default);
            await platform.Api.SetStatusAsync(Cluster(3).Manifest.Key, """{"voters": [1000, 1001]}""");
            for (var ordinal = 0; ordinal < 3; ordinal++)
                await platform.Api.AnnotateAsync(
                    new ObjectKey(ResourceType.Pods, "streaming", $"orders-controllers-{ordinal}"),
                    NodeAnnotations.RestartReason,
                    "a look at the heap"
                );
            var writes = new List<string>();

            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, 3, writes.Add));

            Assert.InRange(
                writes.IndexOf("add-voter 1002"),
                0,
                writes.FindIndex(write => write.StartsWith("delete Pod/", StringComparison.Ordinal))
            );
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Next_worker_finishes_the_quorum_change_after_a_crash_at_any_write(bool crashAfterWrite)
    {
        for (var (crashAt, hasCrashed) = (1, true); hasCrashed; crashAt++)
        {
            hasCrashed = false;
            Run(async platform =>
            {
                foreach (var controllers in new[] { 5, 3 })
                {
                    var writes = 0;
                    void Crash(string write)
                    {
                        if (++writes != crashAt)
                            return;
                        hasCrashed = true;
                        throw new SimulatedCrashException(write);
                    }

                    try
                    {
                        await ApplyAsync(
                            platform,
                            controllers,
                            crashAfterWrite ? null : Crash,
                            crashAfterWrite ? Crash : null
                        );
                    }
                    catch (SimulatedCrashException)
                    {
                        await platform.WaitAsync(60);
                        Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, controllers, null));
                    }

                    Assert.Equal(Enumerable.Range(1000, controllers), await GetVoterIdsAsync(platform));
                    Assert.Equal(
                        controllers,
                        (await GetPodsAsync(platform)).Count(pod =>
                            pod.Contains("controllers", StringComparison.Ordinal)
                        )
                    );
                    Assert.Equal(0, platform.OrdersCluster.QuorumLosses);
                }
            });
        }
    }

    private static bool IsQuorumWrite(string write) =>
        write.Contains("-voter ", StringComparison.Ordinal)
        || write is "apply KafkaCluster/streaming/orders" or "apply StatefulSet/streaming/orders-controllers";

    /// <summary>Runs the test on a simulated platform with three controllers.</summary>
    private static void Run(Func<SimulatedPlatform, Task> test)
    {
        var platform = new SimulatedPlatform();
        platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ApplyAsync(platform, 3, null));
            Assert.Equal([1000, 1001, 1002], await GetVoterIdsAsync(platform));
            await test(platform);
        });
    }

    private static Task<Outcome> ApplyAsync(
        SimulatedPlatform platform,
        int controllers,
        Action<string>? before,
        Action<string>? after = null
    ) =>
        ShortLivedWorker.ApplyAsync(
            platform,
            new InterceptingKubernetesApi(platform.Api, before, after),
            new InterceptingKafka(platform.Kafka, before, after),
            Cluster(controllers)
        );

    private static async Task<IEnumerable<int>> GetVoterIdsAsync(SimulatedPlatform platform) =>
        (await platform.Orders.DescribeQuorumAsync(default)).Voters.Select(voter => voter.Id);

    private static async Task<IReadOnlyList<string>> GetPodsAsync(SimulatedPlatform platform) =>
        [
            .. (await platform.Api.ListAsync(ResourceType.Pods, "streaming", null, default))
                .Items.Select(pod => $"{pod.Key.Name} {pod.Uid}")
                .Order(StringComparer.Ordinal),
        ];

    private static DesiredResource Cluster(int controllers) => World.Cluster(brokers: 1, controllers: controllers);
}
