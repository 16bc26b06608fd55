using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>
/// Determines from the pod status whether a node is down: Kafka is not running, and nothing that is in progress in the
/// pod will start it. A node is not down if it is recovering its logs or if only its other containers fail. Pure.
/// </summary>
public static class KafkaPodState
{
    /// <summary>Messages are truncated, because those of image registries are long and repetitive.</summary>
    private const int MaxMessageLength = 200;

    /// <summary>
    /// The waiting reasons that indicate a failure. Source: pkg/kubelet/images/types.go and pkg/kubelet/kuberuntime of
    /// Kubernetes.
    /// </summary>
    private static readonly string[] FailureReasons =
    [
        "CrashLoopBackOff",
        "ImagePullBackOff",
        "ErrImagePull",
        "ErrImageNeverPull",
        "InvalidImageName",
        "CreateContainerConfigError",
        "CreateContainerError",
    ];

    /// <returns>The one-line reason why the node is down; null if it is running or starting.</returns>
    public static string? FailureReasonOf(KubeObject pod)
    {
        if (pod.FindCondition("PodScheduled") is { Reason: "Unschedulable" } unscheduled)
            return FormatLine("Unschedulable", unscheduled.Message);
        var kafka = KafkaContainerStatus(pod);
        if (kafka.At("state", "waiting")?.ValueKind != JsonValueKind.Object)
            return null;
        // The Kafka container also waits if an init container fails.
        return
            pod.Status.InitContainers.Append(kafka).Select(DescribeFailure).FirstOrDefault(reason => reason is not null)
                is { } failure
            ? failure + DescribeMissingAnnotation(pod)
            : null;
    }

    /// <summary>
    /// Names the missing annotation, if any. The start script times out if the pod does not get its rack or address
    /// (<see cref="NodeRuntimeAnnotations"/>), and its exit code does not show that cause.
    /// </summary>
    private static string DescribeMissingAnnotation(KubeObject pod)
    {
        var requiredFiles = PodView.VariableOf(pod, "FACTS")?.Split(' ') ?? [];
        if (Lacks(NodeRuntimeAnnotations.RackFile, NodeRuntimeAnnotations.Rack))
            return "; its rack is not known";
        return Lacks(NodeRuntimeAnnotations.AdvertisedFile, NodeRuntimeAnnotations.Advertised)
            ? "; its external address is not known"
            : "";

        bool Lacks(string file, string annotation) =>
            requiredFiles.Contains(file) && pod.Annotation(annotation) is null;
    }

    /// <summary>
    /// Returns whether Kafka is running but not serving yet. Log recovery can take an hour, and the startup probe
    /// limits it. A terminating pod never counts, because its status may be the last report from a machine that no
    /// longer exists.
    /// </summary>
    public static bool IsStarting(KubeObject pod) =>
        !pod.IsTerminating
        && KafkaContainerStatus(pod) is var kafka
        && kafka.At("state", "running")?.ValueKind == JsonValueKind.Object
        && kafka.At("started")?.ValueKind == JsonValueKind.False;

    /// <summary>
    /// Returns whether Kafka waits for its first start. The wait is usually brief, but it never ends if a volume refers
    /// to a Secret that is never created. Kubernetes distinguishes these cases only in events.
    /// </summary>
    public static bool HasNeverRun(KubeObject pod) =>
        KafkaContainerStatus(pod) is var kafka
        && kafka.At("state", "waiting")?.ValueKind == JsonValueKind.Object
        && kafka.At("lastState", "terminated")?.ValueKind != JsonValueKind.Object
        && kafka.At("restartCount") is { ValueKind: JsonValueKind.Number } restarts
        && restarts.GetInt32() == 0;

    /// <summary>Returns whether Kafka is running and has passed its startup probe.</summary>
    internal static bool HasStarted(KubeObject pod) =>
        KafkaContainerStatus(pod).At("state", "running") is not null
        && KafkaContainerStatus(pod).At("started")?.ValueKind == JsonValueKind.True;

    /// <summary>Returns when the Kafka container started, or null if it is not running.</summary>
    internal static DateTimeOffset? StartTimeOf(KubeObject pod) =>
        KafkaContainerStatus(pod).At("state", "running", "startedAt")?.GetDateTimeOffset();

    /// <summary>Returns how the Kafka container last ended, or null if it never has.</summary>
    internal static JsonElement? LastTerminationOf(KubeObject pod) =>
        KafkaContainerStatus(pod).At("state", "terminated") ?? KafkaContainerStatus(pod).At("lastState", "terminated");

    private static JsonElement KafkaContainerStatus(KubeObject pod) =>
        pod.Status.Containers.FirstOrDefault(container => container.Text("name") == ReservedPodNames.Container);

    private static string? DescribeFailure(JsonElement container)
    {
        var waiting = container.At("state", "waiting") ?? default;
        if (waiting.Text("reason") is not { } reason || !FailureReasons.Contains(reason))
            return null;
        // The message of a crash loop contains the time until the next attempt. The last termination is more useful,
        // and it does not change over time.
        var lastTermination = container.At("lastState", "terminated") ?? default;
        return lastTermination.ValueKind == JsonValueKind.Object && reason == "CrashLoopBackOff"
            ? FormatLine(
                reason,
                $"{lastTermination.Text("reason") ?? "terminated"}, exit code {lastTermination.At("exitCode")}"
            )
            : FormatLine(reason, reason == "CrashLoopBackOff" ? null : waiting.Text("message"));
    }

    private static string FormatLine(string reason, string? message)
    {
        var line = message?.ReplaceLineEndings(" ").Trim() ?? "";
        return line.Length == 0
            ? reason
            : $"{reason}: {(line.Length <= MaxMessageLength ? line : line[..(MaxMessageLength - 1)] + "…")}";
    }
}
