using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

/// <summary>Tests the requests of commit statuses and notifications against a server on loopback.</summary>
public sealed class FeedbackClientTests : IAsyncLifetime, IDisposable
{
    private const string Context = "gitopskafka/gitopskafka/platform";

    private static readonly CommitStatus Pending = new("abc", "release/1", CommitState.Pending, "Waiting");

    private readonly FakeReceiver _receiver = new();
    private TimeSpan _timeout = TimeSpan.FromMinutes(1);

    private FeedbackHttp Http => new(_timeout, new FakeTimeProvider(DateTimeOffset.FromUnixTimeSeconds(1_000)));

    public Task InitializeAsync() => _receiver.StartAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose() => _receiver.Dispose();

    [Theory]
    [InlineData(GitProvider.GitHub, "v3/repos/team/kafka", "Bearer", "context", "pending success failure error")]
    [InlineData(GitProvider.GitLab, "v4/projects/team%2Fkafka", "Bearer", "name", "pending success failed canceled")]
    [InlineData(GitProvider.Gitea, "v1/repos/team/kafka", "token", "context", "pending success failure warning")]
    public async Task Status_uses_the_names_of_the_provider(
        GitProvider provider,
        string path,
        string scheme,
        string nameField,
        string states
    )
    {
        foreach (var (state, name) in Enum.GetValues<CommitState>().Zip(states.Split(' ')))
        {
            await SetStatusAsync(provider, Pending with { State = state });

            var request = await _receiver.NextAsync();
            Assert.Equal($"POST /api/{path}/statuses/abc", request.Line);
            Assert.Equal($"{scheme} t0ken", request.Authorization);
            Assert.Equal(name, request.Field("state"));
            Assert.Equal(Context, request.Field(nameField));
            Assert.Equal("https://wiki.test/gitopskafka/platform/abc?b=release%2F1", request.Field("target_url"));
            Assert.Equal(provider == GitProvider.GitLab ? "release/1" : null, request.Field("ref"));
        }
    }

    [Theory]
    [InlineData(GitProvider.GitHub, 140)]
    [InlineData(GitProvider.GitLab, 255)]
    public async Task Description_fits_the_limit_of_the_provider(GitProvider provider, int limit)
    {
        await SetStatusAsync(
            provider,
            Pending with
            {
                Description = "a\n🐛" + new string('x', 300),
                OtherProblems = 9,
            }
        );

        var description = (await _receiver.NextAsync()).Field("description")!;
        Assert.Equal(limit, description.Length);
        Assert.Matches(@"^a \?x+… \(and 9 more\)$", description);
    }

    [Fact]
    public async Task Repeated_pending_status_is_not_a_failure_on_GitLab()
    {
        _receiver.RespondWith(400, """{"message":"Cannot transition status via :enqueue from :pending"}""");

        await SetStatusAsync(GitProvider.GitLab, Pending);

        await Assert.ThrowsAsync<DeliveryException>(() => SetStatusAsync(GitProvider.GitHub, Pending));
    }

    [Theory]
    [InlineData(GitProvider.GitHub, "Superseded", "pending", true)]
    [InlineData(GitProvider.GitLab, "Superseded", "pending", true)]
    [InlineData(GitProvider.Gitea, "Superseded", "pending", true)]
    [InlineData(GitProvider.GitHub, "Superseded", "success", false)]
    [InlineData(GitProvider.GitLab, "Pending", "failed", false)]
    [InlineData(GitProvider.Gitea, "Failure", "success", false)]
    [InlineData(GitProvider.GitHub, "Success", "failure", true)]
    public async Task Inherited_commit_is_updated_only_if_its_current_status_allows_it(
        GitProvider provider,
        string state,
        string current,
        bool isSet
    )
    {
        var body = provider switch
        {
            GitProvider.GitLab => $$"""[{"name":"{{Context}}","status":"{{current}}"}]""",
            GitProvider.Gitea => $$"""{"statuses":[{"context":"{{Context}}","status":"{{current}}"}]}""",
            _ =>
                $$"""{"statuses":[{"context":"ci","state":"error"},{"context":"{{Context}}","state":"{{current}}"}]}""",
        };
        _receiver.RespondWith(200, body);

        await SetStatusAsync(provider, Pending with { State = Enum.Parse<CommitState>(state), IsInherited = true });

        Assert.Matches("^GET .*/commits/abc/status", (await _receiver.NextAsync()).Line);
        Assert.Equal(isSet ? 1 : 0, _receiver.UnreadCount);
    }

