using System.Net;
using System.Text.RegularExpressions;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Feed;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Cli;
using GitOpsKafka.Ui;
using GitOpsKafka.Ui.Pages.Resources;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>
/// Requests every route of the in-cluster console as a user who may not see the namespace <c>rival</c>. Its data contains
/// the marker <c>hush</c>, which no request contains.
/// </summary>
public sealed partial class LeakTests : IAsyncLifetime
{
    private const string Marker = "hush";
    private const string Ada = "ada@example.com";

    /// <summary>The test supplies the data of these loops, so that a response changes only if the test changes it.</summary>
    private static readonly Type[] DataLoops =
    [
        typeof(ResourceLoops),
        typeof(AuditIndexLoop),
        typeof(VerificationLoop),
    ];

    private readonly HistoryLog _log = new();
    private HostedConsole _console = null!;
    private Commit _shared = null!;
    private Tenant _own = null!;
    private Tenant _rival = null!;

    /// <summary>The page and the JSON of every view, for the subjects of both teams.</summary>
    private List<string> AllUrls =>
        [
            .. CoveredRoutes
                .ViewsOf(_own)
                .Concat(CoveredRoutes.ViewsOf(_rival))
                .SelectMany(view => view.Value)
                .Concat([$"/commits/{_shared.Sha}", "/no-such-page"])
                .Distinct(StringComparer.Ordinal)
                .SelectMany(BothForms),
        ];

    public async Task InitializeAsync()
    {
        _console = await HostedConsole.CreateAsync();
        _console.AddMore = services =>
        {
            foreach (var loop in DataLoops)
                services.Remove(services.Single(service => service.ImplementationType == loop));
        };
        _console.Rbac.Bind("oidc:admins", @namespace: null);
        _console.Rbac.Bind(Ada, "streaming");
        await _console.StartReplicaAsync("--Logging:LogLevel:Default=Warning");

        // The source of all commits is in a third namespace. Its warnings name the files of every team.
        _log.Now = _console.Time.GetUtcNow().AddHours(-1);
        _shared = HistoryLog.CommitOf("Change the topics of all teams") with
        {
            Repository = $"https://{Marker}.example",
        };
        var index = _console.Get<AuditIndex>();
        index.Add(_log.Publish(new PlatformEvent.RevisionObserved(_shared, 22, [$"rival/{Marker}.yaml:1:1: warning"])));
        _own = new Tenant("streaming", "mine", _log, _shared);
        _rival = new Tenant("rival", Marker, _log, _shared);
        await _own.PlantAsync(_console);
        index.ReportLive();
    }

    public async Task DisposeAsync() => await _console.DisposeAsync();

    [Fact]
    public void Every_route_is_covered()
    {
        var routes = ((IEndpointRouteBuilder)_console.Replica.Application)
            .DataSources.SelectMany(source => source.Endpoints)
            .Cast<RouteEndpoint>()
            .ToLookup(
                route => route.Metadata.GetMetadata<IAllowAnonymous>() is not null,
                route => route.RoutePattern.RawText!
            );

        var covered = CoveredRoutes.ViewsOf(_own).Keys.SelectMany(BothForms).Concat(CoveredRoutes.Others);
        Assert.Equal(covered.Order(StringComparer.Ordinal), routes[false].Order(StringComparer.Ordinal));
        Assert.Equal(CoveredRoutes.Anonymous, routes[true].Order(StringComparer.Ordinal));
    }

    /// <summary>Without this, a URL that shows nothing to anyone would pass the other tests.</summary>
    [Fact]
    public async Task Covered_URLs_show_the_data_to_those_who_may_see_it()
    {
        await _rival.PlantAsync(_console);
        using var admin = await _console.SignInAsync("olga@example.com", "admins");
        using var ada = await _console.SignInAsync(Ada);

        foreach (var (browser, team) in new[] { (admin, _rival), (ada, _own) })
        {
            var seen = new HashSet<string>(StringComparer.Ordinal);
            foreach (var url in CoveredRoutes.ViewsOf(team).SelectMany(view => view.Value))
            {
                var reply = await browser.SendAsync(Links.Api + url);
                Assert.True(reply.Status == HttpStatusCode.OK, $"{url}: {reply.Body}\n{_console.Log}");
                var hasData = Regex.IsMatch(reply.Body, $"{team.Marker}-|(/| on ){team.Name}/{team.Name}");
                Assert.True(hasData || url == Links.Verification, $"{url} has no data: {reply.Body}");
                seen.UnionWith(MarkersIn(reply.Body, team));
            }

            Assert.Superset(ResourceKinds.All.Select(kind => kind.Name).ToHashSet(), seen);
            Assert.Superset(new HashSet<string> { "commit", "KafkaCluster-group", "KafkaCluster-topic" }, seen);
        }
    }

