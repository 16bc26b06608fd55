using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>Renders the pod of a node.</summary>
internal static class PodRenderer
{
    public const string FormatArguments = "FORMAT_ARGUMENTS";

    /// <summary>
    /// The deletion of a namespace stops brokers and controllers together, so the brokers wait in vain for a controlled
    /// shutdown. Kubernetes also checks such a namespace again only after half of the longest grace period in it. See
    /// decision 0008.
    /// </summary>
    public const long TerminationGraceSeconds = 60;

    /// <summary>
    /// Kafka waits up to 5 minutes for its leaders to move away, and then flushes all logs. A node that is killed
    /// before it finishes checks every log at its next start, which takes longer than this grace period. A node that
    /// finishes earlier exits immediately. Source: Kafka's BrokerServer.shutdown (SHUTDOWN_TIMEOUT).
    /// </summary>
    public const long RestartGraceSeconds = 600;

    public static V1PodSpec Spec(NodeRoleView role) =>
        new()
        {
            ServiceAccountName = role.Identity.Name,
            AutomountServiceAccountToken = false,
            EnableServiceLinks = false,
            TerminationGracePeriodSeconds = TerminationGraceSeconds,
            SecurityContext = PodSecurity.PodContext(),
            Affinity = SpreadOverNodes(role.Identity.Selector(role.Label)),
            TopologySpreadConstraints = SpreadOverRacks(role),
            InitContainers = InitContainers(role),
            Containers = [Container(role)],
            Volumes = [.. Volumes(role), .. OAuthSettings.Volumes(role), .. PluginImages.Volumes(role.Plugins)],
        };

    private static List<V1Container>? InitContainers(NodeRoleView role)
    {
        var containers = PluginImages.InitContainers(role.Plugins, Resources(role.Spec.Resources)).ToList();
        if (role.Downloads.Any())
        {
            var firstVolume = Mounts(role).Where(mount => mount.MountPath == role.DataFolders.First());
            containers.Add(DownloadContainer.Render(Resources(role.Spec.Resources), firstVolume));
        }

        return containers.Count == 0 ? null : containers;
    }

    private static V1Container Container(NodeRoleView role) =>
        new()
        {
            Name = ReservedPodNames.Container,
            Image = role.Identity.Cluster.Spec.Image ?? $"apache/kafka:{role.Identity.Cluster.Spec.Version}",
            Command = ["/bin/sh", $"{ConfigFiles.Folder}/{ConfigFiles.StartFile}"],
            Env = [.. Environment(role)],
            Ports = [.. Ports(role)],
            Resources = Resources(role.Spec.Resources),
            StartupProbe = PodProbes.Startup(role),
            ReadinessProbe = PodProbes.Readiness(role),
            LivenessProbe = PodProbes.Liveness(role),
            SecurityContext = PodSecurity.ContainerContext(),
            VolumeMounts = [.. Mounts(role), .. OAuthSettings.Mounts(role), .. PluginImages.Mounts(role.Plugins)],
        };

    private static IEnumerable<V1EnvVar> Environment(NodeRoleView role)
    {
        var identity = role.Identity;
        yield return PodParts.PodNameVariable("POD_NAME");
        yield return Variable("NODE_ID_OFFSET", role.IdOffset.ToString(CultureInfo.InvariantCulture));
        if (role.JoinsQuorum && identity.ClusterId is { } clusterId)
        {
            yield return Variable("CLUSTER_ID", clusterId);
            yield return Variable(
                FormatArguments,
                role.IsVoter ? $"--initial-controllers {InitialVoters(role)}" : "--no-initial-controllers"
            );
        }

        if (role.IsBroker || role.IsVoter)
        {
            yield return Variable("FACTS", string.Join(' ', role.RequiredRuntimeFiles));
            yield return Variable("FACTS_STORE", $"{role.DataFolders.First()}/facts");
            yield return PodParts.FieldVariable("HOST_IP", "status.hostIP");
        }

        yield return Variable("LOG_DIR", "/run/kafka");
        yield return Variable("LOGGING_OPTIONS", NodeLogging.ForVersion(identity.Cluster.Spec.Version).Options);
        foreach (var variable in JmxExporter.Environment(identity.Cluster.Spec.Metrics))
            yield return variable;
        if (role.Spec.Jvm?.Heap is { } heap)
            yield return Variable("HEAP_OPTIONS", HeapOptions(heap));
        foreach (var variable in JvmArguments.Environment(role.Spec.Jvm))
            yield return variable;
    }

    /// <summary>
    /// Returns the initial voters. The list does not grow beyond three controllers, so that adding more does not
    /// restart the running ones.
    /// </summary>
    private static string InitialVoters(NodeRoleView voters)
    {
        var count = voters.IsBroker ? voters.VoterCount : Math.Min(voters.VoterCount, VoterChange.InitialVoterCount);
        var port = voters.Identity.ControllerListeners[0].Port;
        var entries =
            from ordinal in Enumerable.Range(0, count)
            let id = voters.IdOffset + ordinal
            select $"{id}@{voters.Host(voters.PodName(ordinal))}:{port}:{voters.Identity.DirectoryId(id)}";
        return string.Join(',', entries);
    }

    internal static string HeapOptions(Quantity heap)
    {
        var mebibytes = (long)(heap.Value / (1 << 20));
        return $"-Xms{mebibytes}m -Xmx{mebibytes}m";
    }

