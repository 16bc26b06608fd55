using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Simulation.Kubernetes;
using GitOpsKafka.Simulation.Time;

namespace GitOpsKafka.Simulation.Nodes;

/// <summary>
/// Simulates the Kubernetes components behind the API server: the StatefulSet controller, the kubelets that start and
/// stop pods in simulated time, and storage. Thread-safe.
/// </summary>
public sealed class SimulatedNodes
{
    private readonly SimulatedKubernetes _api;
    private readonly TimeProvider _clock;
    private readonly Kubelet _kubelet;
    private readonly StatefulSetController _controller;
    private readonly VolumeController _volumes;

    /// <param name="random">The source of jitter.</param>
    public SimulatedNodes(SimulatedKubernetes api, TimeProvider clock, Random random, NodeTiming? timing = null)
    {
        (_api, _clock) = (api, clock);
        _kubelet = new Kubelet(api, clock, timing ?? NodeTiming.Default, random);
        _controller = new StatefulSetController(api);
        _volumes = new VolumeController(api, _kubelet, clock, timing ?? NodeTiming.Default);
        _volumes.CreateDefaultStorageClass();
    }

    /// <summary>
    /// Selects the pods that can become Ready. The others stay down, as with an image that does not exist. By default,
    /// all pods can start.
    /// </summary>
    public void StartOnly(Func<KubeObject, bool> canStart, string? terminationMessage = null) =>
        (_kubelet.CanStart, _kubelet.CrashMessage) = (canStart, terminationMessage);

    /// <summary>Selects the PVCs that are not bound or expanded, and whose pods are not scheduled.</summary>
    /// <param name="findProblem">Returns the scheduler's message for such a PVC, and otherwise null.</param>
    public void RejectVolumes(Func<KubeObject, string?> findProblem) => _kubelet.FindVolumeProblem = findProblem;

    /// <summary>
    /// Selects the pods that run but are not Ready because they are still recovering their logs. By default, none are.
    /// </summary>
    public void DelayLogRecovery(Func<KubeObject, bool> isRecovering) => _kubelet.IsRecovering = isRecovering;

    /// <summary>Restarts the pod's container, as after a crash of its process.</summary>
    public void Restart(ObjectKey pod) => _kubelet.Restart(pod);

    /// <summary>Simulates the failure of the pod's node. The pod object is not deleted.</summary>
    /// <param name="isDetected">
    /// Whether Kubernetes has detected the failure. If false, the pod's status is unchanged until a second call passes
    /// true.
    /// </param>
    public void FailNode(ObjectKey pod, bool isDetected = true) => _kubelet.FailNode(pod, isDetected);

    /// <summary>Simulates the recovery of the pod's node, which restarts the containers.</summary>
    public void RestoreNode(ObjectKey pod) => _kubelet.RestoreNode(pod);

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
                _kubelet.Reconcile();
                _controller.Reconcile();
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
        new[] { _kubelet.NextDue, _volumes.NextDue }.Min() is not { } due ? Timeout.InfiniteTimeSpan
        : due <= _clock.GetUtcNow() ? TimeSpan.Zero
        : due - _clock.GetUtcNow();

    private static bool IsRelevant(ObjectChange change) =>
        change.Object.Key.Type == ResourceType.Pods
        || change.Object.Key.Type == ResourceType.StatefulSets
        || change.Object.Key.Type == ResourceType.PersistentVolumeClaims;
}
