namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests a second, password-protected repository that the first repository declares as a GitSource.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class SourceTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Team = "cards-team";

    private static ObjectKey Topic { get; } = KeyOf("KafkaTopic", "cards.v1");

    private static string TopicManifest { get; } =
        Manifests
            .Topic("cards.v1", 3)
            .Replace("clusterRef: {name: orders}", "clusterRef: {name: cards}", StringComparison.Ordinal);

    [SkippableFact]
    public Task Topic_moves_to_another_repository_without_being_recreated() =>
        RunOnPlatformAsync(async () =>
        {
            var repository = await Platform.Git.CreateRepositoryAsync(Team, default);
            var workingCopy = await repository.CloneAsync(default);
            await workingCopy.CommitAndPushAsync(Files(("README.md", "Cards\n")), "Begin", default);
            (
                await Platform.Kubectl.ApplyAsync(
                    SecretManifest(await File.ReadAllTextAsync(Platform.Git.CaFile)),
                    default
                )
            ).EnsureSuccess();
            await Platform.PushAsync(
                Files(
                    ("cards/cluster.yaml", Manifests.Cluster("cards")),
                    ("cards/topic.yaml", TopicManifest),
                    ("cards/source.yaml", SourceManifest(repository.PrivateUrl))
                ),
                "Add cards and their team"
            );
            await WaitForReadyAsync("KafkaTopic", Topic.Name);
            await WaitForReadyAsync("GitSource", Team);
            var topic = await GetLiveAsync(Topic);

            await workingCopy.CommitAndPushAsync(Files(("topic.yaml", TopicManifest)), "Take the topic over", default);
            await WaitForSourceReasonAsync(SourceOwnership.Code);
            Assert.Equal("platform", (await GetLiveAsync(Topic)).Label(MetadataKeys.Source));

            await Platform.PushAsync(Files(("cards/topic.yaml", null)), "Leave the topic to its team");
            await Eventually.TrueAsync(
                async () => (await GetLiveAsync(Topic)).Label(MetadataKeys.Source) == $"streaming_{Team}",
                "the team's source to own the topic",
                TimeSpan.FromSeconds(60)
            );
            await WaitForSourceReasonAsync("RevisionInForce");

            await Platform.PushAsync(Files(("cards/source.yaml", null)), "Let the team go");
            await Eventually.TrueAsync(
                async () => await Platform.Api.GetAsync(KeyOf("GitSource", Team), default) is null,
                "the GitSource to be deleted",
                TimeSpan.FromSeconds(60)
            );
            Assert.Equal(topic.Uid, (await GetLiveAsync(Topic)).Uid);
            Assert.DoesNotContain(
                Platform.Events.All.Select(arrival => arrival.Envelope.Data).OfType<PlatformEvent.ChangeRequested>(),
                change => change.Resource.Name == Topic.Name && change.Operation == ChangeOperation.Delete
            );
            Assert.DoesNotContain(GitServer.Password, Platform.Reconciler.Log, StringComparison.Ordinal);
        });

    private static string SourceManifest(string url) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata: {name: {{Team}}, namespace: streaming}
            spec:
              url: {{url}}
              interval: 1s
              credentials: {name: {{Team}} }
              trustedCertificates: {secretKeyRef: {name: {{Team}}, key: ca.crt} }

            """;

    private static string SecretManifest(string caCertificate) =>
        $$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: {{Team}}, namespace: streaming}
            stringData:
              username: {{GitServer.UserName}}
              password: {{GitServer.Password}}
              ca.crt: "{{caCertificate.ReplaceLineEndings("\\n")}}"

            """;

    private Task WaitForSourceReasonAsync(string reason) =>
        Eventually.TrueAsync(
            async () =>
                (await GetLiveAsync(KeyOf("GitSource", Team))).At("status", "conditions") is { } conditions
                && conditions[0].GetProperty("reason").ValueEquals(reason),
            $"the GitSource to report {reason}",
            TimeSpan.FromSeconds(60)
        );
}
