using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Finds the nodes whose CPU can change in place. Kubernetes rejects a resize that changes the QoS class of a pod, or
/// that removes a request or a limit. Adding one is no resize either, because its revert would need a restart. Pure.
/// Source: ValidatePodResize in Kubernetes 1.34. See decision 0097.
/// </summary>
internal static class NodeResizes
{
    private const string MarkPrefix = "resize.";

    private static readonly string[] AmountTypes = ["requests", "limits"];

    private static readonly string[] QosResources = ["cpu", "memory"];

    /// <summary>Returns one effect for each CPU. A node that restarts anyway gets its CPU with that restart.</summary>
    public static ImmutableArray<ClusterEffect.ResizeNodes> Plan(
        KafkaCluster cluster,
        ImmutableArray<ChildDifference> children,
        ClusterEffect.RestartNodes? restarts,
        ObservedState observed
    ) =>
        [
            .. from role in new ClusterIdentity(cluster, "").Roles
            from resize in Find(role, children, observed)
            where restarts?.Pods.Contains(resize.Pod.Key.Name) != true
            group resize by resize.Cpu into same
            select new ClusterEffect.ResizeNodes([.. same]),
        ];

    /// <summary>Returns the pods of a role that differ from the desired template only in their CPU.</summary>
    public static List<PodResize> Find(
        NodeRoleView role,
        ImmutableArray<ChildDifference> children,
        ObservedState observed
    )
    {
        if (observed.Find(role.StatefulSetKey) is not { } live || live.At("spec", "template") is not { } template)
            return [];
        var child = children.FirstOrDefault(child => child.Desired.Key == live.Key);
        var deltas = (child?.Deltas ?? []).Where(NodeRestarts.IsInPodTemplate).ToList();
        // A node that is down loses nothing by a restart, and its new pod may fit on a machine.
        var pods = PodView
            .Of(live, observed)
            .Where(pod => role.DesiredOrdinals.Contains(pod.Ordinal) && !pod.IsTerminating)
            .Where(pod => pod.IsReady || !(pod.IsFailing || pod.HasNeverRun))
            .Where(pod =>
                pod.Revision.StartsWith(MarkPrefix, StringComparison.Ordinal)
                || (deltas.Count > 0 && live.IsStatusCurrent && pod.IsCurrent(live))
            )
            .ToList();
        if (
            pods.Count == 0
            || child?.Additions.Any(NodeRestarts.IsInPodTemplate) == true
            || !deltas.TrueForAll(delta =>
                delta is { Before: not null, After: not null } && CpuPathsOf(template).Contains(delta.Path)
            )
        )
            return [];

        var desired = deltas.Count == 0 ? template : child!.Desired.At("spec", "template")!.Value;
        var next = WithCpuOf(desired, template);
        if (QosOf(next) != QosOf(template))
            return [];
        var (cpu, mark) = (CpuAmounts.OfKafka(next.At("spec", "containers").Items()), MarkOf(template));
        return
        [
            .. from pod in pods
            where
                !pod.Revision.StartsWith(MarkPrefix, StringComparison.Ordinal)
                || pod.Revision.StartsWith(mark, StringComparison.Ordinal)
            let key = new ObjectKey(ResourceType.Pods, live.Key.Namespace, pod.Name)
            select new PodResize(observed.Find(key)!, cpu, mark) { StatefulSet = deltas.Count == 0 ? live : null },
        ];
    }

    /// <summary>
    /// Returns the Kafka container and the init containers that end before it starts. Some of those copy its
    /// resources. They cannot be resized, and need not be.
    /// </summary>
    private static IEnumerable<(string List, int Index, JsonElement Json)> ContainersOf(JsonElement template) =>
        from list in (string[])["containers", "initContainers"]
        from container in template.At("spec", list).Items().Index()
        where
            list == "containers"
                ? container.Item.Text("name") == ReservedPodNames.Container
                : container.Item.At("restartPolicy") is null
        select (list, container.Index, container.Item);

    private static IEnumerable<string> CpuPathsOf(JsonElement template) =>
        from container in ContainersOf(template)
        from type in AmountTypes
        select $"spec.template.spec.{container.List}[name={container.Json.Text("name")}].resources.{type}.cpu";

    /// <summary>Returns the live template as it will be after the write, including the API server's defaults.</summary>
    private static JsonElement WithCpuOf(JsonElement desired, JsonElement live) =>
        ReplaceCpu(live, (container, type) =>
            (
                ContainersOf(desired)
                    .FirstOrDefault(other => other.Json.Text("name") == container.Text("name"))
                    .Json.At("resources", type, "cpu")
                ?? container.At("resources", type, "cpu")
            )?.ToString()
        );

    /// <summary>Hashes all that a resize keeps, including the QoS class and which amounts are set.</summary>
    private static string MarkOf(JsonElement template)
    {
        var qos = $"{QosOf(template)}";
        var fixedParts = ReplaceCpu(template, (container, type) =>
            container.At("resources", type, "cpu") is null ? null : qos
        );
        return MarkPrefix + CanonicalJson.Hash(fixedParts)[..16];
    }

    /// <param name="cpuOf">Returns the new request or limit of a container, or null to change nothing.</param>
    private static JsonElement ReplaceCpu(JsonElement template, Func<JsonElement, string, string?> cpuOf)
    {
        var json = JsonObject.Create(template)!;
        foreach (var (list, index, container) in ContainersOf(template))
        {
            foreach (var type in AmountTypes)
            {
                if (cpuOf(container, type) is not { } cpu)
                    continue;
                var resources = json["spec"]![list]![index]!["resources"] ??= new JsonObject();
                (resources[type] ??= new JsonObject())["cpu"] = cpu;
            }
        }

        return JsonSerializer.SerializeToElement(json);
    }

    /// <summary>Source: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/.</summary>
    private static QosClass QosOf(JsonElement template)
    {
        var amounts = (
            from container in template
                .At("spec", "containers")
                .Items()
                .Concat(template.At("spec", "initContainers").Items())
            from resource in QosResources
            select (Request: CpuAmounts.RequestOf(container, resource), Limit: CpuAmounts.LimitOf(container, resource))
        ).ToList();
        if (amounts.TrueForAll(amount => amount.Request is null))
            return QosClass.BestEffort;
        return amounts.TrueForAll(amount => amount.Limit is not null && amount.Limit == amount.Request)
            ? QosClass.Guaranteed
            : QosClass.Burstable;
    }

    private enum QosClass
    {
        BestEffort,
        Burstable,
        Guaranteed,
    }
}
