using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kafka.Replicas;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Compatibility;

/// <summary>An operation that one release begins and the current code completes. Immutable.</summary>
/// <param name="Spec">The spec of the cluster before the operation.</param>
/// <param name="Begin">Runs only while a release is recorded, and returns in the middle of the operation.</param>
/// <param name="Complete">Waits for the end of the operation, and checks its result.</param>
internal sealed record InterruptedOperation(
    string Name,
    string Spec,
    Func<OperatedCluster, Task> Begin,
    Func<OperatedCluster, Task> Complete
)
{
    /// <summary>With UPDATE_GOLDEN=1, a missing recording is created first.</summary>
    public void AssertResumes(string release)
    {
        var file = Path.Combine(Checkout.Root, $"tests/Unit/Compatibility/Releases/{release}/operations/{Name}.json");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1" && !File.Exists(file))
            Record(file);
        var recording = OperationRecording.Read(file);

        // The seed of the recording would generate its UIDs again.
        SimulatedPlatform.Run(seed: 2, async platform =>
        {
            var cluster = new OperatedCluster(platform);
            await recording.RestoreAsync(cluster);
            // The processes act as soon as they start, so the test connects its clients first.
            var completion = CompleteAsync(cluster);
            platform.Start();

            AssertAtMostOneMoreRestart(recording.LaterPods, await completion);
            Assert.DoesNotContain(cluster.All(ResourceType.KafkaOperations), record =>
                record.Text("status", "phase") is "Waiting" or "Running"
            );
            Assert.Empty(platform.Violations);
            Assert.Empty(cluster.Kafka.UnavailableWrites);
            return true;
        });
    }

    /// <summary>The upgrade may restart each node once, unless that coincides with a restart of the operation.</summary>
    private static void AssertAtMostOneMoreRestart(IReadOnlyCollection<string> recorded, string[] created)
    {
        foreach (var pod in recorded.Union(created))
        {
            var expected = recorded.Count(name => name == pod);
            Assert.InRange(created.Count(name => name == pod), expected, expected + 1);
        }
    }

    private static KafkaNode NodeOf(KubeObject pod, OperatedCluster cluster) =>
        SimulatedKafka.NodeOf(pod) with
        {
            Volumes = MountedVolume.Of(pod, cluster.Kubernetes.Store),
            Properties = MountedVolume.PropertiesOf(pod, cluster.Kubernetes.Store),
        };

    private void Record(string file) => OperatedCluster.Run(Spec, async cluster =>
        {
            KafkaNode[] nodes = [.. cluster.All(ResourceType.Pods).Select(pod => NodeOf(pod, cluster))];
            var ready = cluster.UidsOf(ResourceType.Pods).ToHashSet(StringComparer.Ordinal);
            var changes = new List<RecordedKafka.NodeChange>();
            cluster.Kubernetes.Store.Subscribe(change =>
            {
                var pod = change.Object;
                if (pod.Key.Type != ResourceType.Pods)
                    return;
                var isReady = change.Type != WatchEventType.Deleted && Pods.IsReady(pod);
                if (isReady ? ready.Add(pod.Uid) : ready.Remove(pod.Uid))
                    changes.Add(new(cluster.Platform.Elapsed, NodeOf(pod, cluster), isReady));
            });
            await cluster.Platform.UseTopicsAsync();
            await Begin(cluster);

            var kafka = RecordedKafka.Of(cluster.Kafka, nodes, [.. changes]);
            var recording = OperationRecording.Of(cluster.Platform.Environment, kafka);
            (recording with { LaterPods = await CompleteAsync(cluster) }).Write(file);
        });

    /// <returns>The names of the pods that were created in the meantime.</returns>
    private async Task<string[]> CompleteAsync(OperatedCluster cluster)
    {
        var created = new List<string>();
        cluster.Kubernetes.Store.Subscribe(change =>
        {
            if (change.Type == WatchEventType.Added && change.Object.Key.Type == ResourceType.Pods)
                created.Add(change.Object.Key.Name);
        });
        await Complete(cluster);
        return [.. created.Order(StringComparer.Ordinal)];
    }
}
