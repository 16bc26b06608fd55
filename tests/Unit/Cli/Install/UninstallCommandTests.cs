using GitOpsKafka.Cli.Install;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

public sealed class UninstallCommandTests : InstallTestBase
{
    private const string Everything = "uninstall --yes --delete-resources --delete-namespace --delete-crds";

    [Fact]
    public async Task Clusters_and_CRDs_are_kept_without_finalizers()
    {
        var cluster = await InstallWithClusterAsync();
        Harness.Input = "yes\n";

        var result = await SucceedAsync("uninstall");

        Assert.Contains(
            "are kept: 1 GitSource, 2 KafkaClusters, 2 KafkaTopics, 2 KafkaUsers.",
            result.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(
            [
                "CustomResourceDefinition",
                "GitSource",
                "KafkaCluster",
                "KafkaTopic",
                "KafkaUser",
                "Namespace",
                "Secret",
                "StorageClass",
            ],
            Cluster.Objects.Keys.Select(key => key.Type.Kind).Distinct().Order()
        );
        Assert.DoesNotContain(Cluster.Objects.Values, live => live.HasFinalizer(MetadataKeys.TeardownFinalizer));
        AssertOrder("delete ValidatingWebhookConfiguration/gitopskafka", $"delete {Worker}", $"release {cluster}");
        Assert.Contains("nothing to delete", (await SucceedAsync("uninstall")).Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("uninstall", "", 1)]
    [InlineData("uninstall", "no\n", 1)]
    [InlineData($"{Everything} --dry-run", "yes\n", 0)]
    public async Task Nothing_is_deleted_without_confirmation(string commandLine, string input, int code)
    {
        await InstallWithClusterAsync();
        Harness.Input = input;

        var result = await RunAsync(commandLine);

        Assert.Equal(code, result.Code);
        Assert.Contains($"\n  {Worker}\n", result.Output, StringComparison.Ordinal);
        Assert.Empty(Cluster.Writes);
    }

    [Fact]
    public async Task Resources_are_deleted_after_the_reconciler_and_before_the_worker()
    {
        var cluster = await InstallWithClusterAsync();

        await SucceedAsync(Everything);

        Assert.Equal(ResourceType.StorageClasses, Assert.Single(Cluster.Objects.Keys).Type);
        AssertOrder(
            $"delete {Component.Reconciler.KeyIn("gitopskafka")}",
            "delete KafkaTopic/streaming/orders.v1",
            $"delete {cluster}",
            "delete ValidatingWebhookConfiguration/gitopskafka",
            $"delete {Worker}",
            "delete Namespace/gitopskafka",
            "delete CustomResourceDefinition/kafkaclusters.gitopskafka.io"
        );
    }

    [Fact]
    public async Task Flag_that_would_delete_a_resource_as_a_side_effect_is_rejected()
    {
        await InstallWithClusterAsync();

        await AssertRejectedAsync(
            "uninstall -y --delete-crds --delete-namespace",
            "would delete KafkaCluster/streaming/orders"
        );
        await AssertRejectedAsync(
            "uninstall -y --delete-crds --delete-resources",
            "would delete KafkaCluster/gitopskafka/"
        );
        Cluster.PutResource("KafkaCluster", "gitopskafka", "logs");
        await AssertRejectedAsync("uninstall -y --delete-namespace", "would delete KafkaCluster/gitopskafka/logs");
        Cluster.PutResource("ExternalKafkaCluster", "streaming", "legacy", """{"allowDeletion":true}""");
        await AssertRejectedAsync(Everything, "ExternalKafkaCluster/streaming/legacy has spec.allowDeletion");
        Cluster.PutResource("KafkaTopic", "streaming", "ledger", """{"deletionProtection":true}""");
        await AssertRejectedAsync(Everything, "KafkaTopic/streaming/ledger has spec.deletionProtection");
    }

    [Fact]
    public async Task Clusters_and_unrelated_namespaces_are_not_deleted_after_an_uninstall()
    {
        await InstallWithClusterAsync();
        await SucceedAsync("uninstall --yes");
        Cluster.Put(new ObjectKey(ResourceType.Namespaces, "", "shop"), "{}");

        await AssertRejectedAsync(Everything, "needs a running worker");
        await AssertRejectedAsync("uninstall --yes --delete-namespace -n shop", "was not installed in shop");
    }

    [Theory]
    [InlineData("uninstall --yes", true)]
    [InlineData("remove-finalizers -A --keep-protected", true)]
    [InlineData("remove-finalizers -A", false)]
    public async Task Protected_cluster_that_is_terminating_keeps_its_finalizer(string commandLine, bool isKept)
    {
        var unprotected = await InstallWithClusterAsync();
        var ledger = Cluster.PutResource("KafkaCluster", "streaming", "ledger", """{"deletionProtection":true}""").Key;
        Cluster.MarkTerminating(ledger);
        Cluster.MarkTerminating(unprotected);

        var result = await SucceedAsync(commandLine);

        // The fake also gives the finalizer to topics, which never have it.
        var held = Cluster.Objects.Values.Where(live =>
            live.Key.Type.Kind != "KafkaTopic" && live.HasFinalizer(MetadataKeys.TeardownFinalizer)
        );
        ObjectKey[] expected = isKept ? [ledger] : [];
        Assert.Equal(expected, held.Select(live => live.Key));
        Assert.Equal(isKept, result.Error.Contains($"warning: {ledger} keeps its finalizer", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Terminating_event_cluster_does_not_block_the_deletion_of_its_namespace()
    {
        await InstallWithClusterAsync();
        var eventCluster = KeyOf(ResourceKinds.Get("KafkaCluster").Type, "gitopskafka-events");
        Cluster.MarkTerminating(eventCluster);

        await SucceedAsync("uninstall --yes --delete-namespace");

        AssertOrder($"release {eventCluster}", "delete Namespace/gitopskafka");
    }

    [Fact]
    public async Task Source_and_its_Secrets_are_kept_until_the_resources_are_deleted()
    {
        Harness.Write("token", "hunter2").Write("ca.pem", "certificate");
        await SucceedAsync("bootstrap --repo https://git.example.org/previous.git --token-file token");
        await SucceedAsync($"bootstrap --repo {Repository} --token-file token --ca-file ca.pem");
        Cluster.Edit(Source, json => json["spec"]!["suspend"] = true);
        var source = Cluster.Objects[Source];

        await SucceedAsync("uninstall --yes");

        Assert.Same(source, Cluster.Objects[Source]);
        string[] used =
        [
            $"{source.At("spec", "credentials", "name")}",
            $"{source.At("spec", "trustedCertificates", "secretKeyRef", "name")}",
        ];
        var secrets = Cluster.Objects.Keys.Where(key => key.Type == ResourceType.Secrets);
        Assert.Equal(used, secrets.Select(key => key.Name).Order(StringComparer.Ordinal));

        await SucceedAsync("uninstall --yes --delete-resources");

        Assert.DoesNotContain(Cluster.Objects.Keys, key => key == Source || key.Type == ResourceType.Secrets);
    }

    [Fact]
    public async Task User_of_an_unreachable_cluster_does_not_block_the_deletion_of_that_cluster()
    {
        var cluster = await InstallWithClusterAsync();
        var user = Cluster.PutResource("KafkaUser", "streaming", "checkout").Key;
        Cluster.HeldUntil[user] = cluster;

        await SucceedAsync("uninstall --yes --delete-resources --timeout 30s");

        AssertOrder($"delete {user}", $"delete {cluster}", $"delete {Worker}");
        Assert.DoesNotContain(user, Cluster.Objects.Keys);
    }

    private async Task<ObjectKey> InstallWithClusterAsync()
    {
        Harness.Environment["GITOPSKAFKA_GIT_TOKEN"] = "hunter2";
        await SucceedAsync($"bootstrap --repo {Repository}");
        Cluster.PutResource("KafkaTopic", "streaming", "orders.v1");
        Cluster.Writes.Clear();
        return Cluster.PutResource("KafkaCluster", "streaming", "orders").Key;
    }

    private void AssertOrder(params string[] writes) => Assert.Equal(writes, Cluster.Writes.Where(writes.Contains));
}
