using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Follows the statuses on a real Gitea and the notifications through the adoption of a real broker.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalFeedbackTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.ScramSha256;
    private const string Name = "adoption";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    [SkippableFact]
    public Task Each_commit_gets_its_result_and_each_problem_one_message_and_one_recovery() =>
        RunOnPlatformAsync(async () =>
        {
            Skip.If(TestDependencies.Current.GiteaSkipReason is not null, TestDependencies.Current.GiteaSkipReason);
            await using var gitea = await GiteaServer.StartAsync(TestDependencies.Current, default, usesTls: true);
            await using var kafka = await SecuredKafka.StartAsync();
            using var webhook = new FakeReceiver();
            await webhook.StartAsync();
            var tools = new KafkaTools(kafka.Broker);
            await tools.TopicsAsync("--create", "--topic", "ledger", "--partitions", "1");
            await using var team = await CreateAsync(Platform, Name);
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Admin));
            var workingCopy = await gitea.CreateRepositoryAsync(Name, default);
            var observing = team.GuardedCluster(kafka.Spec(Listener, Legacy), "mode: Observe");
            var managing = team.GuardedCluster(kafka.Spec(Listener, Legacy));
            var refused = team.Topic("ledger", "partitions: 2, config: {vendor.setting: 1}");
            var accepted = managing + team.Topic("ledger", "partitions: 2");

            var matching = await PushAsync("kafka", observing + team.Topic("ledger"));
            await CreateSourceAsync(team, gitea, webhook);
            try
            {
                await AssertStatusAsync(gitea, matching, "success", "All changes are applied");

                var declaring = await PushAsync("kafka", observing + refused);
                await AssertStatusAsync(gitea, declaring, "success", "Nothing was applied to 1 differing resource");
                await AssertNotifiedAsync(webhook, declaring, "1 blocked change", "nothing was applied: Kafka differs");

                var switching = await PushAsync("kafka", managing + refused);
                await AssertStatusAsync(gitea, switching, "failure", "[RefusedByKafka] KafkaTopic/adoption/ledger");
                await AssertNotifiedAsync(webhook, switching, "", "RefusedByKafka");

                var fixing = await PushAsync("kafka", accepted);
                await AssertStatusAsync(gitea, fixing, "success", "All changes are applied");
                Assert.Matches(@"PartitionCount: 2\s", await tools.TopicsAsync("--describe", "--topic", "ledger"));
                await AssertNotifiedAsync(webhook, fixing, "1 resolved problem", "KafkaTopic/adoption/ledger");

                var renaming = await PushAsync("streaming", accepted);
                await AssertStatusAsync(gitea, renaming, "failure", "Failed [PathNotFound] GitSource/adoption/");
                await AssertNotifiedAsync(webhook, renaming, "1 failure", "PathNotFound");

                // The edit restarts the source, which must still report the end of the problem.
                await team.KubectlAsync(
                    "patch",
                    "gitsource",
                    Name,
                    "--type=merge",
                    "-p",
                    """{"spec":{"path":"streaming"}}"""
                );
                await AssertNotifiedAsync(webhook, renaming, "1 resolved problem", "PathNotFound");
                await AssertStatusAsync(gitea, renaming, "success", "All changes are applied");
                Assert.Empty(team.Events.OfType<PlatformEvent.DriftDetected>());
            }
            finally
            {
                await team.KubectlAsync("delete", "gitsource", Name);
            }

            Task<string> PushAsync(string folder, string manifests)
            {
                var files = Files(("kafka/all.yaml", null));
                files[$"{folder}/all.yaml"] = manifests;
                return workingCopy.CommitAndPushAsync(files, "Adopt the ledger", default);
            }
        });

    private static async Task CreateSourceAsync(ExternalTeam team, GiteaServer gitea, FakeReceiver webhook)
    {
        var token = await gitea.CreateTokenAsync("status", default);
        await team.SetSecretAsync([new("token", token), new("ca.crt", gitea.CaCertificatePem)], "gitea");
        await team.SetSecretAsync([new("url", $"{webhook.Url}/hook"), new("ca.crt", webhook.CaPem)], "webhook");
        await team.ApplyAsync(
            team.Manifest(
                "GitSource",
                Name,
                $"url: '{gitea.CloneUrl(Name)}', path: kafka, interval: 1s, "
                    + "trustedCertificates: {secretKeyRef: {name: gitea, key: ca.crt}}, "
                    + "commitStatus: {provider: gitea, secretRef: {name: gitea}}, "
                    + "notifications: {format: json, secretRef: {name: webhook}}"
            )
        );
    }

    /// <summary>Waits until a commit has a result, and asserts its newest one.</summary>
    private async Task AssertStatusAsync(GiteaServer gitea, string commit, string state, string description)
    {
        var status = await Eventually.GetAsync(
            async () =>
                (await gitea.ListStatusesAsync(Name, commit, default))
                    .Select(entry => $"{entry.GetProperty("status")} {entry.GetProperty("description")}")
                    .LastOrDefault(text => !text.StartsWith("pending", StringComparison.Ordinal)),
            $"the result of commit {commit}",
            Timeout
        );
        Output.WriteLine($"{commit}: {status}");
        Assert.StartsWith(state, status, StringComparison.Ordinal);
        Assert.Contains(description, status, StringComparison.Ordinal);
    }

    /// <summary>Asserts the next notification, which must have exactly one entry.</summary>
    private async Task AssertNotifiedAsync(FakeReceiver webhook, string commit, string summary, string text)
    {
        await Eventually.TrueAsync(() => Task.FromResult(webhook.UnreadCount > 0), $"a message with {text}", Timeout);
        var message = await webhook.NextAsync();
        Output.WriteLine(message.Body);
        var json = JsonElement.Parse(message.Body);
        Assert.Equal(1, json.GetProperty("problems").GetArrayLength() + json.GetProperty("recovered").GetArrayLength());
        Assert.Equal(commit, message.Field("commit"));
        Assert.EndsWith(summary, message.Field("summary"), StringComparison.Ordinal);
        Assert.Contains(text, message.Body, StringComparison.Ordinal);
    }
}
