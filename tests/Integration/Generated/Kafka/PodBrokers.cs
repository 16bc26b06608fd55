using System.Net;
using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Integration.Generated.Kubernetes;
using k8s.Autorest;

namespace GitOpsKafka.Tests.Integration.Generated.Kafka;

/// <summary>
/// Runs a real Kafka node on loopback for each pod of a KafkaCluster with combined nodes. Whenever a pod is replaced,
/// its node restarts with the version of the image and with the rendered configuration, except for the listeners and
/// the paths. The pod becomes ready when the node responds.
/// </summary>
internal sealed partial class PodBrokers : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly CancellationTokenSource _stop = new();
    private readonly RealKubernetes _kubernetes;
    private readonly ResourceKey _cluster;
    private readonly Task[] _running;
    private int _startingNodes;

    public PodBrokers(RealKubernetes kubernetes, ResourceKey cluster, KafkaBrokers brokers)
    {
        (_kubernetes, _cluster) = (kubernetes, cluster);
        _running = [.. brokers.Nodes.Select(RunAsync)];
    }

    /// <summary>Returns whether a node is starting or stopping, and throws if one has failed to.</summary>
    public async Task<bool> IsBusyAsync()
    {
        await Task.WhenAll(_running.Where(task => task.IsCompleted));
        return Volatile.Read(ref _startingNodes) > 0;
    }

    /// <summary>Stops following the pods. The owner of the brokers stops them.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        // IsBusyAsync has reported any failure.
        await Task.WhenAll(_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task RunAsync(KafkaBroker broker)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"{_cluster.Name}-brokers-{broker.NodeId}");
        _kubernetes.Kubelet.Hold(_cluster.Namespace, name);
        var local = (await File.ReadAllLinesAsync(broker.SettingsFile))
            .Where(line => LocalSetting.IsMatch(line))
            .ToList();
        string? runningUid = null;
        while (true)
        {
            var pod = await FindAsync(ResourceType.Pods, name);
            var uid = (string?)pod?["metadata"]!["uid"];
            if (uid != runningUid)
            {
                Interlocked.Increment(ref _startingNodes);
                runningUid = uid;
                await broker.StopAsync(_stop.Token);
                if (pod is not null)
                    await StartAsync(broker, pod, local);
                Interlocked.Decrement(ref _startingNodes);
            }

            await Task.Delay(PollInterval, _stop.Token);
        }
    }

    private async Task StartAsync(KafkaBroker broker, JsonNode pod, List<string> local)
    {
        var image = (string)pod["spec"]!["containers"]![0]!["image"]!;
        broker.Distribution = TestDependencies.Current.Kafka(image.Split(':')[^1]);
        var configMap = await FindAsync(ResourceType.ConfigMaps, $"{_cluster.Name}-brokers-config");
        var rendered = ((string)configMap!["data"]!["server.properties"]!).Split('\n');
        await File.WriteAllLinesAsync(
            broker.SettingsFile,
            [
                .. RealKafka.Settings,
                .. rendered.Where(line => !LocalSetting.IsMatch(line) && !PodSetting.IsMatch(line)),
                .. local,
            ]
        );
        await broker.StartAsync(_stop.Token);
        try
        {
            await _kubernetes.Kubelet.SetReadyAsync(
                _cluster.Namespace,
                (string)pod["metadata"]!["name"]!,
                isReady: true,
                _stop.Token
            );
        }
        catch (HttpOperationException deleted) when (deleted.Response.StatusCode == HttpStatusCode.NotFound)
        {
            // The next poll stops the node.
        }
    }

    private async Task<JsonNode?> FindAsync(ResourceType type, string name)
    {
        var path = $"{RealKubernetes.PathOf(type, _cluster.Namespace)}?fieldSelector=metadata.name={name}";
        return (await _kubernetes.ListAsync(path)).SingleOrDefault();
    }

    /// <summary>The configuration that a node needs to run on loopback.</summary>
    [GeneratedRegex(
        @"^(?:node\.id|listeners|advertised\.listeners|listener\.security\.protocol\.map|inter\.broker\.listener\.name"
            + @"|controller\.(?:quorum\.bootstrap\.servers|listener\.names)|log\.dirs"
            + @"|offsets\.topic\.(?:replication\.factor|num\.partitions)"
            + @"|broker\.(?:session\.timeout|heartbeat\.interval)\.ms)="
    )]
    private static partial Regex LocalSetting { get; }

    /// <summary>The rendered configuration that refers to the listeners and the volumes of a pod.</summary>
    [GeneratedRegex(@"^(?:listener\.name\.|super\.users=|metadata\.log\.dir=)")]
    private static partial Regex PodSetting { get; }
}
