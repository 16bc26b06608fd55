using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Cli.Simulation.Nodes;

/// <summary>Starts pods and terminates deleted pods, each after a simulated delay. Thread-safe.</summary>
internal sealed class Kubelet(SimulatedKubernetes api, TimeProvider clock, NodeTiming timing, Random random)
{
    private const string ResizePending = "PodResizePending";

    private static readonly string[] ConditionTypes = ["PodScheduled", "Initialized", "ContainersReady", "Ready"];

    private readonly Lock _lock = new();
    private readonly Dictionary<string, DateTimeOffset> _dueAt = new(StringComparer.Ordinal);
    private readonly HashSet<string> _podsOnFailedNodes = new(StringComparer.Ordinal);

    /// <summary>
    /// Selects the pods that can become Ready. Any other pod stays down, as with a bad image, and is retried after the
    /// startup time.
    /// </summary>
    public Func<KubeObject, bool> CanStart { get; set; } = static _ => true;

    /// <summary>The termination message of the pods that cannot start, or null.</summary>
    public string? CrashMessage { get; set; }

    /// <summary>
    /// Selects the pods that are still recovering their logs. They keep running and are checked again after the startup
    /// time.
    /// </summary>
    public Func<KubeObject, bool> IsRecovering { get; set; } = static _ => false;

    /// <summary>Returns the scheduler's message for a PVC that no machine can use, and otherwise null.</summary>
    public Func<KubeObject, string?> FindVolumeProblem { get; set; } = static _ => null;

    /// <summary>Returns <c>Infeasible</c> or <c>Deferred</c> for a resize that does not fit, or null.</summary>
    public Func<KubeObject, string?> FindResizeObstacle { get; set; } = static _ => null;

    /// <summary>The time at which the next pod starts or terminates; null if none is pending.</summary>
    public DateTimeOffset? NextDue
    {
        get
        {
            lock (_lock)
                return _dueAt.Count == 0 ? null : _dueAt.Values.Min();
        }
    }

    public void Reconcile()
    {
        var pods = api.Store.List(ResourceType.Pods, null).Items.Where(pod => !IsOnFailedNode(pod)).ToList();
        RemoveTimersExcept([.. pods.Select(pod => pod.IsTerminating ? StopTimerKey(pod) : pod.Uid)]);
        foreach (var pod in pods)
        {
            if (pod.IsTerminating)
                Stop(pod);
            else if (pod.At("spec", "nodeName") is null)
                Schedule(pod);
            else if (!Pods.IsReady(pod) && IsDue(pod.Uid, timing.Start))
                Start(pod);
            else if (pod.FindCondition(ResizePending) is not null || !HasRequestedResources(pod))
                Resize(pod);
        }
    }

    /// <summary>Restarts the pod's container. Does nothing if the pod's node has failed.</summary>
    public void Restart(ObjectKey key)
    {
        if (api.Store.Find(key)?.Object is not { } pod || IsOnFailedNode(pod))
            return;
        SetTimer(pod.Uid, timing.Start);
        ReportStatus(pod, isReady: false, restarts: 1);
    }

    /// <summary>
    /// Simulates the failure of the pod's node. The pod stops serving, and no kubelet confirms its termination.
    /// </summary>
    /// <param name="isDetected">
    /// Whether Kubernetes has detected the failure. If false, the pod's status is unchanged.
    /// </param>
    public void FailNode(ObjectKey key, bool isDetected)
    {
        if (api.Store.Find(key)?.Object is not { } pod)
            return;
        lock (_lock)
            _podsOnFailedNodes.Add(pod.Uid);
        if (isDetected)
            MarkNotReady(pod);
    }

    /// <summary>Simulates the recovery of the pod's node, which restarts the containers.</summary>
    public void RestoreNode(ObjectKey key)
    {
        if (api.Store.Find(key)?.Object is not { } pod)
            return;
        lock (_lock)
            _podsOnFailedNodes.Remove(pod.Uid);
        Restart(key);
    }

    /// <summary>Returns whether a pod on a failed node uses the PVC, so that it cannot grow.</summary>
    public bool IsUsedOnFailedNode(KubeObject pvc) =>
        api
            .Store.List(ResourceType.Pods, null)
            .Items.Any(pod =>
                IsOnFailedNode(pod)
                && pod.Key.Namespace == pvc.Key.Namespace
                && pvc.Key.Name.EndsWith($"-{pod.Key.Name}", StringComparison.Ordinal)
            );

