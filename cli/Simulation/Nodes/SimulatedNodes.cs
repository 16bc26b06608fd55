using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Time;

namespace GitOpsKafka.Cli.Simulation.Nodes;

/// <summary>
/// Simulates the Kubernetes components behind the API server: the StatefulSet controller, the kubelets that start and
/// stop pods in simulated time, and storage. Thread-safe.
/// </summary>
public sealed class SimulatedNodes
{
    private readonly SimulatedKubernetes _api;
    private readonly TimeProvider _clock;
    private readonly VolumeController _volumes;

    /// <param name="random">The source of jitter.</param>
    public SimulatedNodes(SimulatedKubernetes api, TimeProvider clock, Random random, NodeTiming? timing = null)
    {
        (_api, _clock) = (api, clock);
        Kubelet = new Kubelet(api, clock, timing ?? NodeTiming.Default, random);
        StatefulSets = new StatefulSetController(api);
        _volumes = new VolumeController(api, Kubelet, clock);
        _volumes.CreateDefaultStorageClass();
    }

    internal Kubelet Kubelet { get; }

    internal StatefulSetController StatefulSets { get; }

    /// <summary>
    /// Selects the pods that run but are not Ready because they are still recovering their logs. By default, none are.
    /// </summary>
    public void DelayLogRecovery(Func<KubeObject, bool> isRecovering) => Kubelet.IsRecovering = isRecovering;

    /// <summary>Runs until it is canceled, and then completes normally.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var wake = new WakeSignal();
        Action<ObjectChange> observer = change =>
        {
            if (IsRelevant(change))
                wake.Set();
        };
        _api.Store.Subscribe(observer);
        await using var timer = _clock.CreateTimer(
            _ => wake.Set(),
            null,
            Timeout.InfiniteTimeSpan,
            Timeout.InfiniteTimeSpan
        );
        try
        {
            while (true)
            {
                Kubelet.Reconcile();
                StatefulSets.Reconcile();
                _volumes.Reconcile();
                timer.Change(TimeUntilNextDue(), Timeout.InfiniteTimeSpan);
                await wake.WaitAsync(cancellationToken);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested) { }
        finally
        {
            _api.Store.Unsubscribe(observer);
        }
    }

    private TimeSpan TimeUntilNextDue() =>
        new[] { Kubelet.NextDue, _volumes.NextDue }.Min() is not { } due ? Timeout.InfiniteTimeSpan
        : due <= _clock.GetUtcNow() ? TimeSpan.Zero
        : due - _clock.GetUtcNow();

    private static bool IsRelevant(ObjectChange change) =>
        change.Object.Key.Type == ResourceType.Pods
        || change.Object.Key.Type == ResourceType.StatefulSets
        || change.Object.Key.Type == ResourceType.PersistentVolumeClaims;
}
