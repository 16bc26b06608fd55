using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Ui;
using Microsoft.Extensions.DependencyInjection;
using static GitOpsKafka.Tests.Support.Events.HistoryLog;

namespace GitOpsKafka.Tests.Unit.Ui;

public sealed partial class HistoryPageTests : IAsyncLifetime
{
    private UiTestHost _host = null!;
    private AuditIndex _index = null!;
    private HistoryLog _log = null!;

    public async Task InitializeAsync()
    {
        _host = await UiTestHost.StartAsync();
        _index = _host.Services.GetRequiredService<AuditIndex>();
        _index.ReportLive();
        _log = new HistoryLog(_index);
    }

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task Direction_controls_in_a_name_are_shown_as_escapes()
    {
        _log.Observe("Keep &#x202E; as it is", "Eve\u2069\u202e <eve@example.org>");

        var text = (await _host.GetPageAsync("/commits")).Body!.TextContent;

        Assert.Contains(@"Eve\u2069\u202e", text, StringComparison.Ordinal);
        Assert.Contains("Keep &#x202E; as it is", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commit_page_shows_the_message_the_plan_the_diff_and_what_clients_experienced()
    {
        var commit = _log.Observe("Grow orders\n\nAgreed with finance.");
        _log.Apply(RequestOf(commit, Invoices, 9, ChangeOperation.Create), new ClientImpactData(900, 0, 0, 100, 9, 0));
        _log.Apply(RequestOf(commit, Orders), new ClientImpactData(360, 9, 0, 97.5, 480, 0));

        foreach (var sha in new[] { commit.Sha, commit.Sha[..7].ToUpperInvariant() })
        {
            var text = await TextAsync(Links.Commit(sha));
            Assert.Contains("Grow orders applied", text, StringComparison.Ordinal);
            Assert.Contains("Agreed with finance.", text, StringComparison.Ordinal);
            Assert.Contains("1 to create, 1 to update, 0 to delete", text, StringComparison.Ordinal);
            Assert.Contains("spec.partitions before: 3 after: 6", text, StringComparison.Ordinal);
            Assert.Contains(
                "p99 480ms, no records lost during the change of orders.v1",
                text,
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task Commit_page_lists_failures_first_and_pages_the_changes()
    {
        var commit = _log.Observe("Add many topics");
        for (var i = 0; i < 60; i++)
            _log.Apply(RequestOf(commit, SampleEvents.Topic($"orders-{i:00}")));
        var failed = _log.Fail(RequestOf(commit, Invoices));

        var first = await _host.GetPageAsync(Links.Commit(commit.Sha));
        var last = await _host.GetPageAsync($"{Links.Commit(commit.Sha)}?page=2147483647");
        var filtered = await _host.GetPageAsync($"{Links.Commit(commit.Sha)}?state=applied&q=ORDERS-1");

        Assert.Equal(failed, first.QuerySelector(".changes > li")!.GetAttribute("data-key"));
        Assert.Equal(
            [50, 11, 10],
            new[] { first, last, filtered }.Select(page => page.QuerySelectorAll(".changes > li").Length)
        );
    }

    [Fact]
    public async Task Commit_that_has_not_arrived_gets_a_page_that_fills_later()
    {
        var url = Links.Commit(CommitOf("Grow orders").Sha);
        Assert.Contains("Waiting for this commit", await TextAsync(url), StringComparison.Ordinal);

        var id = _log.Start(RequestOf(_log.Observe("Grow orders"), Orders));
        _log.Publish(new PlatformEvent.ChangeProgressed(id, Orders, "restart orders-brokers-1", 2, 3));

        var text = await TextAsync(url);
        Assert.Contains("Grow orders in progress", text, StringComparison.Ordinal);
        Assert.Contains("restart orders-brokers-1 (2 of 3)", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commit_of_two_sources_is_one_page_and_an_ambiguous_prefix_offers_a_choice()
    {
        var commit = CommitOf("Grow orders") with { Sha = $"abcd{new string('1', 36)}" };
        _log.Apply(RequestOf(commit, Orders));
        var other = commit with { Source = ResourceKey.Parse("GitSource/payments/team") };
        _log.Publish(
            new PlatformEvent.RevisionRejected(other, ["invoices.yaml:3:5: too few [KT-003]"]) { OmittedErrors = 4 }
        );
        _log.Apply(RequestOf(CommitOf("Unrelated") with { Sha = $"abcd{new string('2', 36)}" }, Invoices));

        var text = await TextAsync("/commits/abcd1");
        var choice = await _host.GetPageAsync("/commits/abcd");

        Assert.Contains("The source team rejected this commit because of 5 errors", text, StringComparison.Ordinal);
        Assert.Contains("invoices.yaml:3:5: too few [KT-003]", text, StringComparison.Ordinal);
        Assert.Contains("1 applied", text, StringComparison.Ordinal);
        Assert.Equal(
            ["Unrelated", "Grow orders"],
            choice.QuerySelectorAll(".commit-subject").Select(link => link.TextContent)
        );
    }

    [Fact]
    public async Task Change_page_shows_the_timeline_and_a_pause()
    {
        var id = _log.Start(RequestOf(CommitOf("Grow orders"), Orders));
        var pause = new PauseData(_log.Now, null, "availability", 20);
        _log.Publish(new PlatformEvent.ChangeProgressed(id, Orders, "paused", 1, 3) { Pause = pause });

        var page = await _host.GetPageAsync(Links.Change(id[..8]));

        Assert.Equal("paused", page.QuerySelector(".page-title .badge")!.TextContent);
        Assert.Equal(
            ["change.requested", "change.started", "change.progressed"],
            page.QuerySelectorAll(".timeline a").Select(link => link.TextContent)
        );
        Assert.Contains("partitions: 6", page.QuerySelector("pre")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pages_say_how_far_the_index_is_and_do_not_deny_what_it_has_not_read()
    {
        await _host.GetTextAsync("/changes/abcdef", HttpStatusCode.NotFound);
        _log.Observe("Grow orders");

        _index.ReportLoading(42);

        string[] urls = ["/commits", "/commits/abcd", "/changes", "/changes/abcdef", "/audit", "/audit/events/ab"];
        foreach (var url in urls.Concat([Links.Verification, Links.PastState(Orders)]))
            Assert.Contains("has read 42% of the event topic", await TextAsync(url), StringComparison.Ordinal);
        Assert.Contains("State Unknown", await TextAsync(Links.PastState(Orders)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Past_state_shows_the_manifest_that_was_applied_at_the_time()
    {
        var commit = _log.Observe("Add orders");
        var beforeCreation = _log.Now;
        _log.Apply(RequestOf(commit, Orders, 3, ChangeOperation.Create));
        _log.Start(RequestOf(CommitOf("Grow orders"), Orders, 6));
        var duringUpdate = _log.Now;
        _log.Apply(RequestOf(CommitOf("Grow orders"), Orders, 6));
        var beforeDeletion = _log.Now;
        _log.Apply(RequestOf(CommitOf("Delete orders"), Orders, 6, ChangeOperation.Delete));

        var unfinished = await TextAsync(Links.PastState(Orders, duringUpdate));

        Assert.Contains("partitions: 3", unfinished, StringComparison.Ordinal);
        Assert.Contains("may have been partly applied", unfinished, StringComparison.Ordinal);
        Assert.Contains(
            "Did not exist",
            await TextAsync(Links.PastState(Orders, beforeCreation)),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "partitions: 6",
            await TextAsync(Links.PastState(Orders, beforeDeletion)),
            StringComparison.Ordinal
        );
        Assert.Contains("Deleted at", await TextAsync("/audit/state?resource=ORDERS"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Past_state_of_a_resource_with_over_a_thousand_events_has_the_right_manifest()
    {
        _log.Apply(RequestOf(CommitOf("Add orders"), Orders, 3, ChangeOperation.Create));
        var commit = CommitOf("Grow orders");
        _log.Apply(RequestOf(commit, Orders, 6));
        var stuck = RequestOf(commit, Orders, 9);
        _log.Publish(stuck);
        for (var attempt = 1; attempt < 1100; attempt++)
            _log.Publish(new PlatformEvent.ChangeStarted(stuck.ChangeId, Orders, "worker-0", attempt));

        var text = await TextAsync(Links.PastState(Orders));

        Assert.Contains("partitions: 6", text, StringComparison.Ordinal);
        Assert.Contains("or earlier", text, StringComparison.Ordinal);
        Assert.Contains("may have been partly applied", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Past_state_names_a_recent_commit_exactly_despite_a_long_history_of_drift()
    {
        var first = CommitOf("Add orders");
        _log.Apply(RequestOf(first, Orders, 6, ChangeOperation.Create));
        for (var i = 0; i < 400; i++)
            _log.Drift(first, Orders);
        var recent = CommitOf("Grow orders");
        _log.Apply(RequestOf(recent, Orders, 9));
        _log.Drift(recent, Orders, 9);

        var view = await _host.GetJsonAsync(Links.PastState(Orders));

        Assert.Equal(recent.Sha, view.GetProperty("state").GetProperty("commit").GetString());
        Assert.False(view.GetProperty("mayBeOlder").GetBoolean());
    }

    [Theory]
    [InlineData("/commits/main", "is not a commit hash")]
    [InlineData("/commits?state=green", "Use one of: rejected, in-progress")]
    [InlineData("/commits?source=platform", "Use Kind/namespace/name")]
    [InlineData("/changes?cause=luck", "Use one of: commit, kubectl, drift")]
    [InlineData("/audit?from=yesterday", "from: \"yesterday\" is not a time")]
    [InlineData("/audit?from=1h&to=2h", "Swap the two values")]
    [InlineData("/audit/state?resource=topic/streaming/orders.v1", "\"topic\" is not valid. Use one of:")]
    [InlineData("/audit/state?at=2999-01-01", "is in the future")]
    public async Task Invalid_parameter_is_explained(string url, string expected)
    {
        var page = await _host.GetPageAsync(url, HttpStatusCode.BadRequest);

        Assert.Contains(expected, page.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verification_page_lists_the_findings_and_the_age()
    {
        Assert.Contains("not verified yet", await TextAsync(Links.Verification), StringComparison.Ordinal);
        _log.Observe("Grow orders");
        _log.Append(0, "", "not JSON"u8.ToArray());

        Verify();

        var text = await TextAsync(Links.Verification);
        Assert.Contains("The audit log is not intact", text, StringComparison.Ordinal);
        Assert.Contains("Verified 5m ago", text, StringComparison.Ordinal);
        Assert.Contains("malformed: partition 0", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Log_that_has_become_unavailable_is_not_shown_as_intact()
    {
        _log.Observe("Grow orders");
        Verify();
        Assert.Contains("The audit log is not anchored", await TextAsync(Links.Verification), StringComparison.Ordinal);

        _index.ReportUnavailable("topic gitopskafka.changes not found", null);

        Assert.Contains("the audit log is unknown", await TextAsync(Links.Verification), StringComparison.Ordinal);
        var log = await _host.GetJsonAsync(Links.Audit);
        Assert.Equal("unknown", log.GetProperty("verification").GetProperty("status").GetString());
    }

    [Fact]
    public async Task Markup_in_the_text_of_users_stays_text_on_every_page()
    {
        const string Markup = "<img src=x onerror=alert(1)>";
        var commit = _log.Observe($"{Markup}\n\n{Markup}", $"{Markup} <eve@example.org>");
        var request = RequestOf(commit, Orders) with
        {
            Deltas = [new FieldDelta(Markup, null, SampleEvents.Json($"\"{Markup}\""))],
            Effects = [new EffectData("set", Markup, RiskClass.Safe)],
            Manifest = SampleEvents.Json($$"""{"note":"{{Markup}}"}"""),
        };
        _log.Apply(request);
        _log.Fail(request with { ChangeId = Hash("failed") }, Markup);
        _log.Publish(new PlatformEvent.RevisionRejected(commit with { Sha = Hash("rejected") }, [Markup]));
        Verify();

        var pages = await CrawlAsync();

        foreach (var (url, html) in pages.Where(page => !page.Key.StartsWith(Links.Api, StringComparison.Ordinal)))
            Assert.False(html.Contains("<img src=x", StringComparison.Ordinal), url);
        foreach (
            var url in new[] { Links.Commits, Links.Commit(commit.Sha), Links.Change(request.ChangeId), Links.Audit }
        )
            Assert.Contains(Markup, await TextAsync(url), StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_page_shows_a_secret()
    {
        var request = RequestOf(CommitOf("Add the sink"), Orders) with
        {
            Deltas =
            [
                new FieldDelta("spec.config[db.password]", null, SampleEvents.Json("\"hunter2\"")),
                new FieldDelta("spec.helm.values.credentials.id", null, SampleEvents.Json("\"hunter2\"")),
                new FieldDelta("spec.helm.values.users", null, SampleEvents.Json("""[{"password":"hunter2"}]""")),
                new FieldDelta("sidecars", null, SampleEvents.Json("""[{"args":["--url=postgres://u:hunter2@db"]}]""")),
            ],
            Manifest = SampleEvents.Json("""{"spec":{"config":{"db.password":"hunter2"}}}"""),
        };
        _log.Apply(request);
        _log.Publish(new PlatformEvent.DriftDetected("d1", Orders, request.Cause.Commit, [], request.Deltas));
        _log.Copy(_log.Records[0], "change.requested.v1", "change.requested.v2");

        var pages = await CrawlAsync();

        Assert.DoesNotContain(pages, page => page.Value.Contains("hunter2", StringComparison.Ordinal));
        Assert.Contains("db.password", pages[Links.Change(request.ChangeId)], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Viewer_of_one_namespace_learns_nothing_about_the_others()
    {
        var shared = _log.Observe("Grow the topics");
        _log.Apply(RequestOf(shared, Orders));
        var hiddenChange = _log.Fail(RequestOf(shared, Invoices));
        var hiddenCommit = _log.Observe("Prepare the acquisition", "Grace Hopper <grace@example.org>");
        _log.Apply(RequestOf(hiddenCommit, Invoices), new ClientImpactData(360, 9, 0, 97.5, 480, 0));
        _log.Drift(hiddenCommit, Orders, 12);
        _log.Append(0, "", "not JSON"u8.ToArray());
        Verify();
        var hiddenEvent = _index.Events(Viewer.Unrestricted, new EventFilter { Namespace = "payments" }, 0, 1).Items[0];
        _host.Viewer = Viewer.OfNamespaces("streaming");

        var pages = await CrawlAsync();

        string[] hidden = ["payments", "invoices", "acquisition", "Grace", "git.example.org", "/platform", Producer];
        foreach (var word in hidden.Concat([hiddenChange, hiddenCommit.ShortSha]))
            Assert.Empty(
                pages.Where(page => page.Value.Contains(word, StringComparison.Ordinal)).Select(page => page.Key)
            );
        Assert.Contains("Grow the topics applied", await TextAsync(Links.Commit(shared.Sha)), StringComparison.Ordinal);
        Assert.Contains(
            "Waiting for this commit",
            await TextAsync(Links.Commit(hiddenCommit.Sha)),
            StringComparison.Ordinal
        );
        foreach (
            var url in new[] { Links.Change(hiddenChange), Links.Event(hiddenEvent.Id), Links.PastState(Invoices) }
        )
            await _host.GetTextAsync(url, HttpStatusCode.NotFound);
        foreach (
            var search in new[] { "q=acquisition", "person=grace", $"commit={hiddenCommit.Sha}", "type=unreadable" }
        )
            Assert.Contains("No events found", await TextAsync($"/audit?{search}"), StringComparison.Ordinal);
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Whitespace();

    private void Verify()
    {
        var at = _host.Time.GetUtcNow().AddMinutes(-5);
        var result = new VerificationResult(AuditLogVerifier.Verify(_log.Records), 0, null, at, at);
        _host.Services.GetRequiredService<VerificationMonitor>().State = new VerificationState { Result = result };
    }

    /// <summary>Returns the text of a page, with one space between its text nodes.</summary>
    private async Task<string> TextAsync(string url)
    {
        var main = (await _host.GetPageAsync(url)).QuerySelector("main")!;
        var text = string.Join(' ', main.Descendants<IText>().Select(node => node.Data));
        return Whitespace().Replace(text, " ").Replace(" .", ".", StringComparison.Ordinal);
    }

    /// <summary>Returns the HTML and the JSON of every history page that links lead to, by URL.</summary>
    private async Task<Dictionary<string, string>> CrawlAsync()
    {
        string[] roots = [Links.Commits, Links.Changes, Links.Audit];
        var bodies = new Dictionary<string, string>(StringComparer.Ordinal);
        var pending = new Queue<string>([.. roots, Links.PastState()]);
        while (pending.TryDequeue(out var url))
        {
            if (bodies.ContainsKey(url))
                continue;
            bodies[url] = await _host.GetTextAsync(url);
            bodies[Links.Api + url] = await _host.GetTextAsync(Links.Api + url);
            var page = await new HtmlParser().ParseDocumentAsync(bodies[url]);
            foreach (var link in page.QuerySelectorAll("main a").Select(link => link.GetAttribute("href")!))
            {
                if (Array.Exists(roots, root => link.StartsWith(root, StringComparison.Ordinal)))
                    pending.Enqueue(link);
            }
        }

        Assert.Contains(bodies.Keys, url => url.StartsWith("/audit/events/", StringComparison.Ordinal));
        return bodies;
    }
}