    /// <summary>Changes only the Ready condition, as the node controller does.</summary>
    private void MarkNotReady(KubeObject pod) =>
        api.Verbs.UpdateAsController(pod.Key, "node-controller", "status", json =>
        {
            foreach (var condition in json.GetOrAddObject("status").ObjectsIn("conditions"))
            {
                if (condition.Text("type") != "Ready" || condition.Text("status") != "True")
                    continue;
                condition["status"] = "False";
                condition["lastTransitionTime"] = Timestamps.Format(clock.GetUtcNow());
            }
        });

    private void MarkUnschedulable(KubeObject pod, string message)
    {
        var condition = new JsonObject
        {
            ["type"] = "PodScheduled",
            ["status"] = "False",
            ["reason"] = "Unschedulable",
            ["message"] = message,
            ["lastTransitionTime"] = Timestamps.Format(clock.GetUtcNow()),
        };
        api.Verbs.UpdateAsController(pod.Key, "kube-scheduler", "status", json =>
            json.GetOrAddObject("status")["conditions"] = new JsonArray(condition.DeepClone())
        );
    }

    private bool IsOnFailedNode(KubeObject pod)
    {
        lock (_lock)
            return _podsOnFailedNodes.Contains(pod.Uid);
    }

    /// <summary>The start script of a broker waits until its pod has the rack that it needs.</summary>
    private static bool AwaitsRack(KubeObject pod) =>
        pod.Annotation(NodeRuntimeAnnotations.Rack) is null
        && SimulatedKafka.EnvironmentVariable(pod, "FACTS")?.Split(' ').Contains("rack") == true;

    private void Start(KubeObject pod)
    {
        if (IsRecovering(pod) || AwaitsRack(pod))
        {
            SetTimer(pod.Uid, timing.Start);
            return;
        }

        var canStart = CanStart(pod);
        ReportStatus(pod, isReady: canStart, restarts: 0, isCrashLooping: !canStart);
        if (!canStart)
            SetTimer(pod.Uid, timing.Start);
    }

    /// <summary>A container whose status has no resources counts as up to date.</summary>
    private static bool HasRequestedResources(KubeObject pod) =>
        pod.At("spec", "containers")
            .Items()
            .Zip(pod.Status.Containers)
            .All(pair =>
                pair.Second.At("resources") is not { } actual
                || JsonElement.DeepEquals(actual, pair.First.At("resources")!.Value)
            );

    private void Resize(KubeObject pod)
    {
        var obstacle = HasRequestedResources(pod) ? null : FindResizeObstacle(pod);
        if (obstacle is not null && obstacle == pod.FindCondition(ResizePending)?.Reason)
            return;
        api.Verbs.UpdateAsController(pod.Key, "kubelet", "status", json =>
        {
            var status = json.GetOrAddObject("status");
            var conditions = status["conditions"]!.AsArray();
            conditions.RemoveAll(condition => (string?)condition!["type"] == ResizePending);
            if (obstacle is not null)
            {
                conditions.Add(
                    new JsonObject
                    {
                        ["type"] = ResizePending,
                        ["status"] = "True",
                        ["reason"] = obstacle,
                        ["message"] = "Node didn't have enough capacity",
                    }
                );
                return;
            }

            var containers = json.GetOrAddObject("spec").ObjectsIn("containers");
            foreach (var (container, actual) in containers.Zip(status.ObjectsIn("containerStatuses")))
                actual["resources"] = container["resources"]?.DeepClone();
        });
    }

    private void Stop(KubeObject pod)
    {
        if (IsDue(StopTimerKey(pod), timing.Stop))
            api.Writer.Remove(pod.Key, pod.Uid);
        else
            ReportStatus(pod, isReady: false, restarts: 0);
    }

    private void Schedule(KubeObject pod)
    {
        var pvcs = Pods.PvcsOf(pod).Select(key => api.Store.Find(key)?.Object).OfType<KubeObject>();
        if (pvcs.Select(FindVolumeProblem).FirstOrDefault(message => message is not null) is { } problem)
        {
            if (pod.FindCondition("PodScheduled") is null)
                MarkUnschedulable(pod, problem);
            return;
        }

        SetTimer(pod.Uid, timing.Start);
        var node = $"node-{(Pods.OrdinalOf(pod.Key.Name) ?? 0) % 3}";
        api.Verbs.UpdateAsController(pod.Key, "kube-scheduler", "", json =>
            json.GetOrAddObject("spec")["nodeName"] = node
        );
        ReportStatus(pod, isReady: false, restarts: 0);
    }

