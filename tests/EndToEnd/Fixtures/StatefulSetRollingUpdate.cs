using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Lets the StatefulSet controller restart the pods of <c>express</c>, for comparison with the worker's rolling
/// restart. Only the reconciler is stopped, because it would restore the <c>OnDelete</c> strategy. The worker restarts
/// nothing without a request, and it must run because the brokers wait for it to set their addresses.
/// </summary>
internal sealed class StatefulSetRollingUpdate(RealPlatform platform, ExpressCluster express)
{
    /// <summary>
    /// A separate topic, because the load of the worker's rolling restart uses the same record numbers.
    /// </summary>
    private const string Topic = "returns";

    private static readonly string[] StatefulSets =
    [
        "statefulset",
        "express-controllers",
        "express-brokers",
        "--namespace",
        ExpressCluster.Namespace,
    ];

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(12);

    /// <summary>Runs the rolling update and compares it with the worker's rolling restart.</summary>
    /// <param name="managed">The measurements of the worker's completed rolling restart.</param>
    /// <param name="load">What the clients observed during the worker's rolling restart.</param>
    /// <returns>One line with the results of both.</returns>
    public async Task<string> CompareAsync(DowntimeMonitor managed, LoadReport load)
    {
        var native = new DowntimeMonitor(express.Pods, await express.Pods.ListReadyAsync(), express.Bootstrap);
        var nativeLoad = await platform.Reconciler.RunWhileStoppedAsync(() => RunRollingUpdateAsync(native));
        return string.Create(
            CultureInfo.InvariantCulture,
            $"GitOpsKafka / StatefulSet controller: {managed.Duration.TotalSeconds:0.0} / "
                + $"{native.Duration.TotalSeconds:0.0} s, max unavailable pods {managed.MaxUnavailable} / "
                + $"{native.MaxUnavailable}, longest stall {load.LongestStall.TotalSeconds:0.0} / "
                + $"{nativeLoad.LongestStall.TotalSeconds:0.0} s, lost {load.Lost} / {nativeLoad.Lost}, duplicated "
                + $"{load.Duplicated} / {nativeLoad.Duplicated}, errors {load.Errors.Count} / "
                + $"{nativeLoad.Errors.Count}"
        );
    }

    private async Task<LoadReport> RunRollingUpdateAsync(DowntimeMonitor downtime)
    {
        using (
            var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = express.Bootstrap }).Build()
        )
            await admin.CreateTopicsAsync([
                new TopicSpecification
                {
                    Name = Topic,
                    NumPartitions = LoadProducers.Partitions,
                    ReplicationFactor = 3,
                },
            ]);
        await KubectlAsync([
            "patch",
            .. StatefulSets,
            "--patch",
            """{"spec": {"updateStrategy": {"type": "RollingUpdate"}}}""",
        ]);
        await using var load = new VerifyingLoad(express.Client, Topic);
        await load.WaitForProgressAsync();
        await downtime.WatchAsync(RestartAsync);
        return await load.StopAsync();
    }

    /// <summary>
    /// Restarts the controllers and the brokers concurrently, as any change to both would, because StatefulSets do not
    /// coordinate with each other.
    /// </summary>
    private async Task RestartAsync()
    {
        var before = await express.Pods.GetUidsAsync();
        await KubectlAsync(["rollout", "restart", .. StatefulSets]);
        await Eventually.TrueAsync(
            async () =>
                (await express.Pods.ListRecreatedAsync(before)).Count() == before.Count
                && (await express.Pods.ListReadyAsync()).Count == before.Count,
            "Kubernetes to restart all pods",
            WaitTimeout
        );
    }

    private async Task KubectlAsync(IEnumerable<string> arguments) =>
        (await platform.Cluster.Kubectl.RunAsync(CancellationToken.None, arguments)).EnsureSuccess();
}
