namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the commit statuses of a GitSource on a real Gitea.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class CommitStatusTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    /// <summary>The name of the repository, the GitSource, its Secret and the KafkaCluster.</summary>
    private const string Name = "ratings";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Gitea_shows_pending_then_success_and_the_rule_of_a_rejected_commit() =>
        RunOnPlatformAsync(async () =>
        {
            Skip.If(TestDependencies.Current.GiteaSkipReason is not null, TestDependencies.Current.GiteaSkipReason);
            await using var gitea = await GiteaServer.StartAsync(TestDependencies.Current, default, usesTls: true);
            var workingCopy = await gitea.CreateRepositoryAsync(Name, default);
            var token = await gitea.CreateTokenAsync("status", default);
            (await Platform.Kubectl.ApplyAsync(SourceManifests(gitea, token), default)).EnsureSuccess();
            try
            {
                await WaitForStateAsync(gitea, await workingCopy.GitAsync(default, "rev-parse", "HEAD"), "success");

                var files = Files(("cluster.yaml", Manifests.Cluster(Name)), ("topic.yaml", TopicManifest(3)));
                var applied = await workingCopy.CommitAndPushAsync(files, "Add ratings", default);
                var statuses = await WaitForStateAsync(gitea, applied, "success");
                Assert.Equal(["pending", "success"], statuses.Select(status => Text(status, "status")));
                Assert.Equal("gitopskafka/streaming/ratings", Text(statuses[1], "context"));
                Assert.All(statuses, status =>
                    Assert.Equal($"{LivePlatform.ConsoleUrl}/commits/{applied}", Text(status, "target_url"))
                );
                Assert.True(IsReady(await GetLiveAsync(KeyOf("KafkaTopic", "ratings.v1"))));

                var rejected = await workingCopy.CommitAndPushAsync(
                    Files(("topic.yaml", TopicManifest(0))),
                    "Remove all partitions",
                    default
                );
                var failure = Assert.Single(await WaitForStateAsync(gitea, rejected, "failure"));
                Assert.StartsWith(
                    "Rejected [KT-07] topic.yaml:",
                    Text(failure, "description"),
                    StringComparison.Ordinal
                );
                Assert.Equal($"{LivePlatform.ConsoleUrl}/commits/{rejected}", Text(failure, "target_url"));

                const string OwnLink = "    targetUrl: \"https://wiki.example.com/{commit}\"\n";
                (await Platform.Kubectl.ApplyAsync(SourceManifests(gitea, token) + OwnLink, default)).EnsureSuccess();
                await Eventually.TrueAsync(
                    async () =>
                        Text((await gitea.ListStatusesAsync(Name, rejected, default))[^1], "target_url")
                        == $"https://wiki.example.com/{rejected}",
                    "a status with the link of the GitSource"
                );
                Assert.DoesNotContain(token, Platform.Reconciler.Log, StringComparison.Ordinal);
            }
            finally
            {
                await Platform.Api.DeleteAsync(KeyOf("GitSource", Name), null, default);
            }
        });

    private static string Text(JsonElement status, string field) => status.GetProperty(field).GetString()!;

    private static Task<List<JsonElement>> WaitForStateAsync(GiteaServer gitea, string commit, string state) =>
        Eventually.GetAsync(
            async () =>
            {
                var statuses = await gitea.ListStatusesAsync(Name, commit, default);
                if (statuses.Count == 0 || Text(statuses[^1], "status") == "pending")
                    return null;
                Assert.True(Text(statuses[^1], "status") == state, statuses[^1].GetRawText());
                return statuses;
            },
            $"the status {state} on commit {commit}",
            TimeSpan.FromSeconds(90)
        );

    private static string TopicManifest(int partitions) =>
        Manifests
            .Topic("ratings.v1", partitions)
            .Replace("clusterRef: {name: orders}", $"clusterRef: {{name: {Name}}}", StringComparison.Ordinal);

    private static string SourceManifests(GiteaServer gitea, string token) =>
        $$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: {{Name}}, namespace: streaming}
            stringData:
              token: "{{token}}"
              gitea.crt: "{{gitea.CaCertificatePem.ReplaceLineEndings("\\n")}}"
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata: {name: {{Name}}, namespace: streaming}
            spec:
              url: {{gitea.CloneUrl(Name)}}
              interval: 1s
              trustedCertificates: {secretKeyRef: {name: {{Name}}, key: gitea.crt} }
              commitStatus:
                provider: gitea
                secretRef: {name: {{Name}} }

            """;
}
