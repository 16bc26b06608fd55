using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests a team that applies topics and users with kubectl, to a cluster in another namespace.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class TenantTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Cluster = "emporium";
    private const string Team = "bakery";

    /// <summary>Bypasses the webhook, and sets the finalizer that no worker would add without a grant.</summary>
    private const string Bypass =
        $"labels: {{{WebhookAddress.BypassLabel}: 'true'}}\n  finalizers: [{MetadataKeys.TeardownFinalizer}]";

    [SkippableFact]
    public Task Tenant_manages_only_what_its_grant_covers() =>
        RunOnPlatformAsync(async () =>
        {
            await ApplyAsync($"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {Team}}}\n");
            await ApplyAsync(ClusterManifest(Team) + Topic("emporium.prices", "streaming"));
            await WaitForReadyAsync("KafkaTopic", "emporium.prices");

            await ApplyAsync(
                Topic("bakery.orders")
                    + Topic("bakery.recipes")
                    + User("bakery-oven", "scram-sha-512")
                    + User("bakery-till", "mtls")
            );
            await AssertCredentialsAsync();
            await WaitForAsync("KafkaTopic", "bakery.orders", IsReady);
            await WaitForAsync("KafkaTopic", "bakery.recipes", IsReady);
            await AssertDeniedAsync(Topic("emporium.rates"), "[TN-02]");
            await AssertDeniedAsync(Topic("bakery.large", partitions: 3), "[TN-03]");
            await AssertDeniedAsync(Topic("bakery.orders", "default"), "[TN-01]");

            await ApplyAsync(Topic("emporium.prices", partitions: 2, metadata: Bypass));
            await WaitForAsync("KafkaTopic", "emporium.prices", live => ReportedBlock.Of(live) is not null);
            await DeleteAsync("kafkatopic/emporium.prices");
            Assert.Single(
                (await Platform.Admin.DescribeTopicsAsync(["emporium.prices"], default))["emporium.prices"].Partitions
            );

            await DeleteAsync("kafkatopic/bakery.orders");
            await Eventually.TrueAsync(async () => !await IsInKafkaAsync("bakery.orders"), "the topic to be deleted");
            await Platform.Events.WaitForAsync<PlatformEvent.ChangeApplied>(
                applied => applied.Effects.Contains("delete topic bakery.orders and its records"),
                "the deletion in the audit log"
            );

            await ApplyAsync(ClusterManifest("butchery"));
            await WaitForAsync("KafkaTopic", "bakery.recipes", live =>
                ReportedBlock.Of(live)?.Reason.Code == "NotGranted"
            );
            await DeleteAsync("kafkatopic/bakery.recipes", "kafkauser/bakery-oven", "kafkauser/bakery-till");
            Assert.True(await IsInKafkaAsync("bakery.recipes"));
            Assert.Empty(await Platform.Admin.DescribeUsersAsync("bakery-oven", default));

            (
                await Platform.Kubectl.RunAsync(
                    default,
                    "-n",
                    "streaming",
                    "delete",
                    "kafkatopic/emporium.prices",
                    "--timeout=90s"
                )
            ).EnsureSuccess();
        });

    private static string ClusterManifest(string tenant) =>
        Manifests.Cluster(Cluster, security: "  internalTls: true\n  authorization: {type: simple}\n")
        + $$"""
              listeners:
                - {name: login, port: 9093, tls: true, authentication: {type: scram-sha-512} }
                - {name: mtls, port: 9094, tls: true, authentication: {type: mtls} }
              tenants:
                - {namespaces: [{{tenant}}], topicPrefixes: [bakery.], userPrefixes: [bakery-], maxPartitions: 4}

            """;

    private static string Topic(string name, string @namespace = Team, int partitions = 1, string metadata = "") =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata:
              name: {{name}}
              namespace: {{@namespace}}
              {{metadata}}
            spec:
              clusterRef: {name: {{Cluster}}, namespace: streaming}
              partitions: {{partitions}}
              replicationFactor: 1
              config: {min.insync.replicas: 1}
              deletionPolicy: Delete

            """;

    private static string User(string name, string authentication) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: {{name}}, namespace: {{Team}} }
            spec:
              clusterRef: {name: {{Cluster}}, namespace: streaming}
              authentication: {type: {{authentication}} }

            """;

    private static string TextOf(KubeObject secret, string key) =>
        Encoding.UTF8.GetString(secret.At("data", key)!.Value.GetBytesFromBase64());

    /// <summary>The Secrets are in the team's namespace, and have the address and the CAs of the cluster.</summary>
    private async Task AssertCredentialsAsync()
    {
        var password = await WaitForSecretAsync("bakery-oven", "login.properties");
        Assert.Contains(".streaming.svc", TextOf(password, "login.properties"));
        var certificate = await WaitForSecretAsync("bakery-till", "mtls.properties");
        var trust = await GetLiveAsync(
            KeyOf(ResourceType.Secrets, CertificateSecrets.TrustSecretName(Cluster, CaKind.Cluster))
        );
        Assert.Equal(TextOf(trust, "ca.crt"), TextOf(certificate, "ca.crt"));
        var clientsCa = await GetLiveAsync(
            KeyOf(ResourceType.Secrets, CertificateSecrets.KeySecretName(Cluster, CaKind.Clients))
        );
        Assert.Equal(
            Certificate.ReadAllOrEmpty(TextOf(clientsCa, "ca.crt"))[0].KeyId,
            Certificate.ReadAllOrEmpty(TextOf(certificate, "user.crt"))[0].IssuerKeyId
        );
        await WaitForAsync("KafkaUser", "bakery-oven", IsReady);
    }

    private Task<KubeObject> WaitForSecretAsync(string name, string key) =>
        Eventually.GetAsync(
            async () =>
                await Platform.Api.GetAsync(new ObjectKey(ResourceType.Secrets, Team, name), default) is { } secret
                && secret.At("data", key) is not null
                    ? secret
                    : null,
            $"{key} in the Secret {name}"
        );

    private Task WaitForAsync(string kind, string name, Func<KubeObject, bool> condition) =>
        Eventually.TrueAsync(
            async () =>
                await Platform.Api.GetAsync(new ObjectKey(ResourceKinds.Get(kind).Type, Team, name), default)
                    is { } live
                && condition(live),
            $"the status of {kind} {name}"
        );

    /// <summary>Retries a dry run, because the webhook's cache may not have the other resources yet.</summary>
    private Task AssertDeniedAsync(string manifest, string rule) =>
        Eventually.TrueAsync(
            async () =>
                await Platform.Kubectl.RunAsync(manifest, default, "create", "--dry-run=server", "-f", "-")
                    is { ExitCode: not 0 } run
                && run.Error.Contains(rule, StringComparison.Ordinal),
            $"the webhook to deny a topic with {rule}"
        );

    private async Task ApplyAsync(string manifests) =>
        (await Platform.Kubectl.ApplyAsync(manifests, default)).EnsureSuccess();

    /// <summary>Deletes resources of the team, and waits for their finalizers.</summary>
    private async Task DeleteAsync(params string[] resources) =>
        (
            await Platform.Kubectl.RunAsync(default, ["-n", Team, "delete", "--timeout=90s", .. resources])
        ).EnsureSuccess();

    private async Task<bool> IsInKafkaAsync(string topic) =>
        (await Platform.Admin.DescribeTopicsAsync([topic], default)).ContainsKey(topic);
}
