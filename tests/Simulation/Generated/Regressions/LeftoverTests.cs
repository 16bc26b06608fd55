using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>A change leaves no generated Secret and no link behind that its manifests no longer have.</summary>
public sealed class LeftoverTests
{
    private const string Secrets = "kubernetes/Secret/streaming/";

    [Fact]
    public void Renamed_Secret_of_a_user_is_deleted_and_its_password_is_kept()
    {
        var step = new WrittenHistory("secured")
            .Edit("KafkaUser", user => user["spec"]!["secret"] = new JsonObject { ["name"] = "login" })
            .Run()[1];

        Assert.False(step.After.Get($"{Secrets}checkout").Exists());
        Assert.Equal(
            step.Before.Get($"{Secrets}checkout").TextAt("data", "password"),
            step.After.Get($"{Secrets}login").TextAt("data", "password")
        );
    }

    [Fact]
    public void Secret_that_another_tool_has_named_is_kept() => SimulatedPlatform.Run(seed: 1, async platform =>
        {
            var manifests = Baselines.Get("secured").Manifests;
            var user = ResourceKey.Of("KafkaUser", "streaming", "checkout");
            var kubernetes = platform.Environment.Kubernetes;
            await CommitAsync(manifests);
            var password = (await platform.SnapshotAsync()).Get($"{Secrets}checkout").TextAt("data", "password");
            var patch = kubernetes
                .Store.Find(ResourceKinds.ObjectOf(user))!
                .Object.ToApplyPatch("spec", JsonNode.Parse("""{"secret": {"name": "login"}}""")!.AsObject());

            await kubernetes.ApplyAsync(patch, new ApplyOptions("terraform"), default);
            await CommitAsync(WrittenWorkloads.Touch(manifests, user));
            await CommitAsync(
                WrittenWorkloads.Patch(manifests, user, """{"spec": {"quotas": {"requestPercentage": 5}}}""")
            );

            Assert.Equal(password, (await platform.SnapshotAsync()).Get($"{Secrets}login").TextAt("data", "password"));
            return true;

            async Task CommitAsync(ManifestSet next)
            {
                await platform.PushAsync(new HistoryStep("Edit", next.ToFiles()));
                await platform.WaitAsync(TimeSpan.FromMinutes(4));
            }
        });

    [Fact]
    public void Cluster_without_TLS_keeps_only_its_CAs()
    {
        var steps = new WrittenHistory("single-node")
            .Edit("KafkaCluster", cluster =>
                cluster["spec"]!["listeners"] = YamlFiles.Parse(
                    "[{name: tls, port: 9093, tls: true, authentication: {type: none}}]"
                )
            )
            .Edit("KafkaCluster", cluster =>
                cluster["spec"]!["listeners"] = YamlFiles.Parse($"[{OpenCluster.Listener}]")
            )
            .Run();

        Assert.True(steps[1].After.Get($"{Secrets}orders-brokers-certs").Exists());
        Assert.False(steps[2].After.Get($"{Secrets}orders-brokers-certs").Exists());
        Assert.True(steps[2].After.Get($"{Secrets}orders-cluster-ca-key").Exists());
    }

    [Fact]
    public void Pod_that_returns_to_its_StatefulSet_has_no_other_owner()
    {
        const string pod = "kubernetes/Pod/streaming/orders-brokers-2";
        var history = new WrittenHistory("three-brokers");
        var original = history.Manifests;

        var steps = history
            .Edit("KafkaCluster", cluster => cluster["spec"]!["retiredBrokers"] = new JsonArray(1))
            .Commit(original)
            .Run();

        Assert.Equal(["KafkaCluster"], OwnersAfter(1));
        Assert.Equal(["StatefulSet"], OwnersAfter(2));

        List<string?> OwnersAfter(int step) =>
            steps[step].After.Get(pod).Items("metadata", "ownerReferences").ConvertAll(owner => owner.TextAt("kind"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Secret_of_a_removed_mirror_is_deleted_with_its_mount(bool isOneCommit)
    {
        var history = new WrittenHistory("mirror");
        var removed = history.Manifests.Without(ResourceKey.Of("KafkaMirror", "streaming", "copy"));
        var connect = removed.Get(ResourceKey.Of("KafkaConnect", "streaming", "pipes"));
        connect["spec"]!.AsObject().Remove("secrets");
        if (!isOneCommit)
            history.Commit(removed);

        var last = history.Commit(removed.With(connect)).Run()[^1];

        Assert.True(last.Before.Get($"{Secrets}copy-mirror").Exists());
        Assert.False(last.After.Get($"{Secrets}copy-mirror").Exists());
    }
}