    [Fact]
    public async Task Nothing_is_shown_without_a_login_or_with_an_expired_one()
    {
        await _rival.PlantAsync(_console);
        using var anonymous = new Browser(_console);
        using var expiredSession = await _console.SignInAsync("olga@example.com", "admins");
        using var expiredToken = new Browser(_console);
        expiredToken.Headers["Authorization"] = $"Bearer {_console.Issuer.CreateToken(_console.Issuer.User)}";
        Assert.Equal(HttpStatusCode.OK, (await expiredToken.SendAsync("/api/v1/topics")).Status);
        _console.Time.Advance(_console.Issuer.TokenLifetime);

        foreach (var browser in new[] { anonymous, expiredSession, expiredToken })
        {
            foreach (var url in AllUrls.Append(Links.Live))
            {
                var reply = await browser.SendAsync(url);

                var isApi = url.StartsWith(Links.Api, StringComparison.Ordinal);
                Assert.Equal((url, isApi ? HttpStatusCode.Unauthorized : HttpStatusCode.Redirect), (url, reply.Status));
                Assert.Equal(isApi ? null : "/login", reply.Location?.AbsolutePath);
                Assert.DoesNotMatch($"{Marker}|mine|rival|streaming", reply.Body);
                Assert.Contains("Content-Security-Policy: default-src 'self'", reply.Headers, StringComparison.Ordinal);
                Assert.Contains("Cache-Control: no-store", reply.Headers, StringComparison.Ordinal);
            }
        }

        foreach (var url in CoveredRoutes.Anonymous)
            Assert.DoesNotMatch($"{Marker}|rival|streaming", (await anonymous.SendAsync(url)).Body);
    }

    /// <summary>Equal responses also rule out leaks without a marker: counts, filter options and status codes.</summary>
    [Fact]
    public async Task Responses_for_one_namespace_do_not_depend_on_another()
    {
        // The drift event of Ada's topic contains the active commit, which changed only the other namespace.
        var first = _log.Records.Count;
        var driftId = _log.Drift(_rival.Commit, _own.KeyOf("KafkaTopic"));
        var drift = _log.Records.Skip(first).ToList();
        drift.ForEach(_console.Get<AuditIndex>().Add);
        var events = drift.Select(record => $"/audit/events/{Tenant.IdOf(record)}").Append($"/changes/{driftId}");
        List<string> urls = [.. AllUrls, .. events.SelectMany(BothForms)];
        using var ada = await _console.SignInAsync(Ada);
        await VerifyAsync(_log.Records.Take(first / 2));
        // The first view of a topic makes the next poll read its configuration.
        await ada.SendAsync(Links.Resource(_own.KeyOf("KafkaTopic")));
        await _console.Get<KafkaStatePoller>().AdvanceAsync(default);
        var before = new Dictionary<string, Browser.Reply>(StringComparer.Ordinal);
        foreach (var url in urls)
            before[url] = await ada.SendAsync(url);

        await _rival.PlantAsync(_console);
        await VerifyAsync(_log.Records.Take(first));

        foreach (var url in urls)
        {
            var reply = await ada.SendAsync(url);
            Assert.True(reply.Status is HttpStatusCode.OK or HttpStatusCode.NotFound, $"{url}: {reply.Body}");
            AssertLacks(Marker, reply);
            if (!url.Contains(_rival.Name, StringComparison.Ordinal))
                AssertLacks(_rival.Name, reply);
            if (!url.Contains(_rival.Commit.Sha[..7], StringComparison.Ordinal))
                AssertLacks(_rival.Commit.Sha[..7], reply);
            Assert.Equal($"{url} {before[url].Status} {before[url].Body}", $"{url} {reply.Status} {reply.Body}");
        }
    }

    [Fact]
    public async Task Permission_for_one_kind_shows_neither_other_kinds_nor_Kafka_data()
    {
        await _rival.PlantAsync(_console);
        _console.Rbac.Bind("tom@example.com", _rival.Name, "KafkaTopic");
        using var tom = await _console.SignInAsync("tom@example.com");
        var seen = new SortedSet<string>(StringComparer.Ordinal);

        foreach (var url in AllUrls)
            seen.UnionWith(MarkersIn((await tom.SendAsync(url)).Body, _rival));

        Assert.Equal(["KafkaTopic", "commit"], seen);
    }

    [Fact]
    public async Task Namespace_that_exists_only_in_the_audit_log_is_reviewed_too()
    {
        var first = _log.Records.Count;
        _log.Fail(HistoryLog.RequestOf(_shared, ResourceKey.Parse("KafkaTopic/emptied/old")), $"{Marker} failed");
        _log.Records.Skip(first).ToList().ForEach(_console.Get<AuditIndex>().Add);
        _console.Rbac.Bind("bob@example.com", "emptied");
        using var bob = await _console.SignInAsync("bob@example.com");
        using var ada = await _console.SignInAsync(Ada);

        Assert.Contains($"{Marker} failed", (await bob.SendAsync(Links.Audit)).Body, StringComparison.Ordinal);
        AssertLacks("emptied", await ada.SendAsync(Links.Audit));
    }

