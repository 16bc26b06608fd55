using GitOpsKafka.Tests.Support.Pushes;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>Runs the push histories of the simulation tests against real servers.</summary>
[Collection(CrashCollection.Name)]
[Trait("Category", "Soak")]
public sealed class PushCampaignTests(CrashServers servers, ITestOutputHelper output)
{
    [SkippableTheory]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(3, true)]
    public async Task Only_what_a_valid_head_lacked_is_deleted(int seed, bool hasTwoRepositories)
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var name = $"pushes-{seed}";
        await using var environment = await CrashEnvironment.BuildAsync(servers, name);
        await CreateStatusConfigMapAsync(name);
        var team = hasTwoRepositories
            ? await servers.Git.CreateRepositoryAsync($"{name}-team", CancellationToken.None)
            : environment.Repository;
        var serverYaml = RenderServers(name, team.GitUrl);
        string Render(Manifest manifest) => manifest.ToYaml(name, serverYaml);
        SourceRepository[] repositories = hasTwoRepositories
            ?
            [
                new(environment.Repository.Path, [Snapshot.PlatformSource], Render),
                new(team.Path, [Snapshot.TeamSource], Render),
            ]
            : [new(team.Path, Snapshot.Sources, Render)];
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        var platform = new RealPushPlatform(environment, kafka);
        var history = new PushHistory(platform, repositories, platform.Declared, PushHistory.CreateRandom(seed));
        try
        {
            await history.RunAsync(pushes: 10);
            Assert.True(history.Failures.Count == 0, string.Join('\n', history.Failures));
            output.WriteLine($"seed {seed}\n{history}");
        }
        catch (Exception)
        {
            output.WriteLine($"seed {seed}\n{history}\n{environment.ReadLogs()}");
            throw;
        }
        finally
        {
            foreach (var repository in repositories)
                repository.Dispose();
        }
    }

    private static string RenderServers(string @namespace, string teamUrl) =>
        Manifests.Cluster("orders").Replace("streaming", @namespace, StringComparison.Ordinal)
        + $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata: {name: team, namespace: {{@namespace}} }
            spec: {url: '{{teamUrl}}', path: team, interval: 1s}

            """;

    private Task<ToolRun> CreateStatusConfigMapAsync(string @namespace) =>
        servers.Plane.Kubectl.ApplyAsync(
            $$"""
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: gitopskafka-repository
              namespace: {{@namespace}}
              labels: {gitopskafka.io/cluster: repository.gitopskafka}
            """,
            CancellationToken.None
        );
}
