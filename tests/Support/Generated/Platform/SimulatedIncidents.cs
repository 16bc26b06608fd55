using System.Diagnostics;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Causes the incidents of generated histories.</summary>
internal sealed class SimulatedIncidents(
    SimulationEnvironment environment,
    SimulatedInfrastructure infrastructure,
    SimulatedServers servers
)
{
    /// <summary>Source: node-monitor-grace-period of the kube-controller-manager.</summary>
    private static readonly TimeSpan DetectionDelay = TimeSpan.FromSeconds(50);

    /// <summary>Source: the default toleration of the taint node.kubernetes.io/unreachable.</summary>
    private static readonly TimeSpan EvictionDelay = TimeSpan.FromMinutes(5);

    private readonly SimulatedKubernetes _api = environment.Kubernetes;

    public async Task CauseAsync(Incident incident)
    {
        environment.Trace.Add($"incident {incident}");
        switch (incident)
        {
            case Incident.MachineLost lost:
                await LoseMachineAsync([.. lost.Pods.Select(pod => FindPod(lost.Namespace, pod)).OfType<KubeObject>()]);
                break;
            case Incident.DiskLost lost:
                Replace(FindPod(lost.Namespace, lost.Pod));
                break;
            case Incident.PodReplaced replaced:
                Replace(FindPod(replaced.Namespace, replaced.Pod));
                break;
            case Incident.NamespaceDeleted deleted:
                infrastructure.DeleteNamespace(deleted.Namespace);
                break;
            case Incident.NamespaceCreated created:
                infrastructure.CreateNamespace(created.Namespace);
                break;
            case Incident.ResourceDeleted deleted:
                await RunKubectlAsync(deleted.Resource, key =>
                    _api.DeleteAsync(key, null, SimulatedUser.Person, default)
                );
                break;
            case Incident.ResourceAnnotated annotated:
                var annotations = new JsonObject { [annotated.Name] = annotated.Value };
                var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
                await RunKubectlAsync(annotated.Resource, key =>
                    _api.PatchAsync(key, patch, "kubectl-annotate", default)
                );
                break;
            case Incident.ServerAvailability { IsAvailable: true } server:
                servers.UnavailableHosts.Remove(server.Host);
                break;
            case Incident.ServerAvailability server:
                servers.UnavailableHosts.Add(server.Host);
                break;
            default:
                throw new UnreachableException();
        }
    }

    /// <summary>The label of another pod has a role before the name, as in <c>connect.orders</c>.</summary>
    private static bool IsKafkaNode(KubeObject pod) => pod.Label(MetadataKeys.Cluster)?.Contains('.') == false;

    private KubeObject? FindPod(string @namespace, string name) =>
        _api.Store.Find(new ObjectKey(ResourceType.Pods, @namespace, name))?.Object;

    /// <summary>Returns when Kubernetes has evicted the pods, which then stay terminating.</summary>
    private async Task LoseMachineAsync(List<KubeObject> pods)
    {
        foreach (var pod in pods)
        {
            environment.Nodes.FailNode(pod.Key, isDetected: false);
            if (IsKafkaNode(pod))
                environment.Kafka.MakeUnresponsive(pod);
        }

        await Task.Delay(DetectionDelay, environment.Clock);
        foreach (var pod in pods)
            environment.Nodes.FailNode(pod.Key);
        await Task.Delay(EvictionDelay, environment.Clock);
        foreach (var pod in pods)
            _api.Verbs.Delete(pod.Key, null, SimulatedUser.Controllers);
    }

    private void Replace(KubeObject? pod)
    {
        if (pod is null)
            return;
        _api.Writer.Remove(pod.Key, pod.Uid);
        foreach (var pvc in _api.Store.List(ResourceType.PersistentVolumeClaims, pod.Key.Namespace).Items)
        {
            if (pvc.Key.Name.EndsWith($"-{pod.Key.Name}", StringComparison.Ordinal))
                _api.Writer.Remove(pvc.Key, pvc.Uid);
        }

        if (IsKafkaNode(pod))
            environment.Kafka.LoseDisk(pod);
    }

    private async Task RunKubectlAsync(ResourceKey resource, Func<ObjectKey, Task> command)
    {
        try
        {
            await command(ResourceKinds.ObjectOf(resource));
        }
        catch (KubernetesApiException rejection) when ((int)rejection.Status < 500)
        {
            environment.Trace.Add($"kubectl failed: {rejection.Message}");
        }
    }
}
