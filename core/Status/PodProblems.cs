using System.Text.RegularExpressions;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Status;

/// <summary>Finds the reason why a pod of any kind does not run, in the status of the pod and its PVCs. Pure.</summary>
public static partial class PodProblems
{
    private const string PodFailing = nameof(PodFailing);

    private const string PodUnschedulable = nameof(PodUnschedulable);

    private const string RepairMachine =
        "restore the machine or, if it is lost, follow 'gitopskafka docs guides/node-maintenance.md#a-machine-is-lost'";

    private const string DownloadGuide = "'gitopskafka docs guides/kafka-connect.md#downloads'";

    /// <summary>The scheduler lists a reason for each group of machines, and a runtime can quote a command.</summary>
    private const int MaxMessageLength = 400;

    /// <summary>
    /// A new pod is unschedulable for a while if its volume or its machine is being provisioned. Within this time, a
    /// running kubelet also reports that a pod has terminated, and most programs that cannot start have failed again.
    /// </summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(1);

    /// <summary>The time within which a volume is normally attached and an image is pulled.</summary>
    private static readonly TimeSpan CreationGrace = TimeSpan.FromMinutes(5);

    /// <summary>A program that fails within this time has probably never finished its start.</summary>
    private static readonly TimeSpan MaxStartTime = TimeSpan.FromMinutes(5);

    /// <summary>Returns whether the pod's program has been started at least once.</summary>
    public static bool HasStarted(KubeObject? pod) =>
        (pod?.Status.Containers ?? []).Any(container =>
            container.Text("name") == ReservedPodNames.Container
            && (container.At("state", "waiting") is null || container.At("lastState", "terminated") is not null)
        );

    /// <summary>
    /// Returns whether the pod's machine has stopped reporting. The node controller then marks the pod as not ready,
    /// and leaves the kubelet's last report about its containers. Source: MarkPodsNotReady in Kubernetes.
    /// </summary>
    public static bool IsMachineNotReady(KubeObject pod) =>
        pod.IsCondition("Ready", "False")
        && pod.IsConditionTrue("ContainersReady")
        && pod.At("spec", "readinessGates") is null;

    /// <summary>
    /// Returns whether the pod cannot be scheduled because no available machine can reach its volume. That follows the
    /// removal of a machine with local disks. The scheduler reports only its first objection to each machine, so its
    /// message counts only while the worker has not read the volumes. Source: ErrReasonNodeConflict in Kubernetes,
    /// whose text differs between releases.
    /// </summary>
    public static bool IsVolumeStranded(KubeObject pod, KubeObject? owner)
    {
        if (SchedulerMessageOf(pod) is not { } message)
            return false;
        return UnschedulablePod.Find(owner, pod) is { } known
            ? known.StrandedBy is not null
            : VolumeAffinityConflict().IsMatch(message) && !UnmetRequirement().IsMatch(message);
    }

    /// <summary>Returns the existing PVCs that the pod uses.</summary>
    public static IEnumerable<KubeObject> PvcsOf(KubeObject pod, ObservedState observed) =>
        StatefulSetMembers.ClaimsOf(pod).Select(observed.Find).OfType<KubeObject>();

    /// <summary>Describes a pod that Kubernetes does not create. See <see cref="FailedCreates"/>.</summary>
    public static PodProblem Denied(string message) =>
        new(PodFailing, $"a pod cannot be created: {message}", "raise the quota, or correct the pod template");

