using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests that changes made outside Git are reported as drift and reverted.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "MainPath")]
public sealed class DriftTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    [SkippableFact]
    public Task Manual_changes_are_reported_and_reverted() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Files(("inventory/cluster.yaml", Manifests.Cluster("inventory")), ("inventory/topic.yaml", Topic)),
                "Create inventory"
            );
            await WaitForReadyAsync("KafkaCluster", "inventory");
            await WaitForReadyAsync("KafkaTopic", "inventory.v1");
            await AssertDeniedAsync("kafkatopic/inventory.v1", """{"spec":{"config":{"retention.bytes":-1}}}""");
            await AssertDeniedAsync("kafkacluster/inventory", """{"spec":{"rolling":{"deadlinePerNode":"9h"}}}""");

            await AssertRevertedAsync(
                KeyOf("KafkaCluster", "inventory"),
                "spec.brokers.replicas",
                "kubectl",
                "patch",
                "kafkacluster",
                "inventory",
                "--type=merge",
                "-p",
                """{"spec":{"brokers":{"replicas":5}}}"""
            );
            await AssertRevertedAsync(
                KeyOf("KafkaCluster", "inventory"),
                "spec.config",
                "kubectl",
                "edit",
                "kafkacluster",
                "inventory"
            );
            await AssertRevertedAsync(
                KeyOf("KafkaCluster", "inventory"),
                "spec.brokers.replicas",
                "",
                "scale",
                "kafkacluster",
                "inventory",
                "--replicas=4"
            );
            await AssertRevertedAsync(
                KeyOf(ResourceType.StatefulSets, "inventory-brokers"),
                "spec.replicas",
                "",
                "scale",
                "statefulset",
                "inventory-brokers",
                "--replicas=2"
            );
            await AssertRevertedAsync(
                KeyOf(ResourceType.StatefulSets, "inventory-controllers"),
                "spec.replicas",
                "kubectl",
                "patch",
                "statefulset",
                "inventory-controllers",
                "--type=merge",
                "-p",
                """{"spec":{"replicas":2}}"""
            );
            await AssertRevertedAsync(
                KeyOf(ResourceType.Services, "inventory-bootstrap"),
                "spec.selector",
                "kubectl",
                "patch",
                "service",
                "inventory-bootstrap",
                "--type=merge",
                "-p",
                """{"spec":{"selector":{"gitopskafka.io/cluster":"orders"}}}"""
            );
            await AssertRevertedAsync(
                KeyOf(ResourceType.Services, "inventory-bootstrap"),
                "spec.type",
                "kubectl",
                "patch",
                "service",
                "inventory-bootstrap",
                "--type=merge",
                "-p",
                """{"spec":{"type":"LoadBalancer"}}"""
            );
            await AssertRevertedAsync(
                KeyOf(ResourceType.StatefulSets, "inventory-brokers"),
                "env[name=BY_HAND]",
                "kubectl",
                "set",
                "env",
                "statefulset/inventory-brokers",
                "BY_HAND=yes"
            );
            await AssertRevertedAsync(
                KeyOf(ResourceType.StatefulSets, "inventory-brokers"),
                "spec.updateStrategy",
                "kubectl",
                "patch",
                "statefulset",
                "inventory-brokers",
                "--type=merge",
                "-p",
                """{"spec":{"updateStrategy":{"type":"RollingUpdate","rollingUpdate":{"partition":1}}}}"""
            );
            await AssertRevertedAsync(
                KeyOf(ResourceType.ConfigMaps, await GetConfigMapNameAsync()),
                "data",
                "kubectl",
                "patch",
                "configmap",
                await GetConfigMapNameAsync(),
                "--type=merge",
                "-p",
                """{"data":{"server.properties":"node.id=7\n"}}"""
            );
            await AssertRevertedAsync(
                KeyOf("KafkaTopic", "inventory.v1"),
                "spec.partitions",
                "kubectl",
                "patch",
                "kafkatopic",
                "inventory.v1",
                "--type=merge",
                "-p",
                """{"spec":{"partitions":9}}"""
            );
            await AssertRevertedAsync(
                KeyOf("KafkaTopic", "inventory.v1"),
                "spec.config[retention.ms]",
                "kubectl",
                "patch",
                "kafkatopic",
                "inventory.v1",
                "--type=merge",
                "-p",
                """{"spec":{"config":{"retention.ms":"3600000"}}}"""
            );

            await AssertRecreatedAsync(KeyOf("KafkaTopic", "inventory.v1"));
            Assert.Equal(6, (await DescribeTopicAsync()).Partitions.Length);
        });

    /// <summary>
    /// Covers the objects that the first test does not change. Together, the two tests cover every type that the
    /// renderer generates.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Generated_objects_that_are_manually_changed_or_deleted_are_reported_and_restored() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Files(("market/cluster.yaml", Manifests.Cluster("market", security: IngressListener("market")))),
                "Create market"
            );
            await WaitForReadyAsync("KafkaCluster", "market");

            await AssertPatchRevertedAsync(
                ResourceType.ServiceAccounts,
                "market",
                "automountServiceAccountToken",
                """{"automountServiceAccountToken":true}"""
            );
            await AssertPatchRevertedAsync(
                ResourceType.PodDisruptionBudgets,
                "market-brokers",
                "spec.maxUnavailable",
                """{"spec":{"maxUnavailable":3}}"""
            );
            await AssertPatchRevertedAsync(
                ResourceType.NetworkPolicies,
                "market-controllers",
                "spec.ingress",
                """{"spec":{"ingress":[{}]}}"""
            );
            await AssertPatchRevertedAsync(
                ResourceType.Ingresses,
                "market-outside-0",
                "spec.rules",
                """{"spec":{"rules":[{"host":"elsewhere.example.com"}]}}"""
            );
            foreach (var type in ClusterRenderer.Types)
                await AssertRecreatedAsync(type);
            await AssertRecreatedAsync(ResourceType.Services);
        });

    /// <summary>
    /// Only the worker reads Secrets, so it reports their drift itself and restores them without a change request.
    /// </summary>
    [SkippableFact]
    public Task Secrets_that_are_manually_changed_or_deleted_are_reported_without_values_and_restored() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Files(("bazaar/cluster.yaml", Manifests.Cluster("bazaar", security: IngressListener("bazaar")))),
                "Create bazaar"
            );
            await WaitForReadyAsync("KafkaCluster", "bazaar");
            var (trustSecret, key, nodeSecret) = (
                KeyOf(ResourceType.Secrets, "bazaar-cluster-ca"),
                KeyOf(ResourceType.Secrets, "bazaar-cluster-ca-key"),
                KeyOf(ResourceType.Secrets, "bazaar-brokers-certs")
            );
            var (before, eventsBefore) = (ManagedContent(await GetLiveAsync(trustSecret)), Platform.Events.All.Count);

            await Platform.Kubectl.GetAsync(
                default,
                "-n",
                "streaming",
                "patch",
                "secret",
                trustSecret.Name,
                "--type=merge",
                "-p",
                """{"data":{"ca.crt":"aGVsbG8="}}"""
            );

            var changed = await WaitForEventAsync<PlatformEvent.DriftDetected>(
                eventsBefore,
                drift => drift.Deltas.Any(delta => delta.Path == $"{trustSecret}: data[ca.crt]"),
                $"drift.detected for {trustSecret}"
            );
            Print(changed);
            Assert.Contains(changed.Managers, manager => manager.StartsWith("kubectl", StringComparison.Ordinal));
            Assert.All(changed.Deltas, delta => Assert.Equal("<redacted>", delta.Before?.GetString()));
            await Eventually.TrueAsync(
                async () => ManagedContent(await GetLiveAsync(trustSecret)) == before,
                $"{trustSecret} to be restored",
                TimeSpan.FromSeconds(60)
            );

            var certificate = (await GetLiveAsync(nodeSecret)).At("data", "bazaar-brokers-0.pem")!.Value.GetString();
            const string Approval = "gitopskafka.io/approve=delete until 2099-01-01";
            await Platform.Kubectl.GetAsync(default, "-n", "streaming", "annotate", "secret", key.Name, Approval);
            await Platform.Api.DeleteAsync(key, null, default);

            Print(
                await WaitForEventAsync<PlatformEvent.DriftDetected>(
                    eventsBefore,
                    drift => drift.Deltas.Any(delta => delta.Path == $"{key}"),
                    $"drift.detected for {key}"
                )
            );
            // The nodes first trust the new CA. They keep the certificates that clients already trust.
            await Eventually.TrueAsync(
                async () => CountCaCertificates(await GetLiveAsync(nodeSecret), "cluster-ca.crt") == 2,
                "the nodes to trust both CAs",
                TimeSpan.FromSeconds(60)
            );
            Assert.Equal(
                certificate,
                (await GetLiveAsync(nodeSecret)).At("data", "bazaar-brokers-0.pem")!.Value.GetString()
            );
        });

    [SkippableFact]
    public Task Topic_changed_or_deleted_in_Kafka_is_reported_and_restored() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Files(("inventory/cluster.yaml", Manifests.Cluster("inventory")), ("inventory/topic.yaml", Topic)),
                "Create inventory"
            );
            await WaitForReadyAsync("KafkaTopic", "inventory.v1");

            await Platform.Admin.AlterTopicConfigAsync(
                "inventory.v1",
                new Dictionary<string, string?> { ["retention.ms"] = "1000", ["max.message.bytes"] = "2000000" },
                default
            );

            var drift = await Platform.Events.WaitForAsync<PlatformEvent.DriftDetected>(
                drift =>
                    drift.Resource.Name == "inventory.v1"
                    && drift.Deltas.Any(delta => delta.Path == "kafka.config[retention.ms]"),
                "drift in Kafka"
            );
            Print(drift);
            Assert.Contains(drift.Deltas, delta =>
                delta.Path == "kafka.config[max.message.bytes]"
                && delta.Before?.GetString() == "2000000"
                && delta.After is null or { ValueKind: JsonValueKind.Null }
            );
            await Eventually.TrueAsync(
                async () =>
                    (await DescribeTopicAsync()).Config is var config
                    && config["retention.ms"] == "7200000"
                    && !config.ContainsKey("max.message.bytes"),
                "the topic configuration to be restored"
            );

            await Platform.Admin.DeleteTopicAsync("inventory.v1", default);

            var deleted = await Platform.Events.WaitForAsync<PlatformEvent.DriftDetected>(
                drift =>
                    drift.Resource.Name == "inventory.v1" && drift.Deltas.Any(delta => delta.Path == "kafka.topic"),
                "the deletion in Kafka"
            );
            Print(deleted);
            await Eventually.TrueAsync(
                async () =>
                    (await Platform.Admin.DescribeTopicsAsync(["inventory.v1"], default))
                        .GetValueOrDefault("inventory.v1")
                        ?.Partitions.Length == 6,
                "the topic to be recreated",
                TimeSpan.FromSeconds(60)
            );
        });

    private static string Topic { get; } =
        Manifests
            .Topic("inventory.v1", config: "retention.ms: 7200000")
            .Replace("name: orders", "name: inventory", StringComparison.Ordinal);

    private static string IngressListener(string cluster) =>
        OpenCluster.LinesWithoutListeners
        + $$"""
              listeners:
                - name: outside
                  port: 9095
                  type: ingress
                  tls: true
                  authentication: {type: none}
                  external: {bootstrapHost: {{cluster}}.example.com, brokerHost: "{{cluster}}-{id}.example.com"}

            """;

    private Task AssertPatchRevertedAsync(ResourceType type, string name, string path, string patch) =>
        AssertRevertedAsync(KeyOf(type, name), path, "kubectl", "patch", $"{type}", name, "--type=merge", "-p", patch);

    /// <summary>Deletes one object of the type and waits until it is recreated.</summary>
    private async Task AssertRecreatedAsync(ResourceType type)
    {
        await AssertRecreatedAsync(
            (await Platform.Api.ListAsync(type, "streaming", "gitopskafka.io/cluster=market", default)).Items[0].Key
        );
        await WaitForReadyAsync("KafkaCluster", "market");
    }

    private async Task AssertRecreatedAsync(ObjectKey key)
    {
        var original = await GetLiveAsync(key);
        var eventsBefore = Platform.Events.All.Count;

        await Platform.Api.DeleteAsync(key, original.Uid, default);

        await Eventually.TrueAsync(
            async () => await Platform.Api.GetAsync(key, default) is { } live && live.Uid != original.Uid,
            $"{key} to be recreated",
            TimeSpan.FromSeconds(60)
        );
        await WaitForDriftCorrectionAsync(eventsBefore, $"{key}");
    }

    /// <summary>Waits until the drift has been reported and reverted.</summary>
    private async Task<PlatformEvent.DriftDetected> WaitForDriftCorrectionAsync(int eventsBefore, string path)
    {
        var drift = await WaitForEventAsync<PlatformEvent.DriftDetected>(
            eventsBefore,
            drift => drift.Deltas.Any(delta => delta.Path.Contains(path, StringComparison.Ordinal)),
            $"drift.detected for {path}"
        );
        Print(drift);
        await WaitForEventAsync<PlatformEvent.ChangeApplied>(
            eventsBefore,
            applied => applied.ChangeId == drift.ChangeId,
            $"change.applied for {path}"
        );
        return drift;
    }

    private Task<T> WaitForEventAsync<T>(int eventsBefore, Func<T, bool> predicate, string description)
        where T : PlatformEvent =>
        Eventually.GetAsync(
            () =>
                Task.FromResult(
                    Platform
                        .Events.All.Skip(eventsBefore)
                        .Select(arrival => arrival.Envelope.Data)
                        .OfType<T>()
                        .FirstOrDefault(predicate)
                ),
            description,
            TimeSpan.FromSeconds(60)
        );

    private async Task AssertRevertedAsync(ObjectKey key, string path, string manager, params string[] kubectl)
    {
        var before = await GetLiveAsync(key);
        var eventsBefore = Platform.Events.All.Count;
        var run = await ToolRun.RunAsync(
            TestDependencies.Current.Kubectl!,
            [$"--kubeconfig={Platform.Kubeconfig}", "-n", "streaming", .. kubectl],
            default,
            new Dictionary<string, string?>
            {
                ["KUBE_EDITOR"] = "sed -i s/min.insync.replicas:.*2.*/min.insync.replicas:\\ \"1\"/",
            }
        );
        run.EnsureSuccess();

        var drift = await WaitForDriftCorrectionAsync(eventsBefore, path);
        Assert.True(
            manager.Length == 0 || drift.Managers.Any(name => name.StartsWith(manager, StringComparison.Ordinal)),
            $"{path}: managers are {string.Join(", ", drift.Managers)}"
        );
        await Eventually.TrueAsync(
            async () => ManagedContent(await GetLiveAsync(key)) == ManagedContent(before),
            $"{key} to be restored",
            TimeSpan.FromSeconds(60)
        );
        await WaitForReadyAsync(
            "KafkaCluster",
            drift.Resource.Kind == KafkaTopic.KindName ? "inventory" : drift.Resource.Name
        );
    }

    /// <summary>No commit would revert a field that the manifest omits, whether or not it has a default.</summary>
    private async Task AssertDeniedAsync(string resource, string patch)
    {
        var run = await Platform.Kubectl.RunAsync(
            default,
            "-n",
            "streaming",
            "patch",
            resource,
            "--type=merge",
            "-p",
            patch
        );
        Assert.Contains("GEN-191", run.Error, StringComparison.Ordinal);
    }

    private static int CountCaCertificates(KubeObject secret, string file) =>
        Certificate.ReadAll(Encoding.UTF8.GetString(secret.At("data", file)!.Value.GetBytesFromBase64())).Length;

    private static string ManagedContent(KubeObject live) =>
        (live.At("spec") ?? live.At("data") ?? live.At("automountServiceAccountToken"))!.Value.GetRawText();

    private async Task<string> GetConfigMapNameAsync() =>
        (
            await Platform.Kubectl.GetAsync(
                default,
                "-n",
                "streaming",
                "get",
                "configmap",
                "-o",
                "name",
                "-l",
                "gitopskafka.io/cluster=inventory,gitopskafka.io/role=broker"
            )
        ).Split('/')[1];

    private async Task<TopicView> DescribeTopicAsync() =>
        (await Platform.Admin.DescribeTopicsAsync(["inventory.v1"], default))["inventory.v1"];

    private void Print(PlatformEvent.DriftDetected drift) =>
        Output.WriteLine(
            $"{drift.Resource.Kind, -13} by {string.Join(", ", drift.Managers), -28} "
                + $"{string.Join("; ", drift.Deltas.Select(delta => delta.ToString() is { Length: > 90 } text ? text[..90] + "…" : delta.ToString()))}"
        );
}
