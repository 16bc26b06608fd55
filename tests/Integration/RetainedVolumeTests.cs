using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests what outlives a cluster and its namespace, with the real garbage collector and PersistentVolume controller.
/// </summary>
[Collection(LivePlatformCollection.Name)]
public sealed partial class RetainedVolumeTests(LivePlatform platform, ITestOutputHelper output)
    : LiveTests(platform, output)
{
    private const string Namespace = "depot";
    private const string CaSecret = "crates-clients-ca-key";

    [SkippableFact]
    public Task Volume_outlives_its_cluster_and_its_namespace_and_is_reattached_as_the_manual_describes() =>
        RunOnPlatformAsync(async () =>
        {
            await KubectlAsync("create", "namespace", Namespace);
            await ApplyClusterAsync("Retain");
            var volume = await WaitForVolumeAsync();
            await WaitForVolumeStateAsync(volume, "Bound Retain");
            var ca = await WaitForCaAsync();

            // An earlier release made the cluster the owner, with a request that no apply undoes.
            var uid = await KubectlAsync("get", "kafkacluster", "crates", "--output=jsonpath={.metadata.uid}");
            var owner = $$"""
                {"metadata": {"ownerReferences": [
                  {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "name": "crates", "uid": "{{uid}}"}]} }
                """;
            await KubectlAsync("patch", "secret", CaSecret, "--type=merge", "-p", owner);
            await WaitForCaOwnersAsync("");

            var kept = await Platform.Kubectl.RunAsync(
                default,
                "delete",
                "pvc",
                "--all",
                "-n",
                Namespace,
                "--wait=false"
            );
            Assert.Contains("GEN-189", kept.Error, StringComparison.Ordinal);

            await KubectlAsync("delete", "kafkacluster", "crates", "--cascade=foreground", "--timeout=90s");
            await WaitForCaOwnersAsync("PersistentVolumeClaim");
            var guarded = await Platform.Kubectl.RunAsync(default, "delete", "secret", CaSecret, "-n", Namespace);
            Assert.Contains("GEN-190", guarded.Error, StringComparison.Ordinal);
            await ApplyClusterAsync("Retain");
            await WaitForCaOwnersAsync("");
            Assert.Equal(ca, await WaitForCaAsync());

            await KubectlAsync("delete", "kafkacluster", "crates", "--timeout=90s");
            await WaitForCaOwnersAsync("PersistentVolumeClaim");
            await WaitForGuardAsync(Namespace, "true");
            var denied = await Platform.Kubectl.RunAsync(default, "delete", "namespace", Namespace);
            Assert.Contains("GEN-187", denied.Error, StringComparison.Ordinal);

            await KubectlAsync("label", "namespace", Namespace, $"{WebhookAddress.BypassLabel}=true");
            await KubectlAsync("delete", "namespace", Namespace, "--timeout=120s");
            await WaitForVolumeStateAsync(volume, "Released Retain");
            await KubectlAsync("patch", "pv", volume, "--type=merge", "-p", await ReadDocumentedPatchAsync());
            await KubectlAsync("create", "namespace", Namespace);
            await ApplyClusterAsync("Retain");
            Assert.Equal(volume, await WaitForVolumeAsync());

            await ApplyClusterAsync("Delete");
            await WaitForVolumeStateAsync(volume, "Bound Delete");
            await WaitForGuardAsync(Namespace, "");
            await KubectlAsync("delete", "kafkacluster", "crates", "--cascade=foreground", "--timeout=90s");
            await Eventually.TrueAsync(
                async () =>
                    !(await KubectlAsync("get", "secret,pvc", "--output=name")).Contains(
                        "crates",
                        StringComparison.Ordinal
                    ),
                "the CAs and the PVC to be deleted"
            );
            await KubectlAsync("delete", "namespace", Namespace, "--timeout=120s");
        });

    [SkippableFact]
    public Task Volume_of_a_backup_protects_its_namespace_and_only_that_one_while_the_webhook_is_unavailable() =>
        RunOnPlatformAsync(async () =>
        {
            await KubectlAsync("create", "namespace", Namespace);
            await KubectlAsync("create", "namespace", "scratch");
            await ApplyClusterAsync("Delete");
            const string Backup = $$"""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: archive, namespace: {{Namespace}} }
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi} } }
                ---
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaBackup
                metadata: {name: crates, namespace: {{Namespace}} }
                spec: {clusterRef: {name: crates}, image: registry.test/gitopskafka:1.0.0, storage: {volume: {claimName: archive} } }

                """;
            (await Platform.Kubectl.ApplyAsync(Backup, default)).EnsureSuccess();
            await WaitForVolumeStateAsync(await WaitForVolumeAsync("archive"), "Bound Retain");
            var definition = await Platform.Kubectl.RunAsync(
                default,
                "delete",
                "crd",
                "kafkabackups.gitopskafka.io",
                "--dry-run=server"
            );
            Assert.Contains("GEN-188", definition.Error, StringComparison.Ordinal);
            await KubectlAsync("delete", "kafkabackup", "crates", "--timeout=90s");
            await WaitForGuardAsync(Namespace, "true");
            Assert.Contains("PVC of backup.crates", await TryDeleteNamespaceAsync(Namespace), StringComparison.Ordinal);

            await SetWebhookPathAsync("missing");
            try
            {
                await Eventually.TrueAsync(
                    async () =>
                        (await TryDeleteNamespaceAsync(Namespace)).Contains(
                            "failed calling webhook",
                            StringComparison.Ordinal
                        ),
                    "the deletion to fail without the webhook"
                );
                await KubectlAsync("delete", "namespace", "scratch", "--wait=false");
            }
            finally
            {
                await SetWebhookPathAsync("validate");
            }

            await KubectlAsync("delete", "pvc", "archive", "--wait=false");
            await WaitForGuardAsync(Namespace, "");
            await KubectlAsync("delete", "namespace", Namespace, "--timeout=120s");
        });

    private async Task<string> TryDeleteNamespaceAsync(string name) =>
        (await Platform.Kubectl.RunAsync(default, "delete", "namespace", name, "--dry-run=server")).Error;

    /// <summary>Applies the whole configuration, because a patch would own the URL and outlast the test.</summary>
    private async Task SetWebhookPathAsync(string path)
    {
        var configuration = NamespaceWebhookPath().Replace(Platform.Webhook.ValidatingConfiguration, path);
        (await Platform.Kubectl.ApplyAsync(configuration, default)).EnsureSuccess();
    }

    [GeneratedRegex(@"(?<=name: namespaces\.gitopskafka\.io\n.*\n.*/)validate")]
    private static partial Regex NamespaceWebhookPath();

    private Task WaitForGuardAsync(string name, string value) =>
        WaitForValueAsync($"namespace/{name}", @".metadata.labels.gitopskafka\.io/retained-volumes", value);

    private Task WaitForCaOwnersAsync(string kinds) =>
        WaitForValueAsync($"secret/{CaSecret}", ".metadata.ownerReferences[*].kind", kinds);

    private Task WaitForValueAsync(string name, string path, string value) =>
        Eventually.TrueAsync(
            async () => await KubectlAsync("get", name, $"--output=jsonpath={{{path}}}") == value,
            $"{path} of {name} to be '{value}'",
            TimeSpan.FromSeconds(90)
        );

    private static async Task<string> ReadDocumentedPatchAsync()
    {
        var guide = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "guides", "restore.md"));
        return Assert.Single(PatchCommand().Matches(guide)).Groups["patch"].Value;
    }

    [GeneratedRegex("kubectl patch pv VOLUME --type=merge -p '(?<patch>[^']+)'")]
    private static partial Regex PatchCommand();

    private Task<string> KubectlAsync(params string[] arguments) =>
        Platform.Kubectl.GetAsync(default, [$"--namespace={Namespace}", .. arguments]);

    private async Task ApplyClusterAsync(string policy)
    {
        var manifest = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaCluster
            metadata: {name: crates, namespace: {{Namespace}} }
            spec:
              version: 4.2.1
              brokers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}], reclaimPolicy: {{policy}} } }
              internalTls: false
              listeners: [{name: secure, port: 9093, tls: true, authentication: {type: none} }]
              authorization: {type: none}

            """;
        (await Platform.Kubectl.ApplyAsync(manifest, default)).EnsureSuccess();
    }

    private Task<string> WaitForVolumeAsync(string claim = "data-0-crates-brokers-0") =>
        Eventually.GetAsync(
            async () =>
                await KubectlAsync("get", "pvc", claim, "--ignore-not-found", "--output=jsonpath={.spec.volumeName}")
                    is { Length: > 0 } name
                    ? name
                    : null,
            "the PVC to be bound",
            TimeSpan.FromSeconds(90)
        );

    private Task WaitForVolumeStateAsync(string volume, string state) =>
        Eventually.TrueAsync(
            async () =>
                await KubectlAsync(
                    "get",
                    "pv",
                    volume,
                    "--output=jsonpath={.status.phase} {.spec.persistentVolumeReclaimPolicy}"
                ) == state,
            $"{volume} to be {state}",
            TimeSpan.FromSeconds(60)
        );

    /// <returns>The identity and the contents of the CA Secret.</returns>
    private Task<string> WaitForCaAsync() =>
        Eventually.GetAsync(
            async () =>
                await KubectlAsync(
                    "get",
                    "secret",
                    CaSecret,
                    "--ignore-not-found",
                    "--output=jsonpath={.metadata.uid}{.data}"
                )
                    is { Length: > 0 } ca
                    ? ca
                    : null,
            "the CA to be generated"
        );
}
