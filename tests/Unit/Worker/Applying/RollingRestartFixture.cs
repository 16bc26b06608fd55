using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// Lets workers apply changes to one cluster on a simulated platform. Pods with the image <c>broken</c> never start.
/// </summary>
internal sealed class RollingRestartFixture
{
    private readonly SimulatedPlatform _platform;

    /// <param name="catchUpTime">The time that a restarted broker needs to catch up. The default is 3 s.</param>
    public RollingRestartFixture(TimeSpan? catchUpTime = null)
    {
        _platform = new SimulatedPlatform(catchUpTime);
        _platform.Nodes.StartOnly(pod =>
            pod.At("spec", "containers")!.Value[0].GetProperty("image").GetString() != "broken"
        );
    }

    /// <summary>The progress messages that the workers reported for the status, in order.</summary>
    public List<string> StatusMessages { get; } = [];

    public SimulatedPlatform Platform => _platform;

    public static DesiredResource Cluster(
        string image,
        string version = "4.2.1",
        string config = """{"min.insync.replicas": 2}"""
    ) =>
        World.Desired(
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming"},
             "spec": {"version": "{{version}}", "image": "{{image}}", "brokers": {"replicas": 3}, "config": {{config}}, "rolling": {"deadlinePerNode": "1m"} } }
            """
        );

    /// <summary>Applies the desired resource with a new worker.</summary>
    /// <param name="api">Replaces the worker's Kubernetes client.</param>
    /// <param name="kafka">Replaces the worker's Kafka clients.</param>
    /// <param name="publisher">Receives the worker's events.</param>
    /// <param name="deltas">The field differences that the change request lists.</param>
    public async Task<Outcome> ApplyAsync(
        DesiredResource desired,
        IKubernetesApi? api = null,
        IKafkaAdminProvider? kafka = null,
        IEventPublisher? publisher = null,
        FieldDelta[]? deltas = null
    )
    {
        await using var worker = TestWorkerServices
            .Create(api ?? _platform.Api, kafka ?? _platform.Kafka, _platform.Clock)
            .AddSingleton(publisher ?? new NullEventPublisher())
            .BuildServiceProvider();
        var board = worker.GetRequiredService<WorkTracker>();
        board.Set(desired.Key, new Work("update"));
        board.Changed += _ => StatusMessages.Add(board.Get(desired.Key)!.Describe());
        return await worker.ApplyAsync(ChangeRequests.Of(desired) with { Deltas = [.. deltas ?? []] }, desired);
    }

    /// <summary>
    /// Runs a worker that crashes after it deletes the given number of pods, and then waits until all pods have
    /// settled.
    /// </summary>
    public async Task CrashAtRestartAsync(int restartNumber, DesiredResource desired)
    {
        var restarts = 0;
        var api = new InterceptingKubernetesApi(_platform.Api, null, write =>
        {
            if (
                write.StartsWith($"delete {ResourceType.Pods.Kind}", StringComparison.Ordinal)
                && ++restarts == restartNumber
            )
                throw new SimulatedCrashException(write);
        });
        await Assert.ThrowsAsync<SimulatedCrashException>(() => ApplyAsync(desired, api));
        await _platform.WaitAsync(60);
    }

    public Task PauseAsync(string value) => AnnotateAsync(MetadataKeys.Paused, value);

    /// <summary>Annotates the KafkaCluster as <c>kubectl annotate</c> does.</summary>
    public Task AnnotateAsync(string annotation, string value) =>
        _platform.Api.PatchAsync(
            Cluster("good").Manifest.Key,
            new JsonObject
            {
                ["metadata"] = new JsonObject { ["annotations"] = new JsonObject { [annotation] = value } },
            },
            "kubectl-annotate",
            default
        );

    /// <summary>Returns the UID of each pod, keyed by pod name.</summary>
    public async Task<ImmutableSortedDictionary<string, string>> GetPodUidsAsync() =>
        (await _platform.Api.ListAsync(ResourceType.Pods, null, null, default)).Items.ToImmutableSortedDictionary(
            pod => pod.Key.Name,
            pod => pod.Uid
        );
}
