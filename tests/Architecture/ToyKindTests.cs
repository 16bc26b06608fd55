using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Cli.Demo.Commands;
using GitOpsKafka.Cli.Operations;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Operations;
using GitOpsKafka.Tests.Architecture.ToyKind;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Takes a kind that the product does not know from Git to its status. The Git repository, the reconciler, the event
/// topic client, the worker and the admission code are real. Kubernetes and the brokers are those of the demo.
/// </summary>
public sealed class ToyKindTests : IAsyncLifetime, IDisposable
{
    private const string BannerFile = "banner.yaml";
    private const string Name = "welcome";

    private static readonly string Namespace = DemoManifests.Embedded.Namespace;
    private static readonly ResourceKey Cluster = ResourceKey.Of(KafkaCluster.KindName, Namespace, "orders");
    private static readonly ResourceKey Resource = ResourceKey.Of(Banner.KindName, Namespace, Name);
    private static readonly ObjectKey Key = ResourceKinds.ObjectOf(Resource);

    private readonly BannerPlatform _platform = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly StringWriter _log = new();
    private readonly ITestOutputHelper _output;
    private readonly Timeline _timeline;
    private readonly DemoStepWaiter _wait;
    private Task _following = Task.CompletedTask;

    public ToyKindTests(ITestOutputHelper output)
    {
        _output = output;
        _timeline = new Timeline(new CliConsole(_log, _log), TimeProvider.System);
        _wait = new DemoStepWaiter(_platform, _timeline, _stop.Token);
    }

    private string? TextOnBoard => _platform.Boards.Read(Cluster).Texts.GetValueOrDefault(Name);

