using System.Net;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Worker.Clusters.Growth;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>Finds the failed nodes of a cluster, and reads whether their machines and disks exist. Thread-safe.</summary>
internal sealed class FailureObserver(IKubernetesApi kubernetes, DiskHistory disks)
{
    public async Task<ImmutableArray<NodeFailure>> ObserveAsync(
        KubeObject live,
        ObservedState observed,
        Observed<KafkaHealthView> health,
        CancellationToken cancellationToken
    )
    {
        var failures = ImmutableArray.CreateBuilder<NodeFailure>();
        var logDirs = (health as Observed<KafkaHealthView>.Known)?.Value.LogDirs;
        foreach (var node in NodeObjects.Of(ReadableClusters.Read(live), observed))
        {
            var directories = (logDirs?.GetValueOrDefault(node.Id) as Observed<ImmutableArray<LogDirView>>.Known)?.Value
                ?? [];
            if (!node.IsUp)
                failures.Add(
                    await AddDoubtAsync(await ObserveDownNodeAsync(node, cancellationToken), cancellationToken)
                );
            else if (directories.FirstOrDefault(directory => directory.IsOffline) is { } offline)
                failures.Add(
                    new NodeFailure(node, node.Pod!.NodeName, $"{offline.Path} of {node.Name} is offline")
                    {
                        Doubt = disks.Find(live.Uid, node.Name, offline.Path) is { MayBeFull: false }
                            ? null
                            : "you to check that the disk is not merely full, and to run gitopskafka replace",
                        NeedsRemount = await CanRemountAsync(node, cancellationToken),
                    }
                );
        }
        return failures.ToImmutable();
    }

    /// <returns>Null if the PVC is not bound, or if its PersistentVolume no longer exists.</returns>
    public async Task<KubeObject?> FindVolumeAsync(KubeObject pvc, CancellationToken cancellationToken) =>
        pvc.At("spec")?.Text("volumeName") is { Length: > 0 } name
            ? await kubernetes.GetAsync(new ObjectKey(ResourceType.PersistentVolumes, "", name), cancellationToken)
            : null;

    /// <summary>Reads the Node, because a pod that was already failing does not show that its machine has stopped.</summary>
    /// <returns>What the deletion of the pod would wait for, or null.</returns>
    public async Task<string?> FindMachineObstacleAsync(NodeObjects node, CancellationToken cancellationToken)
    {
        if (node.Pod?.NodeName is not { } name)
            return null;
        try
        {
            var machine = await kubernetes.GetAsync(new ObjectKey(ResourceType.Nodes, "", name), cancellationToken);
            return machine?.FindCondition("Ready") is { Status: not "True" }
                ? ReplacementSafety.DescribeMachineWait(name)
                : null;
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            // The status of the pod still shows most failed machines.
            return null;
        }
    }

    /// <summary>Returns why no machine can reach a volume of a pod, or an empty text if a machine can.</summary>
    /// <returns>
    /// Null if no PVC is bound, or if the worker's role may not read the PersistentVolumes or the Nodes.
    /// </returns>
    public async Task<string?> FindStrandingAsync(IEnumerable<KubeObject> pvcs, CancellationToken cancellationToken)
    {
        try
        {
            var hasVolume = false;
            foreach (var pvc in pvcs)
            {
                if (pvc.Status.Phase == "Lost")
                    return $"the volume of PVC {pvc.Key.Name} was deleted";
                if (await FindVolumeAsync(pvc, cancellationToken) is not { } volume)
                    continue;
                if (await ExplainUnreachableAsync(volume, cancellationToken) is { } cause)
                    return cause;
                hasVolume = true;
            }
            return hasVolume ? "" : null;
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            return null;
        }
    }

