using System.Net;
using AngleSharp.Dom;
using GitOpsKafka.Core.Kinds.Undeclared;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Overview;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui;

/// <summary>Tests the overview, "Needs attention" and the search.</summary>
public sealed class OverviewTests : IAsyncLifetime
{
    private const string Ready = "Ready True InSync";

    private UiTestHost _host = null!;
    private AuditIndex _index = null!;
    private HistoryLog _log = null!;

    public async Task InitializeAsync()
    {
        _host = await UiTestHost.StartAsync();
        _index = _host.Services.GetRequiredService<AuditIndex>();
        _log = new HistoryLog(_index) { Now = _host.Time.GetUtcNow().AddMinutes(-1) };
    }

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Theory]
    [InlineData("failed", "Correct the manifest", "Ready False RefusedByKafka", "Stalled True RefusedByKafka")]
    [InlineData("blocked", "separate commit", Ready, "Blocked True DeletionProtected")]
    [InlineData("blocked", "spec.userRef", "Ready False NoListener", "Blocked True NoListener")]
    [InlineData("drifted", "revert it in the cluster", Ready, "Blocked True DriftReportOnly")]
    public async Task Problem_has_its_type_and_its_remedy(string type, string remedy, params string[] conditions)
    {
        await ApplyAsync(HistoryLog.Orders, conditions);

        var page = await _host.GetPageAsync($"/attention?type={type}");

        var problem = Assert.Single(page.QuerySelectorAll(".attention-list > li"));
        Assert.Equal("/topics/streaming/orders.v1", problem.QuerySelector("a")?.GetAttribute("href"));
        Assert.Contains(remedy, problem.QuerySelector(".remedy")?.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Normal_progress_needs_no_attention_but_a_long_wait_for_a_worker_does()
    {
        await ApplyAsync(
            HistoryLog.Orders,
            "Ready Unknown Progressing",
            "Reconciling True Progressing",
            "PartitionsHealthy False UnderReplicated"
        );
        await ApplyAsync(HistoryLog.Invoices);

        var early = await ProblemsAsync();
        _host.Time.Advance(FindingClassifier.NormalWait + TimeSpan.FromSeconds(1));

        Assert.Empty(early);
        Assert.Equal([$"waiting {HistoryLog.Invoices}"], await ProblemsAsync());
    }

    [Fact]
    public async Task Blocked_creation_appears_until_it_is_unblocked()
    {
        var cause = HistoryLog.RequestOf(_log.Observe("Add orders"), HistoryLog.Orders).Cause;
        var reason = new BlockReason("ManifestTooLarge", "the manifest has 2 MiB");
        _log.Publish(
            new PlatformEvent.ChangeBlocked("c1", ChangeOperation.Create, HistoryLog.Orders, cause, reason, [])
        );

        var page = await _host.GetPageAsync("/attention");
        _log.Publish(new PlatformEvent.ChangeUnblocked(HistoryLog.Orders, reason.Code, _log.Now));

        Assert.Equal("/changes/c1", page.QuerySelector(".attention-list a")?.GetAttribute("href"));
        Assert.Equal(reason.Explanation, page.QuerySelector(".attention-list dd")?.TextContent);
        Assert.StartsWith("Reduce it", page.QuerySelector(".remedy")?.TextContent, StringComparison.Ordinal);
        Assert.Empty(await ProblemsAsync());
    }

    [Fact]
    public async Task Missing_resources_are_listed_for_their_readers_even_if_the_source_is_hidden()
    {
        await _host.ApplyAsync(
            """
            {"kind": "GitSource", "metadata": {"name": "platform", "namespace": "gitopskafka"}, "spec": {},
             "status": {"missingCount": 42, "missing": [
               {"namespace": "streaming", "kind": "KafkaTopic", "reason": "ResourceDeleted",
                "count": 1, "names": ["orders.v1"]},
               {"namespace": "payments", "kind": "KafkaTopic", "reason": "ResourceDeleted",
                "count": 41, "names": ["invoices.v1"]}]}}
            """
        );

        var overview = await _host.GetTextAsync("/");
        _host.Viewer = Viewer.OfNamespaces("streaming");
        var ofTenant = await _host.GetTextAsync("/") + await _host.GetTextAsync("/attention");

        Assert.Matches("(?s)40 more resources are missing.*invoices.v1.*orders.v1", overview);
        Assert.Equal([$"missing {HistoryLog.Orders}"], await ProblemsAsync());
        Assert.DoesNotMatch("invoices|payments|more resources", ofTenant);
        await ApplyAsync(HistoryLog.Orders, Ready);
        Assert.Empty(await ProblemsAsync());
    }

    [Fact]
    public async Task Unreachable_cluster_needs_attention_after_a_minute()
    {
        var cluster = ResourceKey.Parse("KafkaCluster/streaming/orders");
        await ApplyAsync(cluster, Ready, "PartitionsHealthy Unknown KafkaUnreachable");

        var early = await ProblemsAsync();
        _host.Time.Advance(TimeSpan.FromSeconds(61));

        Assert.Empty(early);
        Assert.Equal([$"unhealthy {cluster}"], await ProblemsAsync());
    }

    [Fact]
    public async Task Overview_does_not_claim_that_all_is_well_without_a_worker()
    {
        var lease = JsonNode.Parse(
            """
            {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
             "spec": {"renewTime": "2026-03-01T11:00:00.000000Z"},
             "metadata": {"name": "gitopskafka-worker", "namespace": "gitopskafka"}}
            """
        )!;
        await _host.Kubernetes.ApplyAsync(KubeObject.Of(ResourceType.Leases, lease), new ApplyOptions("test"), default);
        _index.ReportLive();

        await _host.Services.GetRequiredService<ProcessMonitor>().CheckAsync(default);
        var page = await _host.GetPageAsync("/");

        Assert.Contains("No worker is running", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal("No known problems", page.QuerySelector("#attention .empty-title")?.TextContent);
    }

    [Fact]
    public async Task Reverted_drift_is_listed_for_a_day()
    {
        _log.Drift(_log.Observe("Add orders"), HistoryLog.Orders);

        var recent = await _host.GetPageAsync("/attention");
        _host.Time.Advance(TimeSpan.FromHours(25));
        var later = await _host.GetPageAsync("/attention");

        Assert.Contains("kubectl-edit", recent.QuerySelector("#reverted tbody")?.TextContent, StringComparison.Ordinal);
        Assert.Null(later.QuerySelector("#reverted"));
    }

    [Fact]
    public async Task Undeclared_change_is_listed_for_a_day_and_only_for_readers_of_its_resource()
    {
        var cluster = ResourceKey.Parse("ExternalKafkaCluster/streaming/legacy");
        var change = new UndeclaredChange(null, [new UndeclaredField("kafka.topics[bank.loans]", null, "present")]);
        _log.Publish(Assert.Single(change.ToEvents(cluster, "1", ObservedState.Unknown)));
        _log.Drift(_log.Observe("Add orders"), HistoryLog.Orders);

        var recent = await _host.GetPageAsync("/attention");
        _host.Viewer = Viewer.OfNamespaces("payments");
        var ofTenant = await _host.GetTextAsync("/attention") + await _host.GetTextAsync("/audit");
        _host.Viewer = Viewer.Unrestricted;
        _host.Time.Advance(TimeSpan.FromHours(25));
        var later = await _host.GetPageAsync("/attention");

        Assert.Contains(
            "undeclared change, not reverted: kafka.topics[bank.loans]: absent → \"present\"",
            Assert.Single(recent.QuerySelectorAll("#undeclared tbody tr")).TextContent,
            StringComparison.Ordinal
        );
        Assert.Equal("Review the undeclared changes", recent.QuerySelector("#resources .empty-title")?.TextContent);
        Assert.DoesNotContain("bank.loans", ofTenant, StringComparison.Ordinal);
        Assert.Null(later.QuerySelector("#undeclared"));
        Assert.Equal(1, _index.Changes(Viewer.Unrestricted, new ChangeFilter(), 0, 10).Total);
    }

    [Fact]
    public async Task Missing_audit_log_is_not_reported_as_all_clear()
    {
        var loading = await _host.GetPageAsync("/");
        _index.ReportLive();
        var live = await _host.GetPageAsync("/");

        Assert.Equal("No known problems", loading.QuerySelector("#attention .empty-title")?.TextContent);
        Assert.Equal("–", TileValue(loading, "Changes in progress"));
        Assert.Equal("Nothing needs attention", live.QuerySelector("#attention .empty-title")?.TextContent);
        Assert.Equal("0", TileValue(live, "Changes in progress"));
    }

    [Fact]
    public async Task Cluster_that_needs_attention_comes_first_and_shows_its_change()
    {
        var unhealthy = ResourceKey.Parse("KafkaCluster/streaming/orders");
        await ApplyAsync(ResourceKey.Parse("KafkaCluster/analytics/clicks"), Ready);
        await ApplyAsync(unhealthy, Ready, "PartitionsHealthy False OfflinePartitions");
        await ApplyAsync(HistoryLog.Orders, Ready);
        _log.Start(HistoryLog.RequestOf(_log.Observe("Raise the heap"), unhealthy));
        _index.ReportLive();

        var page = await _host.GetPageAsync("/");

        var cards = page.QuerySelectorAll(".cluster-card");
        Assert.Equal(["orders", "clicks"], cards.Select(card => card.QuerySelector("h2")!.TextContent));
        Assert.Matches("(?s)1 topic.*Unhealthy.*OfflinePartitions.*Raise the heap", cards[0].TextContent);
        Assert.Equal(["2", "1", "0", "1", "1"], page.QuerySelectorAll(".tile-value").Select(tile => tile.TextContent));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/attention")]
    [InlineData("/search?q=v1")]
    public async Task Other_namespaces_do_not_affect_the_view_of_a_limited_viewer(string url)
    {
        _host.Viewer = Viewer.OfNamespaces("streaming");
        _index.ReportLive();
        await ApplyAsync(HistoryLog.Orders, Ready, "Blocked True DeletionProtected");
        var before = await _host.GetJsonAsync(url);

        await ApplyAsync(HistoryLog.Invoices, "Ready False RefusedByKafka");
        await ApplyAsync(ResourceKey.Parse("KafkaCluster/payments/ledger"), Ready);
        await ApplyAsync(HistoryLog.Source, "Ready False Unreachable");
        var commit = _log.Observe("Add invoices.v1");
        _log.Drift(commit, HistoryLog.Invoices);
        _log.Start(HistoryLog.RequestOf(commit, HistoryLog.Invoices));

        Assert.Contains("orders.v1", before.GetRawText(), StringComparison.Ordinal);
        Assert.Equal(before.GetRawText(), (await _host.GetJsonAsync(url)).GetRawText());
    }

    [Fact]
    public async Task Unknown_type_is_rejected_with_the_known_types()
    {
        var problem = await _host.GetJsonAsync("/attention?type=1", HttpStatusCode.BadRequest);

        Assert.Contains(
            "failed, unhealthy, blocked",
            problem.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    private static string? TileValue(IDocument page, string label) =>
        page.QuerySelectorAll(".tile-label").Single(tile => tile.TextContent == label).NextElementSibling?.TextContent;

    private async Task<List<string>> ProblemsAsync()
    {
        var items = (await _host.GetJsonAsync("/attention")).GetProperty("resources").GetProperty("items");
        return [.. items.EnumerateArray().Select(item => $"{item.GetProperty("type")} {item.GetProperty("resource")}")];
    }

    /// <param name="conditions">Each is a type, a status and a reason, separated by spaces.</param>
    private async Task ApplyAsync(ResourceKey key, params string[] conditions)
    {
        var json = conditions
            .Select(condition => condition.Split(' '))
            .Select(words =>
                $$"""
                    {"type": "{{words[0]}}", "status": "{{words[1]}}", "reason": "{{words[2]}}", "message": "details",
                     "lastTransitionTime": "2026-03-01T12:00:00Z"}
                    """
            );
        var spec = key.Kind == "KafkaTopic" ? """{"clusterRef": {"name": "orders"}}""" : "{}";
        await _host.ApplyAsync(
            $$"""
            {"kind": "{{key.Kind}}", "metadata": {"name": "{{key.Name}}", "namespace": "{{key.Namespace}}"},
             "spec": {{spec}}, "status": {"conditions": [{{string.Join(',', json)}}]} }
            """
        );
    }
}