    public async Task InitializeAsync()
    {
        await _platform.StartAsync(_timeline, _stop.Token);
        _following = _timeline.FollowAsync(_platform.AuditLog, _stop.Token);
    }

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await _following;
        await _platform.DisposeAsync();
        _output.WriteLine(_log.ToString());
    }

    public void Dispose()
    {
        _stop.Dispose();
        _log.Dispose();
    }

    [Fact]
    public async Task Registered_kind_works_from_Git_to_status()
    {
        SetViews(0);
        await CreateAsync();
        await UpdateAsync();
        await CountViewsAsync();
        await RejectInvalidTextAsync();
        await RevertDriftInKubernetesAsync();
        await RevertDriftOnTheServerAsync();
        await BlockProtectedDeletionAsync();
        await DeleteAsync();
    }

    [Fact]
    public async Task Registered_operation_waits_for_a_decision_and_is_audited()
    {
        SetViews(0);
        await CreateAsync();

        await DecideFlashAsync("first", KafkaOperation.CancelAnnotation, "true", "Canceled");
        var hash = OperationRequest.HashOf(new BannerFlash.Parameters { Text = "Welcome" })[..6];
        await DecideFlashAsync(
            "second",
            MetadataKeys.Approve,
            $"banner-flash=second@{hash} until 2099-01-01",
            "Succeeded"
        );

        var approval = await _wait.EventAsync<PlatformEvent.OperationDecided>(found => found.Decision == "Approved");
        Assert.StartsWith("field manager ada approved it", approval.Message, StringComparison.Ordinal);
        Assert.Equal("second: Welcome", Assert.Single(_platform.Boards.Flashes));
    }

    private async Task DecideFlashAsync(string id, string annotation, string value, string result)
    {
        Push("Welcome", flash: id);
        var key = new OperationKey("banner-flash", "board", Name, id).Under(Cluster);
        await DemoWait.UntilAsync(
            async () =>
                (await _platform.Kubernetes.GetAsync(key, _stop.Token))?.At("status")?.Text("reason")
                == "ApprovalRequired",
            "the record to wait for an approval",
            _platform.StepTimeout,
            _stop.Token
        );
        Assert.Empty(_platform.Boards.Flashes);

        var item = new OperationItem(KafkaOperation.Read((await _platform.Kubernetes.GetAsync(key, _stop.Token))!)!);
        var shown = string.Join('\n', OperationLines.Of(item, item.Since));
        Assert.Matches($"(?s)^Waiting.*flash {id}.*operations approve {key.Name}.*revert commit", shown);

        var metadata = new JsonObject { ["annotations"] = new JsonObject { [annotation] = value } };
        await _platform.Simulated.PatchAsync(key, new JsonObject { ["metadata"] = metadata }, "ada", _stop.Token);

        await _wait.EventAsync<PlatformEvent.OperationDecided>(found =>
            found.Resource.Kind == Banner.KindName && found.Decision == result
        );
    }

    private async Task CreateAsync()
    {
        _platform.Git.Write("cluster.yaml", _platform.Manifests.Cluster("4.2.1", 3));
        Push("Welcome");

        var request = await AppliedAsync(ChangeOperation.Create);

        // The reconciler cannot observe the board of a cluster that does not exist yet, but the worker can.
        var applied = await _wait.EventAsync<PlatformEvent.ChangeApplied>(done => done.ChangeId == request.ChangeId);
        Assert.Equal(["applyObject"], request.Effects.Select(effect => effect.Kind));
        Assert.Equal([$"create {Resource}", $"show banner {Name}"], applied.Effects.AsEnumerable());
        await AssertShownAsync("Welcome");
    }

    private async Task UpdateAsync()
    {
        Push("Hello");

        var request = await AppliedAsync(ChangeOperation.Update);

        Assert.Contains(request.Deltas, delta => delta.Path == "spec.text");
        await AssertShownAsync("Hello");
        Assert.Equal(request.Cause.Commit.Sha, (await GetAsync())!.At("status", "commit")?.GetString());
    }

    private async Task CountViewsAsync()
    {
        SetViews(7);

        await _wait.ReadyAsync(Key, live => live.At("status", "views")?.GetInt32() == 7);
    }

    private void SetViews(int views) =>
        _platform.SimulatedKafka.Cluster(Cluster).QueryResponses[TransactionsMessage.Count.Operation] = views;

    private async Task RejectInvalidTextAsync()
    {
        Push("Hello!");

        var rejected = await _wait.EventAsync<PlatformEvent.RevisionRejected>(_ => true);
        var denial = await Assert.ThrowsAsync<KubernetesApiException>(() => EditAsync("Hello!"));

        var error = Assert.Single(rejected.Errors);
        Assert.StartsWith($"{BannerFile}:6", error, StringComparison.Ordinal);
        Assert.Contains("BAN-01", error, StringComparison.Ordinal);
        Assert.Contains("BAN-01", denial.Message, StringComparison.Ordinal);
        await AssertShownAsync("Hello");
    }

    private async Task RevertDriftInKubernetesAsync()
    {
        Push("Hello", isProtected: true);
        await AppliedAsync(ChangeOperation.Update);
        _wait.Checkpoint();

        await EditAsync("Edited");

        var drift = await _wait.EventAsync<PlatformEvent.DriftDetected>(drift => drift.Resource == Resource);
        await AppliedAsync(ChangeOperation.Restore);
        Assert.Equal("kubectl-edit", Assert.Single(drift.Managers));
        Assert.Equal("spec.text", Assert.Single(drift.Deltas).Path);
        await AssertShownAsync("Hello");
    }

    private async Task RevertDriftOnTheServerAsync()
    {
        _wait.Checkpoint();

        _platform.Boards.Show(Cluster, Name, "Overwritten");

        var drift = await _wait.EventAsync<PlatformEvent.DriftDetected>(drift => drift.Resource == Resource);
        await AppliedAsync(ChangeOperation.Restore);
        Assert.Equal("board.text", Assert.Single(drift.Deltas).Path);
        await AssertShownAsync("Hello");
    }

    private async Task BlockProtectedDeletionAsync()
    {
        PushDeletion();

        var blocked = await _wait.EventAsync<PlatformEvent.ChangeBlocked>(blocked => blocked.Resource == Resource);
        await DemoWait.UntilAsync(
            async () => (await GetAsync())!.IsConditionTrue("Blocked"),
            "the Blocked condition",
            _platform.StepTimeout,
            _stop.Token
        );
        var denial = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _platform.Simulated.DeleteAsync(Key, uid: null, SimulatedUser.Person, _stop.Token)
        );

        Assert.Equal("DeletionProtected", blocked.Reason.Code);
        Assert.Contains("GEN-07", denial.Message, StringComparison.Ordinal);
        await AssertShownAsync("Hello");
    }

    private async Task DeleteAsync()
    {
        Push("Hello");
        await AppliedAsync(ChangeOperation.Update);
        PushDeletion();

        var request = await AppliedAsync(ChangeOperation.Delete);

        Assert.Equal(["removeBanner", "deleteObject"], request.Effects.Select(effect => effect.Kind));
        Assert.Null(await GetAsync());
        Assert.Null(TextOnBoard);
    }

    /// <summary>Waits until a change of the banner has been requested and applied, and returns its request.</summary>
    private async Task<PlatformEvent.ChangeRequested> AppliedAsync(ChangeOperation operation)
    {
        var request = await _wait.EventAsync<PlatformEvent.ChangeRequested>(request =>
            request.Resource == Resource && request.Operation == operation
        );
        await _wait.EventAsync<PlatformEvent.ChangeApplied>(applied => applied.ChangeId == request.ChangeId);
        return request;
    }

    private async Task AssertShownAsync(string text)
    {
        var live = (await GetAsync())!;
        var banner = ResourceJson.Read<Banner>(live.Json);

        Assert.Equal((text, text, text), (banner.Spec.Text, banner.Status?.Text, TextOnBoard));
        Assert.Equal(live.Generation, banner.Status?.ObservedGeneration);
        Assert.True(live.IsConditionTrue("Ready"));
    }

    private Task<KubeObject?> GetAsync() => _platform.Kubernetes.GetAsync(Key, _stop.Token);

    private Task<KubeObject> EditAsync(string text) =>
        _platform.Simulated.PatchAsync(
            Key,
            new JsonObject { ["spec"] = new JsonObject { ["text"] = text } },
            "kubectl-edit",
            _stop.Token
        );

    private void Push(string text, bool isProtected = false, string? flash = null)
    {
        _platform.Git.Write(
            BannerFile,
            $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: Banner
            metadata: {name: {{Name}}, namespace: {{Namespace}}}
            spec:
              clusterRef: {name: {{Cluster.Name}}}
              text: "{{text}}"
              deletionProtection: {{(isProtected ? "true" : "false")}}
              {{(flash is null ? "" : $"flash: {flash}")}}
            """
        );
        _wait.Checkpoint();
        _platform.Push("Edit the banner");
    }

    private void PushDeletion()
    {
        File.Delete(Path.Combine(_platform.Git.Folder, BannerFile));
        _wait.Checkpoint();
        _platform.Push("Delete the banner");
    }
}
