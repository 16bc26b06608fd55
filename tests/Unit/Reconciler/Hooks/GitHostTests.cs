using System.Security.Cryptography;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Hooks;

namespace GitOpsKafka.Tests.Unit.Reconciler.Hooks;

/// <summary>Sends webhooks with the headers and payload structure of each Git host.</summary>
public sealed class GitHostTests
{
    private const string Uuid = "0b7f6c1e-52d4-4b0a-9a47-3f1d2c8e7a90";

    private const string GitLab = """
        {"object_kind": "push", "ref": "refs/heads/main", "project": {"path_with_namespace": "contoso/payments"},
         "repository": {"name": "Payment Topics", "url": "git@gitlab.example.com:contoso/payments.git"}}
        """;

    private const string BitbucketCloud = """
        {"repository": {"name": "Payment Topics", "full_name": "contoso/payments"}, "push": {"changes": [
          {"old": null, "new": {"type": "tag", "name": "staging"}},
          {"old": {"type": "branch", "name": "main"}, "new": {"type": "branch", "name": "main"}}]}}
        """;

    private const string BitbucketDataCenter = """
        {"eventKey": "repo:refs_changed", "repository": {"slug": "payments", "name": "Payment Topics"}, "changes": [
          {"ref": {"id": "refs/heads/fix", "type": "BRANCH"}, "refId": "refs/heads/fix"},
          {"ref": {"id": "refs/heads/main", "type": "BRANCH"}, "refId": "refs/heads/main"}]}
        """;

    private const string AzureDevOps = $$$"""
        {"id": "{{{Uuid}}}", "eventType": "git.push", "publisherId": "tfs", "resource": {
          "refUpdates": [{"name": "refs/heads/main"}],
          "repository": {"name": "payments", "remoteUrl": "https://dev.azure.com/contoso/s/_git/payments"} } }
        """;

    public static TheoryData<string> Hosts { get; } =
    ["GitHub", "Gitea", "GitLab", "Bitbucket Cloud", "Bitbucket Data Center", "Azure DevOps"];

    [Theory]
    [MemberData(nameof(Hosts))]
    public async Task Push_triggers_one_reconciliation(string host)
    {
        using var receiver = new HookReceiverFixture();
        var (body, headers) = Request(host, HookReceiverFixture.Secret);

        Assert.Equal(202, (await receiver.SendAsync(body, headers)).Status);
        Assert.True(await receiver.WasTriggeredAsync());
        Assert.Equal((200, "already seen\n"), await receiver.SendAsync(body, headers));
        Assert.False(await receiver.WasTriggeredAsync());
    }

    [Theory]
    [MemberData(nameof(Hosts))]
    public async Task Wrong_secret_is_rejected_and_not_logged(string host)
    {
        using var receiver = new HookReceiverFixture();
        var (body, headers) = Request(host, "previous-s3cret");

        Assert.Equal(401, (await receiver.SendAsync(body, headers)).Status);
        Assert.False(await receiver.WasTriggeredAsync());
        Assert.DoesNotContain(receiver.Log.Lines, line => line.Contains("s3cret", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(GitLab)]
    [InlineData(BitbucketCloud)]
    [InlineData(BitbucketDataCenter)]
    [InlineData(AzureDevOps)]
    public void Push_selects_the_sources_of_its_repository_and_branch(string body)
    {
        Commit[] sources =
        [
            TrackedCommit("payments", "main"),
            TrackedCommit("payments", "staging"),
            TrackedCommit("orders", "main"),
        ];

        var triggered = PushTargets.Find(sources, commit => commit, PushEvent.Read(Encoding.UTF8.GetBytes(body)));

        Assert.Same(sources[0], Assert.Single(triggered));
    }

    [Theory]
    [InlineData("""{"ref": "refs/tags/v1.1.0"}""", "refs/tags/v1.0.0")]
    [InlineData("""{"push": {"changes": [{"old": {"type": "tag", "name": "v1.0.0"}}]}}""", "refs/tags/v1.0.0")]
    [InlineData("""{"ref": "refs/heads/main"}""", "main")]
    public void Only_a_pushed_tag_selects_the_sources_that_track_tags(string body, string expected)
    {
        Commit[] sources = [TrackedCommit("payments", "main"), TrackedCommit("payments", "refs/tags/v1.0.0")];

        var triggered = PushTargets.Find(sources, commit => commit, PushEvent.Read(Encoding.UTF8.GetBytes(body)));

        Assert.Equal(expected, Assert.Single(triggered).Branch);
    }

    [Theory]
    [InlineData(0, GitLab, 202)]
    [InlineData(-299, GitLab, 202)]
    [InlineData(-301, GitLab, 401)]
    [InlineData(301, GitLab, 401)]
    [InlineData(0, "{}", 401)]
    public async Task GitLab_signing_token_covers_id_time_and_body(int offsetSeconds, string sentBody, int status)
    {
        using var receiver = new HookReceiverFixture();
        var key = SHA256.HashData("signing token"u8);
        receiver.WriteSecret("whsec_" + Convert.ToBase64String(key));
        var timestamp = receiver.Time.GetUtcNow().ToUnixTimeSeconds() + offsetSeconds;
        var signature = HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"{Uuid}.{timestamp}.{GitLab}"));

        var response = await receiver.SendAsync(
            sentBody,
            ("webhook-id", Uuid),
            ("webhook-timestamp", $"{timestamp}"),
            ("webhook-signature", $"v1,b2xkIGtleQ== v1,{Convert.ToBase64String(signature)}"),
            ("X-Gitlab-Token", "an older secret token")
        );

        Assert.Equal(status, response.Status);
    }

