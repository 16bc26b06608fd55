using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>
/// Applies the manifests of a release with the current code, and saves everything that the code wrote.
/// </summary>
internal static class ReleaseRecorder
{
    /// <summary>A cluster that is not managed by Git, with a customized pod template.</summary>
    private const string AppliedWithKubectl = """
        {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster",
         "metadata": {"name": "dev", "namespace": "streaming"},
         "spec": {"version": "4.2.1", "brokers": {"replicas": 1,
           "storage": {"volumes": [{"id": 0, "size": "1Gi"}]}, "template": {
           "labels": {"team": "payments"},
           "tolerations": [{"key": "kafka", "operator": "Exists"}],
           "extraEnv": [{"name": "TZ", "value": "UTC"}, {"name": "ZONE", "value": "$(TZ)"}],
           "sidecars": [{"name": "exporter", "image": "example.com/exporter:1.0"}]}}}}
        """;

    private const string LaterTopic = """
        {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
         "metadata": {"name": "refunds.v1", "namespace": "streaming"},
         "spec": {"clusterRef": {"name": "orders"}, "partitions": 1, "replicationFactor": 2}}
        """;

    public static async Task RecordAsync(Release release)
    {
        await File.WriteAllLinesAsync(release.Interface, await PublicInterface.ListAsync());
        File.Copy(Path.Combine(ChartInterface.Folder, "values.yaml"), release.ChartValues, overwrite: true);
        await using var platform = new ReleasePlatform(age: TimeSpan.Zero);
        platform.Restore(Enumerable.Range(0, 3).Select(Node));
        var cluster = KubeObject.Of(ResourceKinds.Clusters, JsonNode.Parse(AppliedWithKubectl)!);
        await platform.Kubernetes.ApplyAsync(cluster, new ApplyOptions("kubectl"), SimulatedUser.Person, default);
        await CreateCaSecretsAsync(platform);
        platform.Git.Commit("Add the platform", release.ReadManifests());
        await platform.StartAsync(release.HasInstallation);
        await platform.WaitUntilReadyAsync(release);
        await RotatePasswordAsync(platform);

        // Health checks add their conditions after the resources are Ready, and the SLA history is saved later still.
        await Task.Delay(TimeSpan.FromSeconds(35), platform.Deadline);
        await platform.WaitUntilReadyAsync(release);
        Assert.Empty(ResourceKinds.All.Select(kind => kind.Type).Except(release.ReadKinds()));
        await File.WriteAllLinesAsync(release.Objects, platform.Objects.Select(live => live.Json.GetRawText()));
        await File.WriteAllTextAsync(release.KafkaState, KafkaState.Of(await platform.ObserveAsync()).ToJson());
        await RecordAuditLogAsync(release, platform);
        await RecordSpoolAsync(release, platform);
    }

    /// <summary>A rotation leaves its own record, and the record with the revoked password.</summary>
    private static async Task RotatePasswordAsync(ReleasePlatform platform)
    {
        var user = ResourceKinds.ObjectOf(ResourceKey.Of("KafkaUser", "streaming", "checkout"));
        var annotations = new JsonObject { [MetadataKeys.Rotate] = "2026-12" };
        var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
        await platform.Kubernetes.PatchAsync(user, patch, "kubectl-annotate", default);
        await platform.WaitAsync(async () =>
            (await platform.Kubernetes.GetAsync(user, default))!.Status.Text("rotation") is null ? "no rotation" : ""
        );
    }

    private static async Task CreateCaSecretsAsync(ReleasePlatform platform)
    {
        using var root = new CompanyRoot(ReleasePlatform.Start);
        foreach (var name in (string[])["company-cluster-issuer", "company-clients-issuer"])
        {
            var (certificates, key) = root.IssueCa(name);
            var json = new JsonObject
            {
                ["apiVersion"] = "v1",
                ["kind"] = "Secret",
                ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "streaming" },
                ["stringData"] = new JsonObject { ["ca.crt"] = certificates, ["ca.key"] = key },
            };
            var secret = KubeObject.Of(ResourceType.Secrets, json);
            await platform.Kubernetes.ApplyAsync(secret, new ApplyOptions("kubectl"), SimulatedUser.Person, default);
        }
    }

    private static async Task RecordAuditLogAsync(Release release, ReleasePlatform platform)
    {
        await platform.Publisher.FlushAsync(platform.Deadline);
        var export = await AuditCli.RunAsync("export", "--bootstrap-servers", platform.Bus.BootstrapServers);
        await File.WriteAllTextAsync(release.Export, export);
        await File.WriteAllTextAsync(
            release.Heads,
            await AuditCli.RunAsync(
                GitOpsKafka.Cli.ExitCode.NotAnchored,
                "verify",
                "--file",
                release.Export,
                "-o",
                "json"
            )
        );
    }

    private static async Task RecordSpoolAsync(Release release, ReleasePlatform platform)
    {
        platform.StopBus();
        platform.Git.Commit("Add refunds", ImmutableDictionary<string, string?>.Empty.Add("refunds.yaml", LaterTopic));
        await platform.WaitAsync(() => Task.FromResult(platform.Publisher.PendingCount < 2 ? "no pending events" : ""));
        await platform.StopAsync();
        Directory.CreateDirectory(release.Spool);
        File.Copy(Path.Combine(platform.Spool, "events.journal"), Path.Combine(release.Spool, "events.journal"));
    }

    private static KubeObject Node(int number) =>
        KubeObject.Of(
            ResourceType.Nodes,
            JsonNode.Parse(
                $$$"""
                {"apiVersion": "v1", "kind": "Node",
                 "metadata": {"name": "node-{{{number}}}", "uid": "node-{{{number}}}", "managedFields": [],
                              "labels": {"topology.kubernetes.io/zone": "zone-{{{number}}}"}},
                 "status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.{{{number}}}"}]}}
                """
            )!
        );
}
