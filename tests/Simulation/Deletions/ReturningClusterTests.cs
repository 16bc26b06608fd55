using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Deletions;

/// <summary>Tests what remains of a cluster that a commit removes together with its topics and users.</summary>
public sealed class ReturningClusterTests
{
    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly ResourceKey User = ResourceKey.Of("KafkaUser", "streaming", "checkout");
    private static readonly string[] CaSecrets = ["orders-cluster-ca-key", "orders-clients-ca-key"];

    private static ManifestSet Nothing => Baselines.Get("source").Manifests;

    [Theory]
    [SoakData("scram-sha-512", "password")]
    [InlineData("mtls", "user.crt")]
    public void Revert_restores_the_same_topic_CAs_and_credential(string authentication, string field)
    {
        var manifests = Edited(Baselines.Get("secured").Manifests, User, "authentication", "type", authentication);

        Run(manifests, async platform =>
        {
            var before = await ReadIdentityAsync(platform, field);

            // The second deletion starts from the Secrets that the first return has adopted.
            for (var round = 0; round < 2; round++)
            {
                await PushAsync(platform, Nothing);
                Assert.Equal(
                    ["GitSource"],
                    ResourceSet.Of(await platform.SnapshotAsync()).Keys.Select(key => key.Kind)
                );
                await PushAsync(platform, manifests);

                Assert.Equal(before, await ReadIdentityAsync(platform, field));
                Assert.Empty(await platform.FindProblemsAsync());
            }

            Assert.DoesNotContain(platform.Writes, write =>
                write.Detail.StartsWith("remove-acls", StringComparison.Ordinal)
            );
            Assert.True(Assert.Single(OwnerReference.AllOf(await FindSecretAsync(platform, User.Name))).IsResource);
            foreach (var name in CaSecrets)
                Assert.Empty(OwnerReference.AllOf(await FindSecretAsync(platform, name)));
        });
    }

    [Fact]
    public void User_that_does_not_return_with_its_cluster_loses_its_access()
    {
        var manifests = Baselines.Get("secured").Manifests;

        Run(manifests, async platform =>
        {
            var kafka = platform.Environment.Kafka.Cluster(Cluster);
            var password = await ReadAsync(platform, User.Name, "password");
            await PushAsync(platform, Nothing);
            Assert.True(kafka.Accepts(User.Name, password));

            await PushAsync(platform, manifests.Without(User));

            Assert.False(kafka.HasPassword(User.Name));
            Assert.Empty(await ListPrincipalsAsync(platform));
            Assert.Null(await FindSecretAsync(platform, User.Name));

            await PushAsync(platform, manifests);

            Assert.True(kafka.HasPassword(User.Name));
            Assert.False(kafka.Accepts(User.Name, password));
        });
    }

    [Fact]
    public void Certificate_of_a_user_that_did_not_return_gets_no_ACLs_from_a_later_user()
    {
        var manifests = Edited(Baselines.Get("secured").Manifests, User, "authentication", "type", "mtls");

        Run(manifests, async platform =>
        {
            var principal = Assert.Single(await ListPrincipalsAsync(platform));
            await PushAsync(platform, Nothing);
            await PushAsync(platform, manifests.Without(User));
            Assert.Empty(await ListPrincipalsAsync(platform));

            await PushAsync(platform, manifests);

            Assert.DoesNotContain(principal, await ListPrincipalsAsync(platform));
        });
    }

    [Fact]
    public void Retained_CAs_and_passwords_are_deleted_with_the_last_PVC() =>
        Run(Baselines.Get("secured").Manifests, async platform =>
        {
            var kubernetes = platform.Environment.Kubernetes;
            await PushAsync(platform, Nothing);
            Assert.Superset(CaSecrets.Append(User.Name).ToHashSet(), await ListSecretsAsync(platform));

            var claims = await kubernetes.ListAsync(ResourceType.PersistentVolumeClaims, "streaming", null, default);
            foreach (var claim in claims.Items)
                await kubernetes.DeleteAsync(claim.Key, claim.Uid, default);
            await platform.WaitAsync(TimeSpan.FromMinutes(1));

            Assert.Empty(await ListSecretsAsync(platform));
        });

    [Fact]
    public void CAs_and_passwords_are_deleted_with_a_cluster_that_deletes_its_volumes()
    {
        var manifests = Baselines.Get("secured").Manifests;
        var cluster = manifests.Get(Cluster);
        cluster["spec"]!["brokers"]!["storage"]!["reclaimPolicy"] = "Delete";

        Run(manifests.With(cluster), async platform =>
        {
            await PushAsync(platform, Nothing);

            Assert.Empty(await ListSecretsAsync(platform));
        });
    }

    [Theory]
    [SoakData(false)]
    [InlineData(true)]
    public void Removal_satisfies_every_oracle(bool isReverted)
    {
        var history = new WrittenHistory("secured");
        var installed = history.Manifests;
        history.Commit(Nothing);

        var steps = (isReverted ? history.Commit(installed) : history).Run();

        Assert.Empty(steps[^1].Problems);
    }

    private static ManifestSet Edited(ManifestSet manifests, ResourceKey key, string block, string field, string value)
    {
        var manifest = manifests.Get(key);
        manifest["spec"]![block]![field] = value;
        return manifests.With(manifest);
    }

    private static void Run(ManifestSet manifests, Func<SimulatedPlatform, Task> scenario) =>
        SimulatedPlatform.Run(1, async platform =>
        {
            await PushAsync(platform, manifests);
            platform.Environment.Kafka.Cluster(Cluster).RetainsData = true;
            await scenario(platform);
            Assert.DoesNotContain(platform.Environment.Trace.Lines, line =>
                line.Contains("Failed to update", StringComparison.Ordinal)
            );
            return true;
        });

    private static async Task PushAsync(SimulatedPlatform platform, ManifestSet manifests)
    {
        await platform.PushAsync(new HistoryStep("commit", manifests.ToFiles()));
        Assert.True(await platform.SettleAsync());
    }

    private static async Task<string[]> ReadIdentityAsync(SimulatedPlatform platform, string field)
    {
        var topic = platform.Environment.Kafka.Cluster(Cluster).Topics.Find("orders.v1");
        return
        [
            $"{topic!.Id}",
            await ReadAsync(platform, User.Name, field),
            await ReadAsync(platform, CaSecrets[0], "ca.key"),
            await ReadAsync(platform, CaSecrets[1], "ca.key"),
        ];
    }

    private static async Task<string> ReadAsync(SimulatedPlatform platform, string secret, string field) =>
        Encoding.UTF8.GetString(
            (await FindSecretAsync(platform, secret))!.At("data", field)!.Value.GetBytesFromBase64()
        );

    private static async Task<List<string>> ListPrincipalsAsync(SimulatedPlatform platform) =>
        [
            .. (await platform.SnapshotAsync()).Objects.Keys.Where(name =>
                name.Contains("/principal/", StringComparison.Ordinal)
                && name.Contains(User.Name, StringComparison.Ordinal)
            ),
        ];

    private static Task<KubeObject?> FindSecretAsync(SimulatedPlatform platform, string name) =>
        platform.Environment.Kubernetes.GetAsync(new ObjectKey(ResourceType.Secrets, "streaming", name), default);

    private static async Task<HashSet<string>> ListSecretsAsync(SimulatedPlatform platform) =>
        [
            .. (
                await platform.Environment.Kubernetes.ListAsync(ResourceType.Secrets, "streaming", null, default)
            ).Items.Select(secret => secret.Key.Name),
        ];
}