    /// <param name="owner">The resource whose status may have an <see cref="UnschedulablePod"/>.</param>
    /// <returns>Null if the pod runs, is starting, is terminating on time or does not exist.</returns>
    public static PodProblem? Find(
        KubeObject? pod,
        ObservedState observed,
        DateTimeOffset now,
        KubeObject? owner = null
    )
    {
        if (pod is null)
            return null;
        var (name, machine) = (pod.Key.Name, pod.At("spec")?.Text("nodeName"));
        if (IsMachineNotReady(pod))
            return new PodProblem(PodFailing, $"machine {machine} of pod {name} is not ready", RepairMachine);
        if (pod.IsTerminating)
        {
            // The timestamp is the end of the grace period.
            return machine is not null && now - TimeAt(pod.Json, "metadata", "deletionTimestamp") > Grace
                ? new PodProblem(PodFailing, $"machine {machine} has not stopped pod {name}", RepairMachine)
                : null;
        }

        if (pod.IsConditionTrue("Ready"))
            return null;
        if (machine is null && FindSchedulingProblem(pod, owner, observed, now) is { } unscheduled)
            return unscheduled;
        return pod
            .Status.InitContainers.Concat(pod.Status.Containers)
            .Select(container => FindContainerProblem(pod, container, now))
            .FirstOrDefault(problem => problem is not null);
    }

    /// <summary>Returns a clause for a Ready message if a pod started without an optional download; or empty.</summary>
    /// <param name="label">The value of <see cref="MetadataKeys.Cluster"/> on the pods.</param>
    internal static string DescribeSkippedDownload(string @namespace, string label, ObservedState observed)
    {
        if (!observed.Objects.ContainsKey(ResourceType.Pods))
            return "";
        var clauses =
            from pod in observed.InNamespace(ResourceType.Pods, @namespace)
            where pod.Label(MetadataKeys.Cluster) == label
            from container in pod.Status.InitContainers
            let failure = FindDownloadFailure(container, container.At("state", "terminated") ?? default)
            where failure is not null
            select $", but pod {pod.Key.Name} {failure}";
        return clauses.Min(StringComparer.Ordinal) ?? "";
    }

    private static string? FindDownloadFailure(JsonElement container, JsonElement exit) =>
        container.Text("name") == DownloadContainer.Name && exit.Text("message") is { Length: > 0 } message
            ? ToLine(message)
            : null;

    private static PodProblem? FindSchedulingProblem(
        KubeObject pod,
        KubeObject? owner,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        var since = pod.ConditionSince("PodScheduled") ?? TimeAt(pod.Json, "metadata", "creationTimestamp");
        if (!(now - since > Grace))
            return null;
        var (name, message) = (pod.Key.Name, SchedulerMessageOf(pod));
        if (message is not null && UnschedulablePod.Find(owner, pod)?.StrandedBy is { } cause)
            return new PodProblem(PodUnschedulable, $"pod {name} cannot be scheduled: {ToLine(cause)}", RepairMachine);
        // A PVC that waits for its first consumer is also unbound if the pod is unschedulable for another reason.
        var isVolumeAwaited = message?.Contains("volume", StringComparison.OrdinalIgnoreCase) != false;
        if (isVolumeAwaited && FindUnboundPvc(pod, observed) is { } pvc)
            return new PodProblem(
                PodUnschedulable,
                $"PVC {pvc} of pod {name} is not bound",
                $"check its StorageClass and its events with kubectl describe pvc --namespace {pod.Key.Namespace} {pvc}"
            );
        if (message is null)
            return null;
        return new PodProblem(
            PodUnschedulable,
            $"pod {name} cannot be scheduled: {ToLine(message)}",
            IsVolumeStranded(pod, owner)
                ? $"check the cordon and the taints of the machine with its volume; {RepairMachine}"
                : "add a machine that fits the pod, or change its requirements"
        );
    }

    private static string? FindUnboundPvc(KubeObject pod, ObservedState observed) =>
        PvcsOf(pod, observed).FirstOrDefault(pvc => pvc.Status.Phase == "Pending")?.Key.Name;