    private async Task<string?> ExplainUnreachableAsync(KubeObject volume, CancellationToken cancellationToken)
    {
        if (LocalVolume.Of(volume) is { } local)
            return ExplainUnavailable(await FindMachineAsync(local, cancellationToken)) is { } state
                ? $"machine {local.Machine} with its volume {state}"
                : null;
        var selectors = VolumeAffinity.SelectorsOf(volume);
        foreach (var selector in selectors)
        {
            var machines = await kubernetes.ListAsync(ResourceType.Nodes, null, selector, cancellationToken);
            if (machines.Items.Any(machine => ExplainUnavailable(machine) is null))
                return null;
        }
        return selectors.Count == 0 ? null : $"its volume needs a machine with {selectors[0]}, and none is available";
    }

    private static string? ExplainUnavailable(KubeObject? machine)
    {
        if (machine is null)
            return "was deleted";
        if (machine.FindCondition("Ready") is { Status: not "True" })
            return "is not ready";
        return machine.At("spec", "unschedulable")?.GetBoolean() == true ? "is cordoned" : null;
    }

    /// <summary>A node that is starting may have got its disk back since its crash.</summary>
    private async Task<NodeFailure> AddDoubtAsync(NodeFailure failure, CancellationToken cancellationToken) =>
        failure is not { Loss: not null, Doubt: null }
            ? failure
            : failure with
            {
                Doubt = await FindMachineObstacleAsync(failure.Node, cancellationToken)
                    ?? (failure.Node.Pod is { IsStarting: true } ? $"{failure.Node.Name} to finish its start" : null),
            };

    private async Task<NodeFailure> ObserveDownNodeAsync(NodeObjects node, CancellationToken cancellationToken)
    {
        var loss = node.Pod?.VolumeReport is { IsFull: false } report
            ? $"volume {report.Volume} of {node.Name} has failed"
            : null;
        var failure = new NodeFailure(node, node.Pod?.NodeName, loss)
        {
            NeedsRemount = loss is not null && await CanRemountAsync(node, cancellationToken),
        };
        try
        {
            foreach (var pvc in node.Pvcs)
            {
                var volume = await FindVolumeAsync(pvc, cancellationToken);
                if (pvc.Status.Phase == "Lost")
                    failure = failure with
                    {
                        Loss = $"the volume of PVC {pvc.Key.Name} was deleted",
                        NeedsRemount = false,
                    };
                if (volume is null || LocalVolume.Of(volume) is not { } local)
                    continue;
                var machine = await FindMachineAsync(local, cancellationToken);
                if (machine is null)
                    return new NodeFailure(
                        node,
                        local.Machine,
                        $"machine {local.Machine} with the disk of {node.Name} was deleted"
                    );
                failure = failure with { Machine = machine.Key.Name };
            }
            return failure;
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            return node.Pod is { IsVolumeStranded: true }
                ? failure with
                {
                    Loss = $"no machine can reach the disk of {node.Name}",
                    Doubt = "the worker's role to allow get on PersistentVolumes and list on Nodes",
                }
                : failure;
        }
    }

    /// <summary>A new pod gets no deleted PVC, and a local disk usually stays mounted on its machine.</summary>
    private async Task<bool> CanRemountAsync(NodeObjects node, CancellationToken cancellationToken)
    {
        if (node.HoldsDeletedPvc)
            return false;
        try
        {
            foreach (var pvc in node.Pvcs)
            {
                if (await FindVolumeAsync(pvc, cancellationToken) is not { } volume || LocalVolume.Of(volume) is null)
                    return true;
            }
            return false;
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            return true;
        }
    }

    private async Task<KubeObject?> FindMachineAsync(LocalVolume volume, CancellationToken cancellationToken)
    {
        // A Node that has just registered again still lacks the labels of its storage driver.
        var named = await kubernetes.GetAsync(new ObjectKey(ResourceType.Nodes, "", volume.Machine), cancellationToken);
        if (named is not null || volume.Label is null)
            return named;
        var labeled = await kubernetes.ListAsync(
            ResourceType.Nodes,
            null,
            $"{volume.Label}={volume.Machine}",
            cancellationToken
        );
        return labeled.Items.FirstOrDefault();
    }
}