    [Fact]
    public async Task Redirect_is_not_followed()
    {
        _receiver.RespondWith(307, "", ("Location", $"{_receiver.Url}/elsewhere"));

        var failure = await Assert.ThrowsAsync<DeliveryException>(() => SetStatusAsync(GitProvider.GitHub, Pending));

        Assert.True(failure.IsPermanent);
        Assert.Equal(1, _receiver.UnreadCount);
    }

    [Theory]
    [InlineData(429, "Retry-After", "30")]
    [InlineData(503, "Retry-After", "Thu, 01 Jan 1970 00:17:10 GMT")]
    [InlineData(403, "x-ratelimit-reset", "1030")]
    public async Task Requested_delay_is_read_and_the_response_is_not_shown(int status, string header, string value)
    {
        _receiver.RespondWith(status, "internal detail", (header, value), ("x-ratelimit-remaining", "0"));

        var failure = await Assert.ThrowsAsync<DeliveryException>(() => SetStatusAsync(GitProvider.GitHub, Pending));

        Assert.Equal(TimeSpan.FromSeconds(30), failure.RetryAfter);
        Assert.False(failure.IsPermanent);
        Assert.DoesNotContain("internal detail", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Response_that_never_ends_times_out()
    {
        _timeout = TimeSpan.FromMilliseconds(300);
        _receiver.Respond = async context =>
        {
            await context.Response.WriteAsync("{");
            await Task.Delay(Timeout.Infinite, context.RequestAborted);
        };

        var failure = await Assert.ThrowsAsync<DeliveryException>(() => NotifyAsync(NotificationFormat.Json, "x", 1));

        Assert.Equal("the receiver did not respond in time", failure.Message);
    }

    [Theory]
    [InlineData("http://localhost:PORT/s3cret")]
    [InlineData("https://ada:s3cret@localhost:PORT/")]
    [InlineData("s3cret")]
    // The receiver's CA is not trusted.
    [InlineData("https://localhost:PORT/s3cret")]
    public async Task Unusable_webhook_url_gets_no_request_and_is_not_shown(string template)
    {
        var url = template.Replace("PORT", $"{new Uri(_receiver.Url).Port}", StringComparison.Ordinal);
        var client = new NotificationClient(
            NotificationFormat.Json,
            _ => Task.FromResult(new FeedbackSecret(url, null)),
            Http
        );

        var failure = await Assert.ThrowsAsync<DeliveryException>(() =>
            client.SendAsync(CreateNotification("x", 1), default)
        );

        Assert.DoesNotMatch("s3cret|localhost", failure.Message);
        Assert.Equal(0, _receiver.UnreadCount);
    }

    [Fact]
    public async Task Slack_message_keeps_text_as_text()
    {
        await NotifyAsync(NotificationFormat.Slack, "```\n<!channel> @here <https://x.test|a> & *b*", 1);

        Assert.Equal(
            "GitSource/gitopskafka/platform at commit aaaaaaaa: 1 failure\n```\n"
                + "Failed [RefusedByKafka] KafkaTopic/streaming/t0: "
                + "''' &lt;!channel&gt; @\u200bhere &lt;https://x.test|a&gt; &amp; *b*\n```",
            (await _receiver.NextAsync()).Field("text")
        );
    }

    [Fact]
    public async Task Many_problems_are_summarized()
    {
        await NotifyAsync(NotificationFormat.Slack, "denied", 1_000);
        await NotifyAsync(NotificationFormat.Json, "denied", 1_000);

        Assert.EndsWith("```\nand 990 more", (await _receiver.NextAsync()).Field("text"), StringComparison.Ordinal);
        var json = JsonElement.Parse((await _receiver.NextAsync()).Body);
        Assert.Equal(
            [
                "id",
                "time",
                "source",
                "repository",
                "branch",
                "commit",
                "summary",
                "counts",
                "problems",
                "recovered",
                "automatic",
                "omitted",
            ],
            json.EnumerateObject().Select(field => field.Name)
        );
        Assert.Equal(
            """{"rejected":0,"failed":1000,"blocked":0,"drift":0,"scheduled":0,"automatic":0,"recovered":0}""",
            json.GetProperty("counts").GetRawText()
        );
        Assert.Equal(
            """{"type":"failed","resource":"KafkaTopic/streaming/t0","reason":"RefusedByKafka","message":"denied"}""",
            json.GetProperty("problems")[0].GetRawText()
        );
        Assert.Equal(
            (50, 950),
            (json.GetProperty("problems").GetArrayLength(), json.GetProperty("omitted").GetInt32())
        );
    }

    [Theory]
    [InlineData(null, "https://console.test/kafka/commits/abc")]
    [InlineData("https://wiki.test/{commit}", "https://wiki.test/abc")]
    public async Task Status_links_to_the_console_unless_it_has_its_own_link(string? targetUrl, string expected)
    {
        var client = new CommitStatusClient(
            World.Commit.Source,
            $"{_receiver.Url}/team/kafka.git",
            new CommitStatusSpec { Provider = GitProvider.Gitea, TargetUrl = targetUrl },
            (_, _) => _receiver.ReadSecretAsync("t0ken"),
            Http,
            ConsoleLinks.Of("https://console.test/kafka/")
        );

        await client.SendAsync(new CommitStatus("abc", "main", CommitState.Pending, "Waiting"), default);

        Assert.Equal(expected, (await _receiver.NextAsync()).Field("target_url"));
    }

    [Fact]
    public async Task Notifications_link_to_the_commit_and_the_resources()
    {
        const string TopicUrl = "https://console.test/resources/KafkaTopic/streaming/t0";
        var commitUrl = $"https://console.test/commits/{World.Commit.Sha}";

        await NotifyAsync(NotificationFormat.Slack, "denied", 1, "https://console.test");
        await NotifyAsync(NotificationFormat.Json, "denied", 1, "https://console.test");

        Assert.EndsWith(
            $"```\n<{commitUrl}|Commit aaaaaaaa>\n<{TopicUrl}|KafkaTopic/streaming/t0>",
            (await _receiver.NextAsync()).Field("text"),
            StringComparison.Ordinal
        );
        var json = JsonElement.Parse((await _receiver.NextAsync()).Body);
        Assert.Equal(commitUrl, json.GetProperty("commitUrl").GetString());
        Assert.Equal(TopicUrl, json.GetProperty("problems")[0].GetProperty("url").GetString());
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("http://localhost:8080/", true)]
    [InlineData("console.test", false)]
    [InlineData("https://ada:s3cret@console.test", false)]
    [InlineData("https://console.test/?a|b>", false)]
    public void Console_URL_is_validated(string url, bool isValid)
    {
        var result = new ConsoleLinkOptionsValidator().Validate(null, new ConsoleLinkOptions { Url = url });

        Assert.Equal(isValid, result.Succeeded);
        Assert.DoesNotContain("s3cret", result.FailureMessage ?? "", StringComparison.Ordinal);
    }

    private static Notification CreateNotification(string message, int count)
    {
        var problems = Enumerable
            .Range(0, count)
            .Select(index => ResourceKey.Of("KafkaTopic", "streaming", $"t{index}"))
            .Select(key => new Problem(ProblemType.Failed, key, "RefusedByKafka", message));
        return Notification.Of(World.Commit.Source, World.Commit, [.. problems], DateTimeOffset.UnixEpoch);
    }

    private Task NotifyAsync(NotificationFormat format, string message, int count, string? consoleUrl = null) =>
        new NotificationClient(
            format,
            _ => _receiver.ReadSecretAsync($"{_receiver.Url}/hook"),
            Http,
            ConsoleLinks.Of(consoleUrl)
        ).SendAsync(CreateNotification(message, count), default);

    private Task SetStatusAsync(GitProvider provider, CommitStatus status)
    {
        var spec = new CommitStatusSpec
        {
            Provider = provider,
            TargetUrl = "https://wiki.test/{namespace}/{source}/{commit}?b={branch}",
        };
        var client = new CommitStatusClient(
            World.Commit.Source,
            $"{_receiver.Url}/team/kafka.git",
            spec,
            (_, _) => _receiver.ReadSecretAsync("t0ken"),
            Http
        );
        return client.SendAsync(status, default);
    }
}