    private static PodProblem? FindContainerProblem(KubeObject pod, JsonElement container, DateTimeOffset now)
    {
        var name = pod.Key.Name;
        var describe = $"see kubectl describe pod --namespace {pod.Key.Namespace} {name}";
        return container.At("state", "waiting")?.Text("reason") switch
        {
            "ErrImagePull" or "ImagePullBackOff" or "ErrImageNeverPull" or "InvalidImageName" => new PodProblem(
                "ImagePullFailed",
                $"pod {name} cannot pull {container.Text("image")}",
                container.Text("name") == DownloadContainer.Name
                    ? $"make the image of GitOpsKafka available to the pod (see {DownloadGuide})"
                    : $"check spec.image, and create the image pull Secret in namespace {pod.Key.Namespace}"
            ),
            "CreateContainerConfigError" or "CreateContainerError" => new PodProblem(
                PodFailing,
                $"pod {name} cannot start: {ToLine(container.At("state", "waiting")?.Text("message") ?? "")}",
                describe
            ),
            // Only an event says which volume cannot be attached or mounted.
            "ContainerCreating" when now - pod.ConditionSince("PodScheduled") > CreationGrace => new PodProblem(
                PodFailing,
                $"pod {name} still waits for a volume, its image or its network",
                describe
            ),
            _ => IsCrashing(container, now) ? DescribeCrash(pod, container) : null,
        };
    }

    /// <summary>A container that keeps failing alternates between three states, and all of them count.</summary>
    private static bool IsCrashing(JsonElement container, DateTimeOffset now) =>
        container.At("state", "waiting")?.Text("reason") == "CrashLoopBackOff"
        || (
            container.At("restartCount")?.GetInt32() >= 2
            && container.At("ready")?.GetBoolean() != true
            && (
                container.At("state", "terminated") is not null
                || now - TimeAt(container, "state", "running", "startedAt") < TimeToFail(container) + Grace
            )
        );

    /// <summary>
    /// Returns how long the previous run took to fail, or zero if that was not during its start. A program that retries
    /// a connection before it exits runs for minutes in each attempt.
    /// </summary>
    private static TimeSpan TimeToFail(JsonElement container)
    {
        var exit = container.At("lastState", "terminated") ?? default;
        var duration = TimeAt(exit, "finishedAt") - TimeAt(exit, "startedAt");
        var hasFailed = exit.At("exitCode")?.ToString() != "0";
        return hasFailed && duration is { } time && time < MaxStartTime ? time : TimeSpan.Zero;
    }

    private static PodProblem DescribeCrash(KubeObject pod, JsonElement container)
    {
        var name = pod.Key.Name;
        var exit = container.At("state", "terminated") ?? container.At("lastState", "terminated") ?? default;
        if (exit.Text("reason") == "OOMKilled")
            return new PodProblem(
                PodFailing,
                $"pod {name} ran out of memory",
                "raise resources.limits.memory in the spec"
            );
        if (FindDownloadFailure(container, exit) is { } failure)
            return new PodProblem(
                PodFailing,
                $"pod {name} {failure}",
                $"check the URL, the checksum, the proxy and the CA (see {DownloadGuide})"
            );
        if (VolumeReport.Of(exit) is { IsFull: true } full)
            return new PodProblem(
                PodFailing,
                $"pod {name} keeps failing, and its volume {ToLine(full.Volume)} is full",
                "commit a larger size for the volume (see 'gitopskafka docs guides/storage.md#expand-volumes')"
            );
        return new PodProblem(
            PodFailing,
            $"pod {name} keeps failing",
            $"see kubectl logs --previous --namespace {pod.Key.Namespace} {name} --container {container.Text("name")}"
        );
    }

    /// <returns>Null unless the scheduler has found no machine for the pod.</returns>
    private static string? SchedulerMessageOf(KubeObject pod) =>
        pod.FindCondition("PodScheduled") is { Status: "False" } condition ? condition.Message : null;

    private static string ToLine(string message)
    {
        var line = message.ReplaceLineEndings(" ").Trim().TrimEnd('.');
        return line.Length <= MaxMessageLength ? line : line[..(MaxMessageLength - 1)] + "…";
    }

    private static DateTimeOffset? TimeAt(JsonElement owner, params ReadOnlySpan<string> path) =>
        owner.At(path) is { ValueKind: JsonValueKind.String } time ? time.GetDateTimeOffset() : null;

    [GeneratedRegex("volume node affinity conflict|PersistentVolume's node affinity", RegexOptions.ExplicitCapture)]
    private static partial Regex VolumeAffinityConflict();

    [GeneratedRegex(
        "Insufficient|Too many pods|didn't match (Pod's )?node|anti-affinity",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex UnmetRequirement();
}
