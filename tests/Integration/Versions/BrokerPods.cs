namespace GitOpsKafka.Tests.Integration.Versions;

/// <summary>
/// Acts as the kubelet for the pods of one cluster. Each pod is backed by a real broker on loopback, which restarts
/// with the Kafka version of the pod's image whenever the pod is replaced.
/// </summary>
internal sealed class BrokerPods(IKubernetesApi api, FakeKubelet pods, ResourceKey cluster)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Runs until it is canceled. Call it before the pods exist, so that none is ready before its broker.
    /// </summary>
    public Task RunAsync(KafkaBrokers brokers, CancellationToken cancellationToken) =>
        Task.WhenAll(brokers.Nodes.Select(broker => RunAsync(broker, cancellationToken)));

    private async Task RunAsync(KafkaBroker broker, CancellationToken cancellationToken)
    {
        var key = new ObjectKey(ResourceType.Pods, cluster.Namespace, $"{cluster.Name}-brokers-{broker.NodeId}");
        pods.Hold(key.Namespace, key.Name);
        string? runningUid = null;
        while (!cancellationToken.IsCancellationRequested)
        {
            if (await api.GetAsync(key, CancellationToken.None) is { } pod && pod.Uid != runningUid)
            {
                runningUid = pod.Uid;
                var image = pod.At("spec", "containers")!.Value[0].GetProperty("image").GetString()!;
                await broker.StopAsync(CancellationToken.None);
                broker.Distribution = TestDependencies.Current.Kafka(image.Split(':')[1]);
                await broker.StartAsync(CancellationToken.None);
                await pods.SetReadyAsync(key.Namespace, key.Name, isReady: true, CancellationToken.None);
            }

            await Task.Delay(PollInterval, CancellationToken.None);
        }
    }
}
