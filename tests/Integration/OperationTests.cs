using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Runs <c>reconcile</c>, <c>suspend</c>, <c>resume</c> and <c>status</c> with only a kubeconfig.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class OperationTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string Name = "refunds.v1";
    private const string Topic = $"KafkaTopic/streaming/{Name}";
    private const string Source = "GitSource/streaming/refunds";

    private WorkingCopy _workingCopy = null!;

    /// <summary>The topic has a source of its own, so the commits of other tests do not affect it.</summary>
    [SkippableFact]
    public Task Suspension_holds_commits_and_drift_until_it_is_resumed() =>
        RunOnPlatformAsync(async () =>
        {
            await CreateSourceAsync();
            try
            {
                await RunAsync(0, "reconcile", Source, "--wait", "--timeout", "90s");
                var status = await RunAsync(null, "status", Topic);
                Assert.StartsWith($"{Topic}: ready\n  source:  {Source}", status, StringComparison.Ordinal);
                Assert.DoesNotContain("Progressing in", status, StringComparison.Ordinal);
                await SuspendTopicAsync();
                await SuspendSourceAsync();
                await PromoteByTagAsync();
                await ReconcileOwnRepositoryAsync();
            }
            finally
            {
                await Platform.Api.DeleteAsync(KeyOf("GitSource", "refunds"), null, default);
                await Platform.Api.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default);
            }
        });

    private async Task CreateSourceAsync()
    {
        var repository = await Platform.Git.CreateRepositoryAsync("refunds", default);
        _workingCopy = await repository.CloneAsync(default);
        await CommitAsync(partitions: 2);
        var source = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata: {name: refunds, namespace: streaming}
            spec: {url: "{{repository.GitUrl}}", interval: 1h}
            """;
        (await Platform.Kubectl.ApplyAsync(source, default)).EnsureSuccess();
    }

    private async Task SuspendTopicAsync()
    {
        await RunAsync(0, "suspend", Topic);
        await Platform.Kubectl.GetAsync(
            default,
            ["-n", "streaming", "patch", "kafkatopic", Name, "--type=merge", "-p", """{"spec":{"partitions":3}}"""]
        );
        await Eventually.TrueAsync(
            async () => (await GetLiveAsync(KeyOf("KafkaTopic", Name))).IsConditionTrue("Blocked"),
            "the correction of the drift to be blocked"
        );
        await CommitAsync(partitions: 4);
        await RunAsync(1, "reconcile", Topic);

        var status = await RunAsync(1, "status", Topic);
        Assert.Matches(
            $@"Suspended in {Topic}\n.*spec.partitions.*\n  since: .*\n  remedy: .*run: gitopskafka resume",
            status
        );
        Assert.Equal(3, await PartitionsAsync());
        await Platform.Events.WaitForAsync<PlatformEvent.ReconciliationSuspended>(
            started => started.Resource.Name == Name,
            "the suspension in the audit log"
        );

        await RunAsync(0, "resume", Topic);
        await RunAsync(0, "reconcile", Source, "--wait", "--timeout", "90s");
        Assert.Equal(4, await PartitionsAsync());
        await Platform.Events.WaitForAsync<PlatformEvent.ReconciliationResumed>(
            ended => ended.Resource.Name == Name,
            "the end of the suspension in the audit log"
        );
    }

    private async Task SuspendSourceAsync()
    {
        await RunAsync(0, "suspend", Source);
        await RunAsync(1, "reconcile", Source);
        await CommitAsync(partitions: 5);
        await RunAsync(1, "reconcile", Source);

        Assert.Contains($"Suspended in {Source}", await RunAsync(1, "status", Topic), StringComparison.Ordinal);
        Assert.Equal(4, await PartitionsAsync());

        await RunAsync(0, "resume", Source);
        await RunAsync(0, "reconcile", Source, "--wait", "--timeout", "90s");
        Assert.Equal(5, await PartitionsAsync());
    }

    private async Task PromoteByTagAsync()
    {
        string[] wait = ["reconcile", Source, "--wait", "--timeout", "90s"];
        await Platform.Kubectl.GetAsync(
            default,
            ["-n", "streaming", "patch", "gitsource", "refunds", "--type=merge", "-p", """{"spec":{"tag":"prod"}}"""]
        );
        Assert.Contains("[TagNotFound]", await RunAsync(1, wait), StringComparison.Ordinal);

        await MoveTagAsync("HEAD");
        await CommitAsync(partitions: 6);
        await RunAsync(0, wait);
        Assert.Equal(5, await PartitionsAsync());

        await MoveTagAsync("HEAD");
        Assert.Contains("of refs/tags/prod is active", await RunAsync(0, wait), StringComparison.Ordinal);
        Assert.Equal(6, await PartitionsAsync());

        await MoveTagAsync("HEAD~1");
        Assert.Contains("GIT-10", await RunAsync(1, wait), StringComparison.Ordinal);

        await MoveTagAsync("HEAD");
        await RunAsync(0, wait);
    }

    private Task<string> MoveTagAsync(string revision) =>
        _workingCopy.GitAsync(default, "push", "--quiet", "origin", $"+{revision}:refs/tags/prod");

    private async Task ReconcileOwnRepositoryAsync()
    {
        var file = Path.Combine(Checkout.Root, "manifests", "install", "repository.yaml");
        const string Namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: gitopskafka}\n";
        (
            await Platform.Kubectl.ApplyAsync($"{Namespace}---\n{await File.ReadAllTextAsync(file)}", default)
        ).EnsureSuccess();
        await Eventually.TrueAsync(
            async () => (await GetLiveAsync(RepositoryConfigMap.KeyIn("gitopskafka"))).At("data") is not null,
            "the reconciler to report its repository"
        );
        var sha = await Platform.WorkingCopy.CommitAndPushAsync(
            Files(("REFUNDS.md", "Moved\n")),
            "Add a note",
            default
        );

        Assert.Contains(
            $"\"head\": \"{sha}\"",
            await RunAsync(null, "reconcile", "-o", "json"),
            StringComparison.Ordinal
        );
    }

    /// <summary>Pushes without a webhook, so that the reconciler sees the commit only on request.</summary>
    private Task<string> CommitAsync(int partitions)
    {
        var topic = Manifests
            .Topic(Name, partitions)
            .Replace("{name: orders}", "{name: refunds}", StringComparison.Ordinal);
        var files = Files(("refunds/cluster.yaml", Manifests.Cluster("refunds")), ("refunds/topic.yaml", topic));
        return _workingCopy.CommitAndPushAsync(files, $"Give refunds {partitions} partitions", default);
    }

    private async Task<int> PartitionsAsync() =>
        GetSpecField(await GetLiveAsync(KeyOf("KafkaTopic", Name)), "partitions").GetInt32();

    /// <param name="expectedCode">Null to accept any result, but no failure of the command.</param>
    private async Task<string> RunAsync(int? expectedCode, params string[] arguments)
    {
        await using var text = new StringWriter();
        var services = LiveServices.Create() with { Console = new CliConsole(text, text) };
        var code = await CommandRunner.InvokeAsync(
            [.. arguments, "--kubeconfig", Platform.Kubeconfig],
            services,
            default
        );
        Output.WriteLine($"$ gitopskafka {string.Join(' ', arguments)}\n{text}");
        Assert.InRange(code, expectedCode ?? ExitCode.Success, expectedCode ?? ExitCode.Findings);
        return text.ToString();
    }
}