    [Fact]
    public async Task Nothing_is_shown_while_permissions_cannot_be_checked()
    {
        using var admin = await _console.SignInAsync("olga@example.com", "admins");
        _console.Rbac.IsUnavailable = true;
        _console.Time.Advance(TimeSpan.FromSeconds(30));

        foreach (var url in CoveredRoutes.ViewsOf(_own).SelectMany(view => BothForms(view.Value[0])).Append(Links.Live))
        {
            var reply = await admin.SendAsync(url);
            Assert.Equal((url, HttpStatusCode.ServiceUnavailable), (url, reply.Status));
            Assert.DoesNotMatch("mine-|etcd", reply.Body);
        }
    }

    [Fact]
    public async Task Live_stream_signals_only_visible_changes_and_ends_with_the_session()
    {
        using var ada = await _console.SignInAsync(Ada);
        var expiresAt = _console.Time.GetUtcNow() + _console.Issuer.TokenLifetime;
        using var response = await ada.OpenAsync(Links.Live);
        using var stream = new StreamReader(await response.Content.ReadAsStreamAsync());
        Assert.StartsWith("retry:", await ReadMessageAsync(stream), StringComparison.Ordinal);

        await _rival.PlantAsync(_console);
        Assert.Equal(": idle", await ReadMessageAsync(stream));

        await _own.ApplyAsync(_console, "KafkaTopic", "failed again");
        var message = await ReadMessageAsync(stream);
        for (var heartbeats = 0; message == ": idle" && heartbeats < 10; heartbeats++)
            message = await ReadMessageAsync(stream);
        Assert.Equal("event: change", message);

        // A revoked permission also silences a stream that is already open.
        _console.Rbac.UnbindAll();
        var revokedAt = _console.Time.GetUtcNow();
        while (_console.Time.GetUtcNow() - revokedAt < TimeSpan.FromMinutes(1))
            await ReadMessageAsync(stream);
        await _own.ApplyAsync(_console, "KafkaTopic", "failed once more");
        Assert.Equal(": idle", await ReadMessageAsync(stream));

        _console.Time.SetUtcNow(expiresAt);
        Assert.Matches(@"^(: idle\s+)*$", await stream.ReadToEndAsync().WaitAsync(HostedConsole.Deadline));
        Assert.Equal(HttpStatusCode.Unauthorized, (await ada.SendAsync(Links.Live)).Status);
    }

    private static string[] BothForms(string url) => [url, Links.Api + url];

    private static void AssertLacks(string text, Browser.Reply reply)
    {
        var whole = reply.Headers + reply.Body;
        var index = whole.IndexOf(text, StringComparison.OrdinalIgnoreCase);
        if (index >= 0)
            Assert.Fail($"{reply.Url} leaks: {whole[Math.Max(0, index - 300)..Math.Min(whole.Length, index + 100)]}");
    }

    /// <summary>Returns what follows the team's marker in a response, such as <c>KafkaTopic</c> or <c>commit</c>.</summary>
    private static IEnumerable<string> MarkersIn(string body, Tenant team) =>
        from match in MarkedText().Matches(body)
        where match.Groups["marker"].Value == team.Marker
        select match.Groups["subject"].Value;

    /// <summary>Publishes the result of verifying some records, as the background verification does.</summary>
    private async Task VerifyAsync(IEnumerable<AuditLogRecord> records)
    {
        var report = await AuditLogVerification.VerifyAsync(new AuditLogSourceFake([.. records]), [], null, default);
        var now = _console.Time.GetUtcNow();
        _console.Get<VerificationMonitor>().State = new VerificationState { Result = new(report, 0, null, now, now) };
    }

    /// <summary>Advances the clock until the stream sends a message, and returns the first line of that message.</summary>
    private async Task<string> ReadMessageAsync(StreamReader stream)
    {
        using var deadline = new CancellationTokenSource(HostedConsole.Deadline);
        var first = stream.ReadLineAsync(deadline.Token).AsTask();
        // The limit keeps a slow machine from reaching the end of the session.
        for (var step = 0; step < 40 && !first.IsCompleted; step++)
        {
            var pause = Task.Delay(TimeSpan.FromMilliseconds(10 * (step + 1)), TimeProvider.System, deadline.Token);
            if (await Task.WhenAny(first, pause) == pause)
                _console.Time.Advance(TimeSpan.FromSeconds(5));
        }

        var message = await first ?? throw new InvalidOperationException("The stream has ended.");
        var line = message;
        while (!string.IsNullOrEmpty(line))
            line = await stream.ReadLineAsync(deadline.Token);
        return message;
    }

    [GeneratedRegex(@"(?<marker>hush|mine)-(?<subject>[\w-]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex MarkedText();
}
