using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using Microsoft.Extensions.Options;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Adopts a broker that GitOpsKafka does not run, as the guide describes.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class ExternalClusterTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.ScramSha512;
    private const string Invoices = "KafkaTopic/invoices";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Existing_cluster_is_observed_then_managed_and_keeps_what_is_pruned_or_undeclared() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            using var admin = new KafkaAdmin(kafka.Broker.BootstrapServers, TimeSpan.FromSeconds(15));
            var config = new Dictionary<string, string> { ["retention.ms"] = "3600000", ["segment.ms"] = "600000" };
            await admin.CreateTopicAsync("invoices", 1, 1, config, default);
            await admin.CreateTopicAsync(
                UndeclaredChanges.ImportedTopic,
                1,
                1,
                new Dictionary<string, string>(),
                default
            );
            await using var team = await CreateAsync(Platform, "billing");
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Admin));
            var connection = kafka.Spec(Listener, Legacy);
            var resources =
                team.Topic("invoices", "config: {retention.ms: 7200000}")
                + team.Topic(UndeclaredChanges.ImportedTopic)
                + team.User("export", $"principal: 'User:CN=export', {Acl("invoices", "Read")}");

            await team.PushAsync(team.Cluster(connection, "mode: Observe") + resources);
            Assert.Contains("retention.ms", await team.WaitForAsync(Invoices, "Blocked", "DriftReportOnly"));
            await team.WaitForAsync("KafkaUser/export", "Blocked", "DriftReportOnly");
            await team.WaitForAsync("KafkaUser/export", "Ready", "Observed");
            await AssertReconcilerCanReadButNotWriteAsync(team);
            Assert.Equal(config, (await admin.DescribeTopicsAsync(["invoices"], default))["invoices"].Config);

            await team.PushAsync(team.Cluster(connection) + resources);
            await team.WaitForReadyAsync(LegacyCluster, Invoices, "KafkaUser/export");
            var undeclared = new UndeclaredChanges(Platform, team, new KafkaTools(kafka.Broker));
            await undeclared.MakeAsync();

            await team.PushAsync(team.Cluster(connection));
            await team.WaitForDeletionAsync(Invoices);
            await team.WaitForAsync("KafkaUser/export", "Blocked", "AccessRemains");
            await team.KubectlAsync("delete", "kafkauser", "export");
            config["retention.ms"] = "7200000";
            Assert.Equal(config, (await admin.DescribeTopicsAsync(["invoices"], default))["invoices"].Config);
            Assert.Single((await admin.DescribeUsersAsync("CN=export", default))["CN=export"].Acls);
            await Platform.Events.WaitForAsync<PlatformEvent.ChangeApplied>(
                applied => applied.Effects.Contains("keep topic invoices and its records in Kafka"),
                "the pruning in the audit log"
            );
            await undeclared.AssertReportedOnceAndKeptAsync(() =>
                admin.DeleteTopicAsync(UndeclaredChanges.NewTopic, default)
            );
        });

    /// <summary>Uses the product's client with the RBAC rules that the reconciler ships with.</summary>
    private async Task AssertReconcilerCanReadButNotWriteAsync(ExternalTeam team)
    {
        var manifests = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "manifests/install/reconciler.yaml"));
        var rbac = manifests
            .Replace("namespace: gitopskafka", $"namespace: {team.Namespace}", StringComparison.Ordinal)
            .Split("\n---\n")
            .Where(text =>
                text.Contains("\nkind: ServiceAccount", StringComparison.Ordinal)
                || text.Contains("\nkind: ClusterRole", StringComparison.Ordinal)
            );
        (
            await Platform.Kubectl.RunAsync(
                string.Join("\n---\n", rbac),
                default,
                "-n",
                team.Namespace,
                "apply",
                "--server-side",
                "-f",
                "-"
            )
        ).EnsureSuccess();
        var kubeconfig = await Platform.Plane.WriteKubeconfigAsync(team.Namespace, "gitopskafka-reconciler", default);
        using var api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = kubeconfig }),
            TimeProvider.System,
            new Random()
        );
        using var admins = new KafkaAdmins(api, Options.Create(new KafkaAdminOptions()), TimeProvider.System);
        var admin = admins.For(ResourceKey.Of("ExternalKafkaCluster", team.Namespace, Legacy));

        Assert.Contains("invoices", (await admin.ListTopicsAsync(default)).Topics.Keys);
        var failure = await Assert.ThrowsAsync<ServerApiException>(() => admin.DeleteTopicAsync("invoices", default));
        Assert.Equal("ObserveOnly", failure.Reason);
    }
}
