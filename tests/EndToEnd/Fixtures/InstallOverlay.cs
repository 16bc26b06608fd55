using k8s;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Installs or upgrades GitOpsKafka with Kustomize.</summary>
internal static class InstallOverlay
{
    private static readonly string[] Workloads =
    [
        "deployment/gitopskafka-webhook",
        "statefulset/gitopskafka-worker",
        "statefulset/gitopskafka-reconciler",
    ];

    /// <summary>Applies an overlay with the keys of the release, and waits until all pods run the image.</summary>
    /// <param name="source">The root of the release's files.</param>
    public static async Task ApplyAsync(EmptyCluster cluster, string source, string tag, string events)
    {
        var overlay = Directory.CreateDirectory(Path.Combine(cluster.Home, "overlay")).FullName;
        await File.WriteAllTextAsync(
            Path.Combine(overlay, "kustomization.yaml"),
            $$"""
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            namespace: {{Installation.Namespace}}
            resources: [{{Path.GetRelativePath(overlay, Path.Combine(source, "manifests", "install"))}}]
            images: [{name: gitopskafka, newTag: "{{tag}}"}]
            configMapGenerator:
              - name: gitopskafka-settings
                behavior: merge
                literals:
                  - Git__Url={{cluster.Repository.GitUrl}}
                  - Git__PollInterval=00:00:02
                  - Bus__BootstrapServers={{events}}
                  - Webhook__GracePeriod=00:00:01
                  - Reconciler__{{(tag == "33c02610" ? "Tick" : "ResyncInterval")}}=00:00:03

            """
        );
        await cluster.KubectlAsync("apply", "--server-side", "-k", overlay);

        var image = $"{ProductImage.Repository}:{tag}";
        await cluster.WaitUntilAsync(
            async () =>
            {
                var pods = (await cluster.Kubernetes.CoreV1.ListNamespacedPodAsync(Installation.Namespace)).Items;
                return pods.Count >= Workloads.Length && pods.All(pod => pod.Spec.Containers[0].Image == image);
            },
            $"all pods to have the image {image}"
        );
        foreach (var workload in Workloads)
            await cluster.KubectlAsync("rollout", "status", workload, "-n", Installation.Namespace, "--timeout=3m");
    }
}