    [Theory]
    [InlineData("X-Gitlab-Event-UUID")]
    [InlineData("X-Request-Id")]
    [InlineData("X-Hook-UUID")]
    public async Task Different_pushes_that_share_an_id_are_both_accepted(string header)
    {
        using var receiver = new HookReceiverFixture();
        (string, string)[] headers = [("X-Gitlab-Token", HookReceiverFixture.Secret), (header, Uuid)];
        await receiver.SendAsync("""{"after": "1"}""", headers);

        Assert.Equal(202, (await receiver.SendAsync("""{"after": "2"}""", headers)).Status);
    }

    [Fact]
    public async Task Bitbucket_connection_test_succeeds_unless_its_signature_is_wrong()
    {
        const string Ping = """{"test": true}""";
        using var receiver = new HookReceiverFixture();
        var key = ("X-Event-Key", "diagnostics:ping");

        Assert.Equal(200, (await receiver.SendAsync(Ping, key)).Status);
        Assert.Equal(
            401,
            (await receiver.SendAsync(Ping, key, ("X-Hub-Signature", HookReceiverFixture.Sign(Ping, "other")))).Status
        );
        Assert.False(await receiver.WasTriggeredAsync());
        Assert.Equal(
            202,
            (await receiver.SendAsync(Ping, key, ("X-Hub-Signature", HookReceiverFixture.Sign(Ping)))).Status
        );
    }

    [Theory]
    [InlineData("Authorization", "Basic")]
    [InlineData("Authorization", "Basic ???")]
    [InlineData("Authorization", "Basic Og==")]
    [InlineData("X-Gitlab-Token", "")]
    [InlineData("X-Hub-Signature", "sha1=2fd4e1c67a2d28fced849ee1bb76e7391b93eb12")]
    [InlineData("webhook-signature", "v1,")]
    public async Task Malformed_credentials_are_rejected(string header, string value)
    {
        using var receiver = new HookReceiverFixture();

        Assert.Equal(401, (await receiver.SendAsync(GitLab, (header, value))).Status);
    }

    private static (string Body, (string, string)[] Headers) Request(string host, string secret)
    {
        const string Push = """{"ref": "refs/heads/main", "repository": {"name": "payments"}}""";
        var sha1 = ("X-Hub-Signature", "sha1=" + new string('0', 40));
        var sha256 = ("X-Hub-Signature-256", HookReceiverFixture.Sign(Push, secret));
        var gitea = ("X-Gitea-Signature", HookReceiverFixture.Sign(Push, secret)["sha256=".Length..]);
        var login = Convert.ToBase64String(Encoding.UTF8.GetBytes("azure:" + secret));
        return host switch
        {
            "GitHub" => (Push, [sha1, sha256, ("X-GitHub-Delivery", Uuid)]),
            "Gitea" => (Push, [sha1, sha256, gitea, ("X-Gitea-Delivery", Uuid)]),
            "GitLab" => (GitLab, [("X-Gitlab-Token", secret), ("Idempotency-Key", Uuid)]),
            "Bitbucket Cloud" => Bitbucket(BitbucketCloud, "X-Request-UUID"),
            "Bitbucket Data Center" => Bitbucket(BitbucketDataCenter, "X-Request-Id"),
            _ => (AzureDevOps, [("Authorization", "Basic " + login)]),
        };

        (string, (string, string)[]) Bitbucket(string body, string idHeader) =>
            (body, [("X-Hub-Signature", HookReceiverFixture.Sign(body, secret)), (idHeader, Uuid)]);
    }

    private static Commit TrackedCommit(string name, string branch) =>
        new(
            ResourceKey.Of(GitSource.KindName, "streaming", $"{name}-{branch.Replace('/', '-')}"),
            $"git@git.example.com:contoso/{name}.git",
            branch,
            new string('1', 40),
            "",
            "",
            "",
            DateTimeOffset.UnixEpoch,
            1
        );
}
