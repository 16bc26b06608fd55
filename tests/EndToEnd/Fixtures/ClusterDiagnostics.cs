using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Finds pods that cannot start, and describes a cluster on which a scenario failed.</summary>
internal sealed class ClusterDiagnostics(IKubernetes kubernetes, Kubectl kubectl)
{
    /// <summary>A container may exit while its dependencies start, so only repeated exits count as a failure.</summary>
    private const int MaxRestarts = 2;

    private const int MaxLinesPerText = 20;

    private const string StatusTemplate = """{range .items[*]}{.kind}/{.metadata.name}: {.status}{"\n"}{end}""";

    private const string ConditionTemplate =
        """{range .status.conditions[*]}{.type}={.status} {.reason}: {.message}{"\n"}{end}""";

    /// <summary>Lines with these texts show whether a node knows the voters and the active controller.</summary>
    private static readonly string[] QuorumLogTexts =
    [
        "Latest set of voters",
        "Truncated to offset",
        "Recorded new KRaft",
        "ERROR",
    ];

    /// <summary>Returns why a pod cannot start without an intervention, or null if there is no such pod.</summary>
    public async Task<string?> FindFailedPodAsync()
    {
        foreach (var pod in (await kubernetes.CoreV1.ListPodForAllNamespacesAsync()).Items)
        {
            foreach (var container in GetContainers(pod))
            {
                if (container.State?.Waiting is { Reason: "ImagePullBackOff" or "InvalidImageName" } waiting)
                    return $"pod {pod.Name()} has no image: {waiting.Message}";
                if (container is { Ready: false, RestartCount: > MaxRestarts })
                    return $"container {container.Name} of pod {pod.Name()} is in a crash loop";
            }
        }

        return null;
    }

    /// <summary>Returns the pods, the warnings, the status of each resource and excerpts of each log.</summary>
    public async Task<string> DescribeAsync()
    {
        var kinds = string.Join(',', ResourceKinds.All.Select(kind => kind.Type.ToString()));
        var text = new StringBuilder();
        await AppendAsync(text, "get", "pods,persistentvolumeclaims", "--all-namespaces", "--output=wide");
        await AppendAsync(text, "get", "events", "--all-namespaces", "--field-selector=type=Warning");
        await AppendAsync(text, "get", kinds, "--all-namespaces", $"--output=jsonpath={StatusTemplate}");
        foreach (var pod in (await kubernetes.CoreV1.ListPodForAllNamespacesAsync()).Items)
        {
            string[] logs = ["logs", pod.Name(), $"--namespace={pod.Namespace()}", "--all-containers", "--tail=60"];
            await AppendAsync(text, logs);
            if (GetContainers(pod).Any(container => container.RestartCount > 0))
                await AppendAsync(text, [.. logs, "--previous"]);
            if (pod.GetLabel(MetadataKeys.Role) is "broker" or "controller" or "combined")
                await AppendQuorumLinesAsync(text, pod);
        }

        return text.ToString();
    }

    /// <summary>Returns why a resource is not ready, in few enough lines for the summary of a test run.</summary>
    public async Task<string> SummarizeAsync(string resource, string @namespace)
    {
        var text = new StringBuilder();
        string[] get = ["get", $"--namespace={@namespace}", "--no-headers"];
        await AppendAsync(text, [.. get, "events", "--field-selector=type=Warning", "--sort-by=.lastTimestamp"]);
        foreach (var pod in (await kubernetes.CoreV1.ListNamespacedPodAsync(@namespace)).Items)
        {
            if (GetContainers(pod).Any(container => !container.Ready))
                await AppendAsync(text, "logs", pod.Name(), $"--namespace={@namespace}", "--tail=2");
        }

        await AppendAsync(text, [.. get, "pods"]);
        await AppendAsync(text, [.. get, resource, $"--output=jsonpath={ConditionTemplate}"]);
        return text.ToString();
    }

    private static IEnumerable<V1ContainerStatus> GetContainers(V1Pod pod) =>
        [.. pod.Status.InitContainerStatuses ?? [], .. pod.Status.ContainerStatuses ?? []];

    /// <summary>Searches the whole log, because a node joins the quorum long before a scenario fails.</summary>
    private async Task AppendQuorumLinesAsync(StringBuilder text, V1Pod pod)
    {
        var run = await kubectl.RunAsync(CancellationToken.None, "logs", pod.Name(), $"--namespace={pod.Namespace()}");
        var lines = run.Output.Split('\n');
        // Each text has its own limit, so that a repeated error does not displace the other lines.
        var matches = QuorumLogTexts.SelectMany(wanted =>
            lines.Where(line => line.Contains(wanted, StringComparison.Ordinal)).Take(MaxLinesPerText)
        );
        var excerpt = string.Join('\n', lines.Intersect(matches, StringComparer.Ordinal));
        text.Append(
            CultureInfo.InvariantCulture,
            $"The first quorum changes and errors of {pod.Name()}:\n{excerpt}\n{run.Error}\n"
        );
    }

    private async Task AppendAsync(StringBuilder text, params string[] arguments)
    {
        var run = await kubectl.RunAsync(CancellationToken.None, arguments);
        text.Append(
            CultureInfo.InvariantCulture,
            $"$ kubectl {string.Join(' ', arguments)}\n{run.Output}{run.Error}\n"
        );
    }
}
