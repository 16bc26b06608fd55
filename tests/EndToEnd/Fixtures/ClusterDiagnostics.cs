using System.Globalization;
using System.Text;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.TestCluster;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Finds pods that cannot start, and describes a cluster on which a scenario failed.</summary>
internal sealed class ClusterDiagnostics(IKubernetes kubernetes, Kubectl kubectl)
{
    /// <summary>A container may exit while its dependencies start, so only repeated exits count as a failure.</summary>
    private const int MaxRestarts = 2;

    private const string StatusTemplate = """{range .items[*]}{.kind}/{.metadata.name}: {.status}{"\n"}{end}""";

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

    /// <summary>Returns the pods, the warnings, the status of each resource and the end of each log.</summary>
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
        }

        return text.ToString();
    }

    private static IEnumerable<V1ContainerStatus> GetContainers(V1Pod pod) =>
        [.. pod.Status.InitContainerStatuses ?? [], .. pod.Status.ContainerStatuses ?? []];

    private async Task AppendAsync(StringBuilder text, params string[] arguments)
    {
        var run = await kubectl.RunAsync(CancellationToken.None, arguments);
        text.Append(
            CultureInfo.InvariantCulture,
            $"$ kubectl {string.Join(' ', arguments)}\n{run.Output}{run.Error}\n"
        );
    }
}
