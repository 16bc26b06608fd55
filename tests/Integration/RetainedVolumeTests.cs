using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Integration.Fixtures;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests what outlives a cluster and its namespace, with the real garbage collector and PersistentVolume controller.
/// </summary>
[Collection(OldServerCollection.Name)]
public sealed partial class RetainedVolumeTests(OldServerPlatform platform, ITestOutputHelper output)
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
            await CreateCaSecretAsync();

            await KubectlAsync("delete", "kafkacluster", "crates", "--timeout=90s");
            await Eventually.TrueAsync(
                async () =>
                    await KubectlAsync(
                        "get",
                        "secret",
                        CaSecret,
                        "--output=jsonpath={.metadata.ownerReferences[*].kind}"
                    ) == "PersistentVolumeClaim",
                "the CA to belong only to the PVC"
            );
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
            await KubectlAsync("delete", "namespace", Namespace, "--timeout=120s");
        });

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
              listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
              authorization: {type: none}

            """;
        (await Platform.Kubectl.ApplyAsync(manifest, default)).EnsureSuccess();
    }

    private Task<string> WaitForVolumeAsync() =>
        Eventually.GetAsync(
            async () =>
                await KubectlAsync("get", "pvc", "--output=jsonpath={.items[*].spec.volumeName}")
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

    /// <summary>The broker that stands in for the cluster has no TLS, so the worker generates no CA.</summary>
    private async Task CreateCaSecretAsync()
    {
        var uid = await KubectlAsync("get", "kafkacluster", "crates", "--output=jsonpath={.metadata.uid}");
        var manifest = $$"""
            apiVersion: v1
            kind: Secret
            metadata:
              name: {{CaSecret}}
              namespace: {{Namespace}}
              labels: {gitopskafka.io/cluster: crates}
              ownerReferences:
                - {apiVersion: gitopskafka.io/v1alpha1, kind: KafkaCluster, name: crates, uid: {{uid}}, controller: true}

            """;
        (await Platform.Kubectl.ApplyAsync(manifest, default)).EnsureSuccess();
    }
}
