using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests that no write fails while two webhook replicas are replaced one at a time, as in a Deployment rollout.
/// </summary>
[Collection(LivePlatformCollection.Name)]
public sealed class RestartTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    /// <summary>
    /// The delay until Kubernetes removes a terminating pod from the endpoints that API servers use. The pod drains
    /// during this time.
    /// </summary>
    private static readonly TimeSpan EndpointRemovalDelay = TimeSpan.FromSeconds(1);

    private static int Restarts => Campaign.IsSoak ? 20 : 1;

    private static int WritesPerSecond => Campaign.IsSoak ? 500 : 50;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Rolling_restart_of_the_webhook_fails_no_request() =>
        RunOnPlatformAsync(async () =>
        {
            await using var service = new LoopbackLoadBalancer();
            await using var site = await WebhookReplicaEnvironment.BuildAsync(Platform, "restarts", service.Address);
            var replicas = new Queue<WebhookReplica>();
            try
            {
                await AddReplicaAsync(site, service, replicas);
                await AddReplicaAsync(site, service, replicas);
                await site.WaitForFirstWriteAsync();
                await using var load = new WriteLoad(site.WriteAsync, WritesPerSecond);
                var (startTimestamp, termination) = (Stopwatch.GetTimestamp(), Task.CompletedTask);

                for (var replaced = 0; replaced < 2 * Restarts; replaced++)
                {
                    // A Deployment does not wait for a terminating pod before it starts the next pod.
                    await Task.WhenAll(AddReplicaAsync(site, service, replicas), termination);
                    await load.ThrowIfFailedAsync();
                    termination = TerminateReplicaAsync(service, replicas.Dequeue());
                }

                await termination;
                var elapsedSeconds = Stopwatch.GetElapsedTime(startTimestamp).TotalSeconds;
                var writeCount = await load.StopAsync();
                Output.WriteLine(
                    $"{Restarts} rolling restarts in {elapsedSeconds:0} s: "
                        + $"none of {writeCount} writes failed, {writeCount / elapsedSeconds:0} reviews per second"
                );
                Assert.True(writeCount > 10 * Restarts, $"{writeCount} writes");
            }
            finally
            {
                foreach (var replica in replicas)
                    await replica.DisposeAsync();
            }
        });

    private static async Task AddReplicaAsync(
        WebhookReplicaEnvironment site,
        LoopbackLoadBalancer service,
        Queue<WebhookReplica> replicas
    )
    {
        // A starting replica runs at low priority and leaves the CPU to the API server and the serving replicas.
        // Otherwise the load would drop exactly when it matters. Only the soak variant measures that load. In the
        // default run, other test classes would starve a low-priority replica.
        var replica = await site.StartAsync(LoopbackPort.Reserve(), Campaign.IsSoak ? Niceness.Max : Niceness.Default);
        replicas.Enqueue(replica);
        service.Add(replica.Port);
    }

    private static async Task TerminateReplicaAsync(LoopbackLoadBalancer service, WebhookReplica replica)
    {
        await using (replica)
        {
            var stopping = replica.StopAsync();
            await Task.Delay(EndpointRemovalDelay);
            service.Remove(replica.Port);
            Assert.True(await stopping, "a replica did not shut down gracefully");
        }
    }
}
