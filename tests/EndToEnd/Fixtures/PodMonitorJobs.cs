using System.Text.RegularExpressions;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Converts the PodMonitors of a cluster to scrape jobs for the pods that run now. The targets get the labels that the
/// Prometheus Operator would give them.
/// </summary>
internal static partial class PodMonitorJobs
{
    /// <summary>A definition without a schema, so that Helm can create PodMonitors.</summary>
    public const string Crd = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: podmonitors.monitoring.coreos.com}
        spec:
          group: monitoring.coreos.com
          scope: Namespaced
          names: {kind: PodMonitor, plural: podmonitors}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """;

    /// <summary>Returns the <c>scrape_configs</c> of Prometheus, with one job for each endpoint.</summary>
    public static async Task<JsonArray> CreateAsync(EmptyCluster cluster)
    {
        var monitors = JsonNode.Parse(await cluster.KubectlAsync("get", "podmonitors", "-A", "--output=json"))!;
        var jobs = new JsonArray();
        foreach (var monitor in Items(monitors["items"]))
        {
            var spec = monitor["spec"]!;
            var ownNamespace = monitor["metadata"]!["namespace"]!.ToString();
            var selected = await cluster.Kubernetes.CoreV1.ListPodForAllNamespacesAsync(
                labelSelector: ToLabelSelector(spec["selector"]!)
            );
            var isClusterWide = (bool?)spec["namespaceSelector"]?["any"] == true;
            var pods = selected.Items.Where(pod => isClusterWide || pod.Namespace() == ownNamespace).ToList();
            var name = $"{ownNamespace}/{monitor["metadata"]!["name"]}";
            foreach (var endpoint in Items(spec["podMetricsEndpoints"]))
                jobs.Add(ToJob(name, endpoint, pods));
        }

        return jobs;
    }

    private static JsonObject ToJob(string name, JsonNode endpoint, List<V1Pod> pods)
    {
        var targets =
            from pod in pods
            from container in pod.Spec.Containers
            from port in container.Ports ?? []
            where port.Name == endpoint["port"]!.ToString()
            select new JsonObject
            {
                ["targets"] = new JsonArray($"{pod.Status.PodIP}:{port.ContainerPort}"),
                ["labels"] = LabelsOf(name, pod, container),
            };
        var relabelings = Items(endpoint["relabelings"])
            .Select(rule => new JsonObject
            {
                ["source_labels"] = rule["sourceLabels"]!.DeepClone(),
                ["target_label"] = rule["targetLabel"]!.DeepClone(),
            });
        return new JsonObject
        {
            ["job_name"] = $"{name}/{endpoint["port"]}",
            ["honor_labels"] = (bool?)endpoint["honorLabels"] ?? false,
            ["static_configs"] = new JsonArray([.. targets]),
            ["relabel_configs"] = new JsonArray([.. relabelings]),
        };
    }

    private static JsonObject LabelsOf(string job, V1Pod pod, V1Container container)
    {
        var labels = new JsonObject
        {
            ["job"] = job,
            ["namespace"] = pod.Namespace(),
            ["pod"] = pod.Name(),
            ["container"] = container.Name,
        };
        foreach (var (name, value) in pod.Labels())
            labels[$"__meta_kubernetes_pod_label_{InvalidInLabelName().Replace(name, "_")}"] = value;
        return labels;
    }

    private static string ToLabelSelector(JsonNode selector)
    {
        var labels = (selector["matchLabels"]?.AsObject() ?? []).Select(label => $"{label.Key}={label.Value}");
        var expressions = Items(selector["matchExpressions"])
            .Select(term =>
                $"{term["key"]} {term["operator"]!.ToString().ToLowerInvariant()} "
                + $"({string.Join(',', Items(term["values"]))})"
            );
        return string.Join(',', labels.Concat(expressions));
    }

    private static IEnumerable<JsonNode> Items(JsonNode? array) => array?.AsArray().OfType<JsonNode>() ?? [];

    [GeneratedRegex("[^a-zA-Z0-9_]")]
    private static partial Regex InvalidInLabelName();
}
