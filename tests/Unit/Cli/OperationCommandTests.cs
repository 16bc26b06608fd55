using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Policies;
using GitOpsKafka.Tests.Unit.Reconciler.Sources;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>
/// Runs <c>reconcile</c>, <c>suspend</c> and <c>resume</c> against the reconciler and a simulated API server. No
/// worker runs, so a requested change stays pending.
/// </summary>
public sealed class OperationCommandTests : IAsyncLifetime, IDisposable
{
    private const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: invoices, namespace: payments}
        spec: {clusterRef: {name: main}, partitions: 3, replicationFactor: 3}
        """;

    private const string Repository = "GitSource/gitopskafka/platform";

    private static readonly ObjectKey TopicKey = new(ResourceKinds.Topics, "payments", "invoices");

    private readonly ReconcilerFixture _fixture = new();
    private readonly CliHarness _cli = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _fixture.DisposeAsync();

    public void Dispose() => _cli.Dispose();

    [Fact]
    public async Task Reconcile_fetches_the_own_repository_before_its_poll_interval()
    {
        await StartWithOwnRepositoryAsync();
        var sha = _fixture.PlatformRepository.Commit("main", ("invoices.yaml", Topic));

        var result = await RunAsync("reconcile", "-o", "json");

        var json = JsonElement.Parse(result.Output);
        Assert.Equal(0, result.Code);
        Assert.Equal(Repository, json.GetProperty("source").GetString());
        Assert.Equal(sha, json.GetProperty("commit").GetString());
        Assert.Equal(1, json.GetProperty("pendingChanges").GetInt32());
        Assert.Single(_fixture.Publisher.Events.OfType<PlatformEvent.ChangeRequested>());
    }

    [Fact]
    public async Task Reconcile_and_status_report_a_rejected_commit()
    {
        await StartWithOwnRepositoryAsync();
        _fixture.PlatformRepository.Commit("main", ("invoices.yaml", Topic + "\nspek: {}"));

        var reconcile = await RunAsync("reconcile");
        var status = await RunAsync("status", "topic/invoices");

        Assert.Equal((1, 1), (reconcile.Code, status.Code));
        Assert.Matches(@"invoices\.yaml:5.*\[RevisionRejected\]", reconcile.Output);
        Assert.Contains("KafkaTopic/payments/invoices: not found", status.Output, StringComparison.Ordinal);
        Assert.Contains($"RevisionRejected in {Repository}", status.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reconcile_reports_a_GitSource_that_cannot_be_fetched()
    {
        await _fixture.StartAsync();
        await _fixture.ApplySourceAsync(
            "team",
            """{"url":"https://127.0.0.1/team.git","interval":"24h","credentials":{"name":"missing"}}"""
        );
        await _fixture.WaitForReasonAsync("team", "SecretUnusable");

        var result = await RunAsync("reconcile", "source", "team");

        Assert.Equal(1, result.Code);
        Assert.Contains("[SecretUnusable]", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reconcile_with_wait_ends_when_no_change_is_pending()
    {
        await StartWithOwnRepositoryAsync();
        _fixture.PlatformRepository.Commit("main", ("invoices.yaml", Topic));

        var waiting = RunAsync("reconcile", "--wait", "-o", "json");
        await _fixture.WaitForEventAsync<PlatformEvent.ChangeRequested>(_ => true);
        await UntilAsync(status => status.Contains("\"pendingChanges\":1", StringComparison.Ordinal));
        Assert.False(waiting.IsCompleted);
        _fixture.PlatformRepository.Commit("main", ("invoices.yaml", "# Reverted\n"));
        _fixture.Sources.All.Single().Trigger.Signal();

        Assert.Equal(0, JsonElement.Parse((await waiting).Output).GetProperty("pendingChanges").GetInt32());
    }

    [Fact]
    public async Task Reconcile_with_wait_ends_when_a_deletion_waits_for_a_blocked_change()
    {
        var cluster = PolicyManifests.Desired(PolicyManifests.Cluster("topics: {config: {retention.ms: {min: 1d} } }"));
        var live = PolicyManifests.Desired(Carts("shop.carts", "-1")).Manifest.ToNode();
        live["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "platform" };
        await _fixture.Api.ApplyAsync(cluster.Manifest, new("kubectl"), default);
        await _fixture.Api.ApplyAsync(
            KubeObject.Of(ResourceKinds.Topics, live),
            new(MetadataKeys.FieldManager),
            default
        );
        _fixture.PlatformRepository.Commit("main", ("carts.yaml", Carts("shop.carts", "-1")));
        await StartWithOwnRepositoryAsync();
        _fixture.PlatformRepository.Commit("main", ("carts.yaml", Carts("shop.baskets", "3600000")));

        var result = await RunAsync("reconcile", "--wait");

        Assert.Equal(1, result.Code);
        Assert.Contains("2 changes blocked", result.Output, StringComparison.Ordinal);
        Assert.Contains("/shop.baskets [PolicyViolated]: ", result.Output, StringComparison.Ordinal);

        static string Carts(string name, string retention) =>
            PolicyManifests.Topic(name, 1, $"topicName: shop.carts, config: {{retention.ms: {retention}}}");
    }

    [Theory]
    [InlineData("applied", 1)]
    [InlineData("earlier", 0)]
    public async Task Reconcile_reports_an_adoption_that_a_worker_has_blocked(string statusCommit, int code)
    {
        var desired = PolicyManifests.Desired(Topic);
        var json = desired.Applied.ToNode();
        json["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Source] = "platform" };
        json["metadata"]!["annotations"] = new JsonObject
        {
            [MetadataKeys.DesiredHash] = desired.Hash,
            [MetadataKeys.Commit] = "applied",
        };
        var options = new ApplyOptions(MetadataKeys.FieldManager);
        var live = await _fixture.Api.ApplyAsync(KubeObject.Of(ResourceKinds.Topics, json), options, default);
        var stalled = new Health.Stalled("ApprovalRequired", "the change has the risk data loss");
        var status = TopicStatus.Of(live, null, stalled, DateTimeOffset.UnixEpoch) with { Commit = statusCommit };
        json["status"] = JsonSerializer.SerializeToNode(status, ResourceJson.Options);
        await _fixture.Api.ApplyStatusAsync(KubeObject.Of(ResourceKinds.Topics, json), options, default);
        _fixture.PlatformRepository.Commit("main", ("invoices.yaml", Topic));
        await StartWithOwnRepositoryAsync();

        Assert.Equal(code, (await RunAsync("reconcile")).Code);
    }

    /// <summary>The simulated API server has no Namespace objects, as if the namespace had been deleted.</summary>
    [Fact]
    public async Task Deletion_that_was_reported_before_a_restart_fails_status_and_reconcile()
    {
        const string Reported = """
            {"observedGeneration": 1, "conditions": [], "missingCount": 1, "missing": [{"namespace": "payments",
             "kind": "KafkaTopic", "reason": "ResourceDeleted", "since": "2020-01-01T00:00:00Z",
             "count": 1, "names": ["invoices"]}]}
            """;
        _fixture.PlatformRepository.Commit("main", ("invoices.yaml", Topic));
        await StartWithOwnRepositoryAsync(Reported, "ResourcesMissing");

        var status = await RunAsync("status", "-A");
        var reconcile = await RunAsync("reconcile", "--wait");

        Assert.Equal((1, 1), (status.Code, reconcile.Code));
        Assert.Matches(@"ResourceDeleted in KafkaTopic/payments/invoices\n.*\n  since:   2020-01-01", status.Output);
        Assert.Contains(
            "missing: KafkaTopic/payments/invoices; namespace payments does not exist",
            reconcile.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(2, _fixture.Publisher.Events.OfType<PlatformEvent.ChangeRequested>().Count());

        await _fixture.ApplyTopicAsync("invoices", "platform");
        await UntilAsync(text => text.Contains("ResourcesPresent", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Reconcile_times_out_without_a_reconciler()
    {
        await _fixture.ApplySourceAsync("team", """{"url":"https://127.0.0.1/team.git"}""");

        var result = await RunAsync("reconcile", "source/team", "--timeout", "100ms");

        Assert.Equal(2, result.Code);
        Assert.Contains("timed out after 0.1s waiting for the reconciler", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Suspended_repository_is_fetched_but_not_applied_until_it_is_resumed()
    {
        await StartWithOwnRepositoryAsync();

        var suspend = await RunAsync("suspend", Repository);
        var started = await _fixture.WaitForEventAsync<PlatformEvent.ReconciliationSuspended>(_ => true);
        _fixture.PlatformRepository.Commit("main", ("invoices.yaml", Topic));
        var reconcile = await RunAsync("reconcile");
        var get = await RunAsync("get", "-A");

        Assert.Equal(new CliResult(0, $"{Repository} suspended\n", ""), suspend);
        Assert.Equal((Repository, MetadataKeys.CliManager), (started.Resource.ToString(), started.Managers[0]));
        Assert.Equal(1, reconcile.Code);
        Assert.Contains("1 change blocked", reconcile.Output, StringComparison.Ordinal);
        Assert.Contains($"{Repository} is suspended", get.Error, StringComparison.Ordinal);
        Assert.Empty(_fixture.Publisher.Events.OfType<PlatformEvent.ChangeRequested>());

        var resume = await RunAsync("resume", "source/platform", "-n", "gitopskafka");
        var ended = await _fixture.WaitForEventAsync<PlatformEvent.ReconciliationResumed>(_ => true);

        Assert.Equal(0, resume.Code);
        Assert.Equal(started.Since, ended.Since);
        Assert.Equal(0, (await RunAsync("reconcile")).Code);
        Assert.Single(_fixture.Publisher.Events.OfType<PlatformEvent.ChangeRequested>());
    }

    [Fact]
    public async Task Suspend_is_idempotent_and_visible_in_get()
    {
        await _fixture.ApplyTopicAsync("invoices", "platform");

        await RunAsync("suspend", "topic/invoices");
        var again = await RunAsync("suspend", "topic", "invoices", "-o", "json");

        var json = JsonElement.Parse(again.Output);
        Assert.Equal(
            (true, false),
            (json.GetProperty("suspended").GetBoolean(), json.GetProperty("changed").GetBoolean())
        );
        Assert.Matches("invoices .* suspended ", (await RunAsync("get", "topics")).Output);
    }

    [Theory]
    [InlineData("kubectl-annotate", 0, null)]
    [InlineData(MetadataKeys.FieldManager, 1, "true")]
    public async Task Resume_removes_the_annotation_unless_it_is_in_Git(string manager, int code, string? remaining)
    {
        await _fixture.ApplyTopicAsync("invoices", "platform");
        var live = await _fixture.Api.GetAsync(TopicKey, default);
        var metadata = new JsonObject { ["annotations"] = new JsonObject { [MetadataKeys.Suspend] = "true" } };
        await _fixture.Api.ApplyAsync(live!.ToApplyPatch("metadata", metadata), new ApplyOptions(manager), default);

        var result = await RunAsync("resume", "topic/invoices");

        Assert.Equal(code, result.Code);
        Assert.Equal(remaining, (await _fixture.Api.GetAsync(TopicKey, default))!.Annotation(MetadataKeys.Suspend));
    }

    [Fact]
    public async Task Resume_reports_a_suspension_in_the_spec()
    {
        await _fixture.ApplySourceAsync("team", """{"url":"https://127.0.0.1/team.git","suspend":true}""");

        var result = await RunAsync("resume", "source/team");

        Assert.Equal(1, result.Code);
        Assert.Contains("spec.suspend is true", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("suspend", 2, "RESOURCE is required")]
    [InlineData("suspend topic", 2, "topic: expected KIND/NAME")]
    [InlineData("suspend topic/a b", 2, "topic/a b: expected KIND/NAME")]
    [InlineData("suspend topik/orders", 2, "unknown kind topik")]
    [InlineData("suspend topic/streaming/orders -n payments", 2, "is not in namespace payments")]
    [InlineData("suspend topic/orders", 1, "KafkaTopic orders not found in namespace payments")]
    [InlineData("resume source/orders", 1, "GitSource orders not found in namespace payments")]
    [InlineData("reconcile", 1, "no source found in namespace gitopskafka")]
    [InlineData("reconcile --timeout soon", 2, "--timeout soon: expected a duration")]
    [InlineData("reconcile --timeout 0s", 2, "must be more than 0s")]
    [InlineData("status topic/orders -A", 2, "use -n instead of -A")]
    public async Task Invalid_request_is_explained(string commandLine, int code, string message)
    {
        var result = await RunAsync(commandLine.Split(' '));

        Assert.Equal(code, result.Code);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    private async Task StartWithOwnRepositoryAsync(string? reported = null, string reason = "RevisionInForce")
    {
        var configMap = JsonNode.Parse(
            """
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"gitopskafka-repository","namespace":"gitopskafka",
             "labels":{"gitopskafka.io/cluster":"repository.gitopskafka"}}}
            """
        )!;
        if (reported is not null)
            configMap["data"] = new JsonObject { ["name"] = "platform", ["status"] = reported };
        await _fixture.Api.ApplyAsync(KubeObject.Of(ResourceType.ConfigMaps, configMap), new("kubectl"), default);
        await _fixture.StartAsync();
        await UntilAsync(status => status.Contains(reason, StringComparison.Ordinal));
    }

    /// <summary>Waits until the status in the ConfigMap of the own repository matches.</summary>
    private async Task UntilAsync(Func<string, bool> matches)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var (items, version) = await _fixture.Api.ListAsync(ResourceType.ConfigMaps, null, null, timeout.Token);
        if (items.Any(Matches))
            return;
        await foreach (
            var change in _fixture.Api.WatchAsync(ResourceType.ConfigMaps, null, null, version, timeout.Token)
        )
        {
            if (change.Object is { } live && Matches(live))
                return;
        }

        Assert.Fail("The watch ended before the repository had the expected status.");

        bool Matches(KubeObject live) => matches(live.At("data", RepositoryConfigMap.StatusKey)?.GetString() ?? "");
    }

    private async Task<CliResult> RunAsync(params string[] args)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(45));
        var services = _cli.CreateServices(new CliConsole(output, error)) with
        {
            Time = TimeProvider.System,
            Kubernetes = _ => new KubernetesAccess(_fixture.Api, () => "payments"),
        };
        var code = await CommandRunner.InvokeAsync(args, services, timeout.Token);
        return new CliResult(code, output.ToString(), error.ToString());
    }
}
