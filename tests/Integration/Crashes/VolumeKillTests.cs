namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Sends SIGKILL to the worker at every step of a volume expansion. The StatefulSet controller, the garbage collector
/// and the storage handling are those of Kubernetes.
/// </summary>
[Collection(CrashCollection.Name)]
[Trait("Category", "Soak")]
public sealed class VolumeKillTests(CrashServers servers, ITestOutputHelper output)
{
    /// <summary>The expansion needs eight starts of the worker, and each takes up to 20 s on a busy machine.</summary>
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromMinutes(6);

    private static readonly string[] ExpectedKills =
    [
        "after apply KafkaCluster/volume-kills/orders",
        "after apply PersistentVolumeClaim/volume-kills/data-0-orders-brokers-0",
        "before apply PersistentVolumeClaim/volume-kills/data-0-orders-brokers-1",
        "before delete-alone StatefulSet/volume-kills/orders-brokers",
        "after delete-alone StatefulSet/volume-kills/orders-brokers",
        "before apply StatefulSet/volume-kills/orders-brokers",
        "after apply StatefulSet/volume-kills/orders-brokers",
    ];

    [SkippableFact]
    public async Task Volumes_expand_without_pod_restarts_when_the_worker_is_killed_at_every_step()
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        await using var environment = await CrashEnvironment.BuildAsync(servers, "volume-kills");
        await using var pods = new PodCreationCounter(servers.Plane, environment.Name);
        environment.CreateReconciler().Start();
        try
        {
            var firstWorker = environment.CreateWorker();
            firstWorker.Start();
            await PushAsync(environment, "1Gi");
            await environment.ConvergeAsync(() => FindPendingAsync(environment, "1Gi"), ConvergenceTimeout);
            await firstWorker.KillAsync();
            await using var supervisor = new KillSupervisor(
                killAt => environment.CreateWorker(killAt: killAt),
                ExpectedKills.Select(ToKillPoint)
            );
            await PushAsync(environment, "2Gi");
            await environment.ConvergeAsync(
                () => supervisor.Failure is { } failure ? throw failure : FindPendingAsync(environment, "2Gi"),
                ConvergenceTimeout
            );

            Assert.Equal(ExpectedKills, supervisor.Kills.Select(kill => kill.Location));
            Assert.Equal(
                new SortedDictionary<string, int>
                {
                    ["orders-brokers-0"] = 1,
                    ["orders-brokers-1"] = 1,
                    ["orders-controllers-0"] = 1,
                },
                pods.Creations
            );
        }
        catch (Exception)
        {
            output.WriteLine(environment.ReadLogs());
            throw;
        }
    }

    /// <summary>Returns the kill point for the first write of the same kind, such as <c>apply 1 after</c>.</summary>
    private static string ToKillPoint(string kill) =>
        kill.Split(' ') is [var when, var kind, _] ? $"{kind} 1 {when}" : throw new FormatException(kill);

    private static Task PushAsync(CrashEnvironment environment, string size) =>
        environment.PushAsync(
            new Dictionary<string, string?>
            {
                ["clusters/orders.yaml"] = $$"""
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaCluster
                metadata: {name: orders, namespace: {{environment.Name}} }
                spec:
                  version: 4.2.1
                  internalTls: false
                  authorization: {type: none}
                  listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
                  controllers:
                    replicas: 1
                    storage: {volumes: [{id: 0, size: 1Gi }]}
                  brokers:
                    replicas: 2
                    storage: {volumes: [{id: 0, size: {{size}} }]}

                """,
            },
            $"Give brokers {size}"
        );

    private static async Task<string?> FindPendingAsync(CrashEnvironment environment, string size)
    {
        if (
            await environment.GetAsync("apis/gitopskafka.io/v1alpha1 kafkaclusters/orders") is not { } cluster
            || !PlatformScenario.IsReady(cluster)
        )
            return "KafkaCluster orders";
        if (
            await environment.GetAsync("apis/apps/v1 statefulsets/orders-brokers") is not { } statefulSet
            || !RequestsStorage(statefulSet.GetProperty("spec").GetProperty("volumeClaimTemplates")[0], size)
        )
            return $"a StatefulSet with {size}";
        foreach (var name in new[] { "data-0-orders-brokers-0", "data-0-orders-brokers-1" })
        {
            if (
                await environment.GetAsync($"api/v1 persistentvolumeclaims/{name}") is not { } pvc
                || !RequestsStorage(pvc, size)
                || !pvc.GetProperty("status").TryGetProperty("capacity", out var capacity)
                || !capacity.GetProperty("storage").ValueEquals(size)
            )
                return $"{name} with {size}";
        }

        return await environment.FindPendingEventAsync();
    }

    private static bool RequestsStorage(JsonElement pvc, string size) =>
        pvc.GetProperty("spec")
            .GetProperty("resources")
            .GetProperty("requests")
            .GetProperty("storage")
            .ValueEquals(size);
}
