namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>Binds the PVCs of a cluster to volumes with node affinity, and deletes their machines.</summary>
internal sealed class LocalDisks(OperatedCluster cluster, string label = "kubernetes.io/hostname")
{
    private static readonly ApplyOptions Provisioner = new("provisioner");

    private readonly HashSet<string> _stranded = [];

    public string SchedulerMessage { get; init; } = "2 node(s) had volume node affinity conflict";

    /// <summary>The pods are created again, and stay pending.</summary>
    public async Task DeleteMachineAsync(string machine)
    {
        var environment = cluster.Platform.Environment;
        environment.Nodes.RejectVolumes(pvc => _stranded.Contains(pvc.Uid) ? SchedulerMessage : null);
        await cluster.Kubernetes.DeleteAsync(new ObjectKey(ResourceType.Nodes, "", machine), null, default);
        foreach (var pod in cluster.All(ResourceType.Pods).Where(pod => pod.At("spec")?.Text("nodeName") == machine))
        {
            await BindAsync(cluster.Find(ResourceType.PersistentVolumeClaims, $"data-0-{pod.Key.Name}")!, machine);
            cluster.Kubernetes.Writer.Remove(pod.Key, pod.Uid);
            environment.Kafka.LoseDisk(pod);
        }
    }

    public async Task BindAsync(KubeObject pvc, string machine)
    {
        var volume = JsonElement.Parse(
            $$"""
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv-{{pvc.Uid}}"},
             "spec": {"persistentVolumeReclaimPolicy": "Delete", "nodeAffinity": {"required": {"nodeSelectorTerms": [
               {"matchExpressions": [{"key": "{{label}}", "operator": "In", "values": ["{{machine}}"]}]}]} } } }
            """
        );
        await cluster.Kubernetes.ApplyAsync(
            KubeObject.Of(ResourceType.PersistentVolumes, volume),
            Provisioner,
            default
        );
        await cluster.Kubernetes.ApplyAsync(
            pvc.ToApplyPatch("spec", new JsonObject { ["volumeName"] = $"pv-{pvc.Uid}" }),
            Provisioner,
            default
        );
        _stranded.Add(pvc.Uid);
    }
}
