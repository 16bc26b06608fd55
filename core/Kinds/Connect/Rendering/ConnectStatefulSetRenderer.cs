using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>
/// Renders the StatefulSet of Connect workers. The workers are stateless, but need stable names to reach each other.
/// Kubernetes performs the rolling restart when their startup configuration changes. If a worker is unavailable for
/// long, its tasks move to the other workers.
/// </summary>
internal static class ConnectStatefulSetRenderer
{
    /// <summary>
    /// The heap that Kafka's start script sets: 2 GiB, regardless of the pod's memory limit. Source:
    /// connect-distributed.sh.
    /// </summary>
    private const decimal DefaultHeapBytes = 2L << 30;

    /// <summary>The largest fraction of the memory limit that the heap may use, as for brokers (KC-058).</summary>
    private const decimal MaxHeapFraction = 0.75m;

    public static KubeObject Render(ConnectIdentity identity)
    {
        var spec = identity.Connect.Spec;
        var annotations = new Dictionary<string, string>(JmxExporter.Annotations(spec.Metrics), StringComparer.Ordinal)
        {
            [NodeAnnotations.Version] = identity.Version,
            [NodeAnnotations.ConfigHash] = ConnectFiles.ConfigHash(identity),
        };
        return identity.StatefulSet(spec.Replicas, identity.Name, Pod(identity), annotations, spec.Template);
    }

    private static V1PodSpec Pod(ConnectIdentity identity) =>
        new()
        {
            ServiceAccountName = identity.Name,
            TerminationGracePeriodSeconds = TerminationGraceSeconds(identity.Connect.Spec),
            Affinity = PodRenderer.SpreadOverNodes(identity.Selector),
            InitContainers = InitContainers(identity),
            Containers = [WorkerContainer(identity)],
            Volumes =
            [
                .. ConnectVolumes.Volumes(identity),
                .. PluginImages.Volumes(identity.Connect.Spec.PluginImages),
            ],
        };

    private static List<V1Container>? InitContainers(ConnectIdentity identity)
    {
        var spec = identity.Connect.Spec;
        var containers = PluginImages.InitContainers(spec.PluginImages, PodRenderer.Resources(spec.Resources)).ToList();
        if (ConnectFiles.Downloads(identity).Any())
        {
            var plugins = ConnectVolumes
                .Mounts(identity)
                .Where(mount => mount.MountPath == ConnectSettings.PluginsFolder);
            containers.Add(DownloadContainer.Render(PodRenderer.Resources(spec.Resources), plugins));
        }

        return containers.Count == 0 ? null : containers;
    }

    /// <summary>
    /// Returns the termination grace period. All tasks together have 5 seconds to stop, or the configured timeout, and
    /// the worker needs more time for the rest of its shutdown. The result stays at 60 seconds whenever that is enough,
    /// because a different value restarts the workers.
    /// </summary>
    private static long TerminationGraceSeconds(KafkaConnectSpec spec) =>
        Math.Max(60, 30 + ((new Settings(spec.Config).Number("task.shutdown.graceful.timeout.ms") ?? 0) / 1000));

    private static V1Container WorkerContainer(ConnectIdentity identity) =>
        new()
        {
            Name = ReservedPodNames.Container,
            Image = identity.Connect.Spec.Image ?? $"apache/kafka:{identity.Version}",
            Command = ["/bin/sh", $"{ConfigFiles.Folder}/{ConfigFiles.StartFile}"],
            Env = [.. Environment(identity)],
            Resources = PodRenderer.Resources(identity.Connect.Spec.Resources),
            SecurityContext = PodSecurity.ContainerContext(),
            VolumeMounts =
            [
                .. ConnectVolumes.Mounts(identity),
                .. PluginImages.Mounts(identity.Connect.Spec.PluginImages),
            ],
            Ports =
            [
                PodParts.Port("http", ConnectIdentity.Port),
                .. identity.ServesMetrics
                    ? [PodParts.Port(JmxExporter.PortName, JmxExporter.Port)]
                    : Array.Empty<V1ContainerPort>(),
            ],
            // Since Kafka 3.9, /health reports whether a worker has joined its group (KIP-1017). It is used only for
            // readiness, because a restart does not help a worker that is waiting for Kafka.
            StartupProbe = Probe("/", 1, 600),
            ReadinessProbe = Probe(KafkaVersions.IsOlder(identity.Version, "3.9") ? "/" : "/health", 5),
            LivenessProbe = Probe("/", 10, 30),
        };

    private static IEnumerable<V1EnvVar> Environment(ConnectIdentity identity)
    {
        yield return PodParts.PodNameVariable("POD_NAME");
        yield return new V1EnvVar { Name = "LOG_DIR", Value = "/run/kafka" };
        yield return new V1EnvVar
        {
            Name = "LOGGING_OPTIONS",
            Value = NodeLogging.ForVersion(identity.Version).Options,
        };
        foreach (var variable in JmxExporter.Environment(identity.Connect.Spec.Metrics))
            yield return variable;
        if (HeapOptions(identity.Connect.Spec) is { } options)
            yield return new V1EnvVar { Name = "HEAP_OPTIONS", Value = options };
        foreach (var variable in JvmArguments.Environment(identity.Connect.Spec.Jvm))
            yield return variable;
    }

    /// <summary>
    /// Returns the heap options, or null if the default of Kafka's script fits. The kernel kills a worker that has too
    /// little memory for the JVM's non-heap needs. If the spec sets no heap, the heap starts small, as it does with the
    /// script: a quarter of a small limit may be too little headroom, and an idle worker needs no larger heap.
    /// </summary>
    private static string? HeapOptions(KafkaConnectSpec spec)
    {
        if (spec.Jvm?.Heap is { } heap)
            return PodRenderer.HeapOptions(heap);
        return spec.Resources?.Limits?.Memory?.Value * MaxHeapFraction is > 0 and < DefaultHeapBytes and { } maxHeap
            ? $"-Xmx{(long)(maxHeap / (1 << 20))}m"
            : null;
    }

    private static V1Probe Probe(string path, int periodSeconds, int? failures = null) =>
        new()
        {
            HttpGet = new V1HTTPGetAction { Path = path, Port = ConnectIdentity.Port },
            PeriodSeconds = periodSeconds,
            TimeoutSeconds = 10,
            FailureThreshold = failures,
        };
}
