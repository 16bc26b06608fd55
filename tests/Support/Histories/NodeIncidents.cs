namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Injects failures of Kafka nodes and of the machines that they run on.</summary>
internal sealed class NodeIncidents(SimulationEnvironment environment, Random random)
{
    /// <summary>
    /// The time for which Kubernetes still reports pods as ready after their machine has failed. Source:
    /// node-monitor-grace-period of the kube-controller-manager.
    /// </summary>
    private static readonly TimeSpan NodeMonitorGracePeriod = TimeSpan.FromSeconds(50);

    private readonly IncidentRunner _incidents = new(environment, random);
    private readonly HashSet<string> _crashLoopingPods = new(StringComparer.Ordinal);
    private bool _isRecoverySlow;

    public void Start()
    {
        environment.Nodes.StartOnly(pod => !_crashLoopingPods.Contains(pod.Key.Name));
        environment.Nodes.DelayLogRecovery(pod => _isRecoverySlow && IsBroker(pod));
    }

    /// <summary>Makes the containers of a random pod crash repeatedly.</summary>
    public async Task CrashLoopPodAsync()
    {
        if (PickPod(_ => true) is not { Key: var pod })
            return;
        await _incidents.SustainAsync(
            "a pod is in a crash loop",
            300,
            isActive =>
            {
                _ = isActive ? _crashLoopingPods.Add(pod.Name) : _crashLoopingPods.Remove(pod.Name);
                environment.Nodes.Restart(pod);
            },
            pod.Name
        );
    }

    /// <summary>
    /// Crashes a broker. That broker, and every broker that starts in the meantime, recovers its logs until the
    /// incident ends, which may take longer than the ten minutes of <c>spec.rolling.deadlinePerNode</c>.
    /// </summary>
    public async Task RecoverSlowlyAsync()
    {
        if (PickPod(IsBroker) is not { Key: var pod })
            return;
        environment.Nodes.Restart(pod);
        await _incidents.SustainAsync("log recovery is slow", 900, isActive => _isRecoverySlow = isActive, pod.Name);
    }

    /// <summary>
    /// Fails a machine, so that all its pods stop responding at the same time. Kafka detects this first. Kubernetes
    /// detects it later, or never if the machine has returned by then.
    /// </summary>
    public async Task LoseMachineAsync()
    {
        if (PickPod(pod => MachineOf(pod) is not null) is not { } victim)
            return;
        ImmutableArray<KubeObject> lostPods = [.. Pods.Where(pod => MachineOf(pod) == MachineOf(victim))];
        var remaining = TimeSpan.FromSeconds(random.NextDouble() * 900);
        _incidents.RecordStart("a machine is down", string.Join(", ", lostPods.Select(pod => pod.Key.Name)));
        foreach (var pod in lostPods)
        {
            environment.Nodes.FailNode(pod.Key, isDetected: false);
            environment.Kafka.MakeUnresponsive(pod);
        }

        if (remaining > NodeMonitorGracePeriod)
        {
            await Task.Delay(NodeMonitorGracePeriod, environment.Clock);
            remaining -= NodeMonitorGracePeriod;
            foreach (var pod in lostPods)
                environment.Nodes.FailNode(pod.Key);
            _incidents.Record("Kubernetes detects that a machine is down");
        }

        await Task.Delay(remaining, environment.Clock);
        foreach (var pod in lostPods)
            environment.Nodes.RestoreNode(pod.Key);
        _incidents.Record("ended: a machine is down");
    }

    private ImmutableArray<KubeObject> Pods => environment.Kubernetes.Store.List(ResourceType.Pods, null).Items;

    private KubeObject? PickPod(Func<KubeObject, bool> predicate)
    {
        var pods = Pods.Where(predicate).ToList();
        return pods.Count == 0 ? null : pods[random.Next(pods.Count)];
    }

    private static bool IsBroker(KubeObject pod) => pod.Label(MetadataKeys.Role) is "broker" or "combined";

    private static string? MachineOf(KubeObject pod) => pod.At("spec", "nodeName")?.GetString();
}
