using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Tests what keeps an external cluster safe for others, and for GitOpsKafka itself.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalSharingTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.ScramSha512;
    private const string Shared = $"name: {Legacy}, namespace: owners";
    private const string Scram = "authentication: {type: scram-sha-512}";

    [SkippableFact]
    public Task Tenant_uses_the_cluster_without_its_credentials() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            var tools = new KafkaTools(kafka.Broker);
            await using var owners = await CreateAsync(Platform, "owners");
            await using var shop = await CreateAsync(Platform, "shoppers");
            await owners.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Admin));
            var connection = kafka.Spec(Listener, Legacy);
            var grant = "tenants: [{namespaces: [shoppers], topicPrefixes: [shop.], userPrefixes: [shop-, adm]}]";
            await owners.ApplyAsync(owners.Cluster(connection, grant));
            await owners.WaitForReadyAsync(LegacyCluster);
            var carts = shop.Topic("shop.carts", "partitions: 1, deletionPolicy: Delete", Shared);

            await shop.ApplyAsync(carts + shop.User("shop-web", $"{Scram}, {Acl("shop.carts", "Describe")}", Shared));
            await shop.WaitForReadyAsync("KafkaTopic/shop.carts", "KafkaUser/shop-web");
            await AssertSecretWorksAsync(kafka, (await shop.FindAsync("Secret/shop-web"))!);

            await AssertDeniedAsync(shop.Topic("payments", cluster: Shared), "TN-02");
            await AssertDeniedAsync(shop.User(SecuredKafka.Admin, Scram, Shared), "TN-02");
            await AssertDeniedAsync(shop.User("shop-spy", Acl("payments", "Read"), Shared), "TN-03");

            // Both references name the Secret of the owners, and are resolved in the namespace of the tenant.
            var borrowed = $"password: {{secretKeyRef: {{name: {Legacy}, key: password}}}}";
            await shop.ApplyAsync(
                shop.Cluster(connection)
                    + shop.User("shop-copy", $"authentication: {{type: scram-sha-512, {borrowed}}}", Shared)
            );
            await shop.WaitForAsync(LegacyCluster, "Ready", "SecretNotFound");
            await shop.WaitForAsync("KafkaUser/shop-copy", "Ready", "PasswordNotFound");

            await shop.KubectlAsync("delete", "kafkatopic/shop.carts", "--timeout=90s");
            Assert.Contains("shop.carts", await tools.TopicsAsync("--list"));

            await owners.ApplyAsync(owners.Cluster(connection, $"{grant}, allowDeletion: true"));
            await shop.ApplyAsync(carts);
            await shop.WaitForReadyAsync("KafkaTopic/shop.carts");
            await shop.KubectlAsync("delete", "kafkatopics,kafkausers", "--all", "--timeout=90s");
            Assert.DoesNotContain("shop.carts", await tools.TopicsAsync("--list"));
            Assert.DoesNotContain("shop-web", await tools.AclsAsync("--list"));
        });

    [SkippableFact]
    public Task Own_permissions_and_existing_users_are_protected() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            var tools = new KafkaTools(kafka.Broker);
            var own = kafka.PrincipalOf(Listener, SecuredKafka.Limited);
            await tools.AllowAsync(own, ["All"], "--cluster");
            await tools.AllowAsync("User:app-old", ["Read", "Write"], "--topic", "orders");
            await kafka.SetScramPasswordAsync("app-login", "in-use-by-clients");
            var before = await tools.ReadMetadataRecordsAsync();
            await using var team = await CreateAsync(Platform, "careful");
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Limited));
            var connection = kafka.Spec(Listener, Legacy);
            var ownership = $"ownership: {{userPrefixes: [app-, {SecuredKafka.Limited}]}}";
            var kept = team.User(
                "self",
                $"principal: '{own}', acls: [{{resource: {{type: cluster}}, operations: [All]}}]"
            );

            await team.PushAsync(
                team.Cluster(connection, ownership)
                    + kept
                    + team.User("app-old", Acl("orders", "Read"))
                    + team.User("app-login", Scram)
                    + team.User("foreign", Acl("orders", "Read"))
            );
            await team.WaitForReadyAsync("KafkaUser/self");
            await team.WaitForAsync("KafkaUser/app-old", "Blocked", "ApprovalRequired");
            await team.WaitForAsync("KafkaUser/app-login", "Blocked", "ApprovalRequired");
            await team.WaitForAsync("KafkaUser/foreign", "Blocked", "NotOwned");

            await team.PushAsync(team.Cluster(connection, ownership) + kept);
            await team.WaitForDeletionAsync("KafkaUser/app-old");
            var deleting = team.Cluster(connection, $"{ownership}, allowDeletion: true");
            await team.PushAsync(deleting + team.User("self", $"principal: '{own}'"));
            await team.WaitForAsync("KafkaUser/self", "Blocked", "SelfLockout");
            await team.PushAsync(deleting + team.User("app-new", Acl("orders", "Read")));
            await team.WaitForDeletionAsync("KafkaUser/self");
            await team.WaitForReadyAsync("KafkaUser/app-new");

            // The same commit removes the cluster, which must stay until the user has lost its access.
            await team.PruneAsync();
            await team.WaitForDeletionAsync(LegacyCluster);
            Assert.Collection(
                (await tools.ReadMetadataRecordsAsync()).Skip(before.Count),
                record => Assert.Contains("User:app-new", record),
                record => Assert.Contains("REMOVE_ACCESS_CONTROL_ENTRY_RECORD", record)
            );
            Assert.DoesNotContain("app-new", await tools.AclsAsync("--list"));
        });

    [SkippableFact]
    public Task Change_of_an_adopted_user_keeps_its_iteration_count() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            var tools = new KafkaTools(kafka.Broker);
            await using var team = await CreateAsync(Platform, "hardened");
            var secret = kafka.SecretData(Listener, SecuredKafka.Admin);
            await team.SetSecretAsync(secret);
            string[] entity = ["--entity-type", "users", "--entity-name", "app"];
            var scram = $"SCRAM-SHA-512=[iterations=8192,password={secret["password"]}]";
            await tools.ConfigsAsync(["--alter", "--add-config", scram, .. entity]);
            var cluster = team.Cluster(kafka.Spec(Listener, Legacy));
            var login =
                $"authentication: {{type: scram-sha-512, password: {{secretKeyRef: {{name: {Legacy}, key: password}}}}}}";
            await team.PushAsync(cluster + team.User("app", login));
            await team.WaitForReadyAsync("KafkaUser/app");

            await team.PushAsync(cluster + team.User("app", $"{login}, {Acl("orders", "Read")}"));

            await Eventually.TrueAsync(async () => (await tools.AclsAsync("--list")).Contains("User:app"), "the ACL");
            Assert.Contains("iterations=8192", await tools.ConfigsAsync(["--describe", .. entity]));
        });

    [SkippableFact]
    public Task First_acl_on_a_topic_waits_for_an_own_acl_if_the_broker_allows_everyone() =>
        RunOnPlatformAsync(async () =>
        {
            var settings = new Dictionary<string, string> { ["allow.everyone.if.no.acl.found"] = "true" };
            await using var kafka = await SecuredKafka.StartAsync(settings: settings);
            await using var team = await CreateAsync(Platform, "open");
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Limited));
            var manifests =
                team.Cluster(kafka.Spec(Listener, Legacy))
                + team.Topic("orders")
                + team.User("reader", Acl("orders", "Read"));

            await team.PushAsync(manifests);
            await team.WaitForAsync("KafkaUser/reader", "Blocked", "SelfLockout");

            var own = kafka.PrincipalOf(Listener, SecuredKafka.Limited);
            await team.PushAsync(manifests + team.User("self", $"principal: '{own}', {Acl("orders", "All")}"));
            await team.WaitForReadyAsync("KafkaUser/self", "KafkaUser/reader", "KafkaTopic/orders");
        });

    /// <summary>Lists the topics with Kafka's own client and the properties in the Secret of a user.</summary>
    private static async Task AssertSecretWorksAsync(SecuredKafka kafka, KubeObject secret)
    {
        var values = secret
            .At("data")!
            .Value.EnumerateObject()
            .ToDictionary(
                entry => entry.Name,
                entry => System.Text.Encoding.UTF8.GetString(entry.Value.GetBytesFromBase64()),
                StringComparer.Ordinal
            );
        Assert.DoesNotContain(SecuredKafka.PasswordOf(SecuredKafka.Admin), string.Concat(values.Values));

        using var folder = new TempFolder("tenant");
        var properties = folder.File("client.properties");
        await File.WriteAllTextAsync(properties, values["client.properties"]);
        string[] list = ["--bootstrap-server", kafka.Address(Listener), "--command-config", properties, "--list"];
        var topics = await kafka.Broker.Distribution.RunToolAsync("kafka-topics.sh", null, default, list);
        Assert.Equal("shop.carts", topics.EnsureSuccess().Output.Trim());
    }

    private async Task AssertDeniedAsync(string manifest, string rule)
    {
        var run = await Platform.Kubectl.RunAsync(manifest, default, "create", "--dry-run=server", "-f", "-");
        Assert.Contains($"[{rule}]", run.Error);
    }
}