    private static IEnumerable<V1ContainerPort> Ports(NodeRoleView role)
    {
        if (role.IsZooKeeper)
        {
            foreach (var port in ZooKeeperConfig.Ports)
                yield return PodParts.Port(port.Name, port.Number);
        }

        foreach (var listener in role.InternalListeners)
            yield return PodParts.Port(listener.PortName, listener.Port);
        foreach (var listener in role.ClientListeners)
            yield return PodParts.Port(listener.Spec.Name, listener.Spec.Port);

        if (role.ServesMetrics)
            yield return PodParts.Port(JmxExporter.PortName, JmxExporter.Port);
    }

    public static V1ResourceRequirements? Resources(ComputeResources? resources) =>
        resources is null
            ? null
            : new V1ResourceRequirements { Requests = Amounts(resources.Requests), Limits = Amounts(resources.Limits) };

    private static Dictionary<string, ResourceQuantity>? Amounts(ResourceAmounts? amounts)
    {
        var result = new Dictionary<string, ResourceQuantity>(StringComparer.Ordinal);
        if (amounts?.Cpu is { } cpu)
            result["cpu"] = new ResourceQuantity(cpu.ToString());
        if (amounts?.Memory is { } memory)
            result["memory"] = new ResourceQuantity(memory.ToString());
        return result.Count == 0 ? null : result;
    }

    /// <summary>
    /// Returns an anti-affinity across Kubernetes nodes. It is preferred instead of required, because a small cluster
    /// may have fewer Kubernetes nodes than Kafka nodes.
    /// </summary>
    /// <param name="selector">The labels of the pods.</param>
    internal static V1Affinity SpreadOverNodes(Dictionary<string, string> selector) =>
        new()
        {
            PodAntiAffinity = new V1PodAntiAffinity
            {
                PreferredDuringSchedulingIgnoredDuringExecution =
                [
                    new V1WeightedPodAffinityTerm
                    {
                        Weight = 100,
                        PodAffinityTerm = new V1PodAffinityTerm
                        {
                            TopologyKey = "kubernetes.io/hostname",
                            LabelSelector = new V1LabelSelector { MatchLabels = selector },
                        },
                    },
                ],
            },
        };

    /// <summary>
    /// Returns a spread constraint across racks, which is also only preferred. Kafka places replicas by each broker's
    /// actual rack, so uneven racks waste space but are safe. A node that cannot be scheduled because its rack is down
    /// or full would leave replicas offline. Zonal volumes pin a node to its zone anyway.
    /// </summary>
    private static List<V1TopologySpreadConstraint>? SpreadOverRacks(NodeRoleView role) =>
        role.Identity.Cluster.Spec.Rack is not { } rack
            ? null
            :
            [
                new V1TopologySpreadConstraint
                {
                    TopologyKey = rack.TopologyKey,
                    MaxSkew = 1,
                    WhenUnsatisfiable = "ScheduleAnyway",
                    LabelSelector = new V1LabelSelector { MatchLabels = role.Selector() },
                },
            ];

    private static IEnumerable<V1Volume> Volumes(NodeRoleView role)
    {
        yield return PodParts.ConfigMapVolume("config", role.ConfigMapName);
        yield return PodParts.EmptyVolume("run");
        yield return PodParts.EmptyVolume("tmp");
        if (role.HasCertificates)
            yield return new V1Volume
            {
                Name = "certificates",
                Secret = new V1SecretVolumeSource { SecretName = role.CertificateSecretName },
            };
        if (!role.RequiredRuntimeFiles.IsEmpty)
            yield return new V1Volume
            {
                Name = "facts",
                DownwardAPI = new V1DownwardAPIVolumeSource
                {
                    Items =
                    [
                        AnnotationFile(NodeRuntimeAnnotations.RackFile, NodeRuntimeAnnotations.Rack),
                        AnnotationFile(NodeRuntimeAnnotations.AdvertisedFile, NodeRuntimeAnnotations.Advertised),
                    ],
                },
            };
        if (role.Spec.Storage is null)
            yield return PodParts.EmptyVolume("data");
    }

    private static IEnumerable<V1VolumeMount> Mounts(NodeRoleView role)
    {
        yield return PodParts.Mount("config", ConfigFiles.Folder);
        yield return PodParts.Mount("run", "/run/kafka");
        yield return PodParts.Mount("tmp", "/tmp");
        if (role.HasCertificates)
            yield return PodParts.Mount("certificates", CertificatePaths.Folder, isReadOnly: true);
        if (!role.RequiredRuntimeFiles.IsEmpty)
            yield return PodParts.Mount("facts", NodeRuntimeAnnotations.Folder);
        if (role.Spec.Storage is null)
            yield return PodParts.Mount("data", $"{NodeRoleView.DataPath}/data");
        foreach (var volume in role.MountedVolumes)
            yield return PodParts.Mount($"data-{volume.Id}", $"{NodeRoleView.DataPath}/data-{volume.Id}");
    }

    private static V1EnvVar Variable(string name, string value) => new() { Name = name, Value = value };

    private static V1DownwardAPIVolumeFile AnnotationFile(string file, string annotation) =>
        new()
        {
            Path = file,
            FieldRef = new V1ObjectFieldSelector
            {
                ApiVersion = "v1",
                FieldPath = $"metadata.annotations['{annotation}']",
            },
        };
}
