using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class RequestedRestartTests
{
    [Theory]
    [SoakData("brokers-0")]
    [InlineData("brokers-0 brokers-1 brokers-2")]
    public void Repeated_request_is_one_new_change_that_starts_promptly(string names) =>
        OperatedCluster.Run("brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}", async cluster =>
        {
            for (var round = 0; round < 3; round++)
            {
                var earlier = RequestIds();
                var pods = names.Split(' ').Select(name => cluster.Pod(name)!).ToList();
                foreach (var pod in pods)
                {
                    var annotations = new JsonObject { ["gitopskafka.io/restart-for"] = "fix" };
                    var patch = pod.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations });
                    await cluster.Kubernetes.ApplyAsync(patch, new ApplyOptions("kubectl-annotate"), default);
                }

                await cluster.WaitUntilAsync(() => pods.Exists(IsGone), minutes: 1);
                await cluster.WaitUntilAsync(() => pods.TrueForAll(IsGone));
                await cluster.WaitAsync(minutes: 1);

                Assert.DoesNotContain(Assert.Single(RequestIds().Skip(earlier.Count)), earlier);
            }

            bool IsGone(KubeObject pod) => cluster.Find(ResourceType.Pods, pod.Key.Name)?.Uid != pod.Uid;

            List<string> RequestIds() =>
                [.. cluster.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Select(change => change.ChangeId)];
        });
}