    /// <summary>Returns true once when the timer has expired. The first call starts the timer.</summary>
    private bool IsDue(string timerKey, TimeSpan delay)
    {
        lock (_lock)
        {
            if (!_dueAt.TryGetValue(timerKey, out var dueAt))
            {
                SetTimer(timerKey, delay);
                return false;
            }

            return dueAt <= clock.GetUtcNow() && _dueAt.Remove(timerKey);
        }
    }

    private static string StopTimerKey(KubeObject pod) => pod.Uid + "/stop";

    /// <summary>Removes obsolete timers, which would otherwise wake the loop forever.</summary>
    private void RemoveTimersExcept(HashSet<string> activeKeys)
    {
        lock (_lock)
        {
            foreach (var timerKey in _dueAt.Keys.Where(timerKey => !activeKeys.Contains(timerKey)).ToArray())
                _dueAt.Remove(timerKey);
        }
    }

    private void SetTimer(string timerKey, TimeSpan delay)
    {
        lock (_lock)
            _dueAt[timerKey] = clock.GetUtcNow() + delay + (random.NextDouble() * timing.Jitter);
    }

    /// <param name="isCrashLooping">Whether the containers failed to start and are waiting in CrashLoopBackOff.</param>
    private void ReportStatus(KubeObject pod, bool isReady, int restarts, bool isCrashLooping = false) =>
        api.Verbs.UpdateAsController(pod.Key, "kubelet", "status", json =>
        {
            var status = json.GetOrAddObject("status");
            status["phase"] = "Running";
            status.SetDefault("startTime", Timestamps.Format(clock.GetUtcNow()));
            status["conditions"] = Conditions(status, isReady);
            status["containerStatuses"] = ContainerStatuses(json, isReady, restarts, isCrashLooping);
            if (isCrashLooping && CrashMessage is not null)
                status["containerStatuses"]![0]!["lastState"] = new JsonObject
                {
                    ["terminated"] = new JsonObject
                    {
                        ["exitCode"] = 1,
                        ["reason"] = "Error",
                        ["message"] = CrashMessage,
                    },
                };
            AddMachineFacts(json, status);
        });

    /// <summary>Reports the address of the machine and the start of the containers, if the pod's Node exists.</summary>
    private void AddMachineFacts(JsonObject pod, JsonObject status)
    {
        var key = new ObjectKey(ResourceType.Nodes, "", pod.GetOrAddObject("spec").Text("nodeName") ?? "");
        if (api.Store.Find(key)?.Object.Status.Field("addresses") is not { } addresses)
            return;
        status["hostIP"] = addresses[0].GetProperty("address").GetString();
        var ready = status.ObjectsIn("conditions").Single(condition => condition.Text("type") == "Ready");
        foreach (var container in status.ObjectsIn("containerStatuses"))
            container["state"]!["running"]?["startedAt"] = ready.Text("lastTransitionTime");
    }

    private JsonArray Conditions(JsonObject status, bool isReady)
    {
        var previous = status.ObjectsIn("conditions").FirstOrDefault(condition => condition.Text("type") == "Ready");
        var isUnchanged = previous?.Text("status") == (isReady ? "True" : "False");
        var since = isUnchanged ? previous!.Text("lastTransitionTime")! : Timestamps.Format(clock.GetUtcNow());
        return
        [
            .. ConditionTypes.Select(
                JsonNode (type) =>
                    new JsonObject
                    {
                        ["type"] = type,
                        ["status"] = isReady || type is "PodScheduled" or "Initialized" ? "True" : "False",
                        ["lastTransitionTime"] = since,
                    }
            ),
        ];
    }

    private static JsonArray ContainerStatuses(JsonObject pod, bool isReady, int restarts, bool isCrashLooping) =>
        [
            .. pod.GetOrAddObject("spec")
                .ObjectsIn("containers")
                .Select(
                    JsonNode (container) =>
                    {
                        var previous = pod.GetOrAddObject("status")
                            .ObjectsIn("containerStatuses")
                            .FirstOrDefault(status => status.Text("name") == container.Text("name"));
                        return new JsonObject
                        {
                            ["name"] = container.Text("name"),
                            ["image"] = container.Text("image"),
                            ["resources"] = container["resources"]?.DeepClone(),
                            ["ready"] = isReady,
                            ["started"] = isReady,
                            ["restartCount"] = (previous?.Number("restartCount") ?? 0) + restarts,
                            ["state"] = isCrashLooping
                                ? new JsonObject { ["waiting"] = new JsonObject { ["reason"] = "CrashLoopBackOff" } }
                                : new JsonObject { ["running"] = new JsonObject() },
                        };
                    }
                ),
        ];
}
