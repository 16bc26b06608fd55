namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Installs GitOpsKafka as a user does: with an image, an overlay on <c>manifests/install</c> and one <c>kubectl
/// apply</c>. Disposing it removes everything except the CRDs.
/// </summary>
internal sealed class Installation(
    NodeCluster cluster,
    string repositoryUrl,
    string repositoryCaFile,
    byte[] hookSecret,
    string bootstrapServers
) : IAsyncDisposable
{
    public const string Namespace = "gitopskafka";

    private static readonly string[] Roles =
    [
        "gitopskafka-reconciler",
        "gitopskafka-worker",
        "gitopskafka-webhook",
        "gitopskafka-operator-certificates",
        "gitopskafka-view",
    ];

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly TempFolder _folder = new("installation");

    /// <summary>The overlay directory that is passed to <c>kubectl apply</c>.</summary>
    public string Overlay => _folder.File("overlay");

    /// <summary>
    /// Applies the overlay, and waits until the webhook, the worker and the reconciler are available. Call
    /// <see cref="BuildImageAsync"/> first.
    /// </summary>
    public async Task StartAsync()
    {
        await WriteOverlayAsync();
        (await cluster.Kubectl.RunAsync(None, "apply", "--server-side", "-k", Overlay)).EnsureSuccess();
        foreach (
            var workload in new[]
            {
                "deployment/gitopskafka-webhook",
                "statefulset/gitopskafka-worker",
                "statefulset/gitopskafka-reconciler",
            }
        )
            await WaitForRolloutAsync(workload);
    }

    /// <summary>Waits until all pods of a Deployment or StatefulSet are ready.</summary>
    public async Task WaitForRolloutAsync(string workload)
    {
        var run = await cluster.Kubectl.RunAsync(
            None,
            "rollout",
            "status",
            workload,
            "--namespace",
            Namespace,
            "--timeout=120s"
        );
        Assert.True(run.ExitCode == 0, $"{run.Output}{run.Error}{await GetDiagnosticsAsync()}");
    }

    /// <summary>Returns the URL at which this machine can send Git webhooks to the reconciler.</summary>
    public async Task<Uri> GetHookUrlAsync() =>
        new(
            $"http://{await cluster.Kubectl.GetAsync(None, "get", "service", "gitopskafka-reconciler", "--namespace", Namespace, "--output", "jsonpath={.spec.clusterIP}")}"
        );

    /// <summary>Returns the logs of all containers, including those that were killed.</summary>
    public async Task<string> GetLogsAsync()
    {
        var pods = (
            await cluster.Kubectl.GetAsync(None, "get", "pods", "--namespace", Namespace, "--output", "name")
        ).Split('\n');
        var logs =
            from pod in pods
            from previous in new[] { "true", "false" }
            select cluster.Kubectl.RunAsync(None, "logs", pod, "--namespace", Namespace, $"--previous={previous}");
        return string.Concat((await Task.WhenAll(logs)).Select(run => run.Output));
    }

    public async ValueTask DisposeAsync()
    {
        await TestNamespaces.ReleaseVolumesAsync(cluster, [Namespace]);
        await cluster.Kubectl.GetAsync(
            None,
            "delete",
            "validatingadmissionpolicybindings,validatingadmissionpolicies",
            "--selector=app.kubernetes.io/name=gitopskafka"
        );
        // "kubectl delete -k" would delete the CRDs, and with them the clusters of the other tests. Wait for the
        // deletion, so that the next tests do not find a terminating namespace.
        var deletion = await cluster.Kubectl.RunAsync(
            None,
            [
                "delete",
                "validatingwebhookconfiguration/gitopskafka",
                "mutatingwebhookconfiguration/gitopskafka",
                $"namespace/{Namespace}",
                .. Roles.SelectMany(role => new[] { $"clusterrole/{role}", $"clusterrolebinding/{role}" }),
                "--ignore-not-found",
                "--wait=true",
                "--timeout=240s",
            ]
        );
        _folder.Dispose();
        deletion.EnsureSuccess();
    }

    /// <summary>Builds the image and loads it on every node.</summary>
    public Task BuildImageAsync() => ProductImage.LoadAsync(cluster);

    private async Task WriteOverlayAsync()
    {
        _folder.CreateFolder("overlay");
        await WriteAsync("kustomization.yaml", Kustomization());
        await WriteAsync("username", GitServer.UserName);
        await WriteAsync("password", GitServer.Password);
        await WriteAsync("Bus__Kafka__client.id", "installed");
        await File.WriteAllBytesAsync(Path.Combine(Overlay, "secret"), hookSecret);
        File.Copy(repositoryCaFile, Path.Combine(Overlay, "ca.crt"));
    }

    private Task WriteAsync(string file, string text) => File.WriteAllTextAsync(Path.Combine(Overlay, file), text);

    /// <summary>Returns the kustomization from docs/install.md, with generators for the Secrets.</summary>
    private string Kustomization() =>
        $$"""
            apiVersion: kustomize.config.k8s.io/v1beta1
            kind: Kustomization
            namespace: {{Namespace}}
            resources: [{{Path.GetRelativePath(Overlay, Path.Combine(Checkout.Root, "manifests", "install"))}}]
            configMapGenerator:
              - name: gitopskafka-settings
                behavior: merge
                literals:
                  - Git__Url={{repositoryUrl}}
                  - Git__UsernameFile=/etc/gitopskafka/git/username
                  - Git__PasswordFile=/etc/gitopskafka/git/password
                  - Git__CaFile=/etc/gitopskafka/git/ca.crt
                  - Bus__BootstrapServers={{bootstrapServers}}
                  - Webhook__GracePeriod=00:00:01
                  - Reconciler__ResyncInterval=00:00:03
                  - Certificates__PendingInterval=00:00:05
            secretGenerator:
              - {name: gitopskafka-git, files: [username, password, ca.crt], options: {disableNameSuffixHash: true} }
              - {name: gitopskafka-hooks, files: [secret], options: {disableNameSuffixHash: true} }
              - {name: gitopskafka-bus, files: [Bus__Kafka__client.id], options: {disableNameSuffixHash: true} }

            """;

    /// <summary>Returns the pod descriptions and logs, which help to diagnose pods that do not become ready.</summary>
    private async Task<string> GetDiagnosticsAsync() =>
        (await cluster.Kubectl.RunAsync(None, "describe", "pods", "--namespace", Namespace)).Output
        + await GetLogsAsync();
}
