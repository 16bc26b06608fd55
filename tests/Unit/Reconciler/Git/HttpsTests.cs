using GitOpsKafka.Tests.Support.Git;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class HttpsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly OriginRepository _origin;
    private readonly GitServerCa _ca = new();

    public HttpsTests()
    {
        _origin = new OriginRepository(_folder.Folder("platform.git"));
        _origin.Commit("main", ("orders.yaml", "orders"));
    }

    private string CaFile => _folder.File("ca.pem", _ca.Pem);

    [Fact]
    public async Task Source_tracks_a_repository_over_https_with_a_private_ca_and_a_password()
    {
        using var server = await GitServer.StartAsync(_folder.Path, _ca.Issue("localhost"), "reader:s3cret");
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options =>
        {
            options.CaFile = CaFile;
            options.Username = "reader";
            options.PasswordFile = _folder.File("password", "s3cret\n");
        });
        await fixture.ReadAsync();
        _origin.Commit("main", ("orders.yaml", "more orders"));

        var revision = await fixture.ReadAsync();

        Assert.Equal(["orders.yaml=more orders"], fixture.Files);
        Assert.Equal(2, revision.Commit.Sequence);
        Assert.DoesNotContain(fixture.Log.Lines, line => line.Contains("s3cret", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Unchanged_branch_takes_one_request()
    {
        using var server = await GitServer.StartAsync(_folder.Path);
        using var fixture = new GitSourceFixture(server.Url("platform.git"));
        var first = await fixture.ReadAsync();
        var before = server.RequestCount;

        Assert.Same(first, await fixture.ReadAsync());
        Assert.Equal(before + 1, server.RequestCount);
    }

    [Fact]
    public async Task New_commit_takes_two_requests()
    {
        AddManyCommits();
        using var server = await GitServer.StartAsync(_folder.Path);
        using var fixture = new GitSourceFixture(server.Url("platform.git"));
        await fixture.ReadAsync();
        _origin.Commit("main", ("orders.yaml", "more orders"));
        var before = server.RequestCount;

        await fixture.ReadAsync();

        Assert.Equal(before + 2, server.RequestCount);
        Assert.Equal(["orders.yaml=more orders"], fixture.Files);
    }

    /// <summary>The recreated repository shares no commits with the local clone.</summary>
    [Fact]
    public async Task Source_tracks_a_recreated_repository_with_the_existing_clone()
    {
        AddManyCommits();
        using var server = await GitServer.StartAsync(_folder.Path);
        using var fixture = new GitSourceFixture(server.Url("platform.git"));
        await fixture.ReadAsync();
        Directory.Delete(_origin.Path, recursive: true);
        using var recreated = new OriginRepository(_origin.Path);
        recreated.Commit("main", ("orders.yaml", "orders anew"));

        await fixture.ReadAsync();

        Assert.Equal(["orders.yaml=orders anew"], fixture.Files);
        Assert.DoesNotContain(fixture.Log.Lines, line => line.Contains("was recreated", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Interrupted_fetch_is_reported_and_the_next_poll_succeeds()
    {
        using var server = await GitServer.StartAsync(_folder.Path);
        server.OnFetch = async context =>
        {
            context.Response.ContentType = "application/x-git-upload-pack-result";
            await context.Response.WriteAsync("0008NAK\n");
            await context.Response.Body.FlushAsync();
            context.Abort();
        };
        using var fixture = new GitSourceFixture(server.Url("platform.git"));

        var failure = await fixture.AssertReadFailsAsync();
        server.OnFetch = null;

        Assert.Equal("Unreachable", failure.Reason);
        Assert.True((await fixture.ReadAsync()).IsValid);
    }

    [Fact]
    public async Task Forbidden_fetch_is_reported_as_an_authentication_failure()
    {
        using var server = await GitServer.StartAsync(_folder.Path);
        server.OnFetch = context => Task.FromResult(context.Response.StatusCode = 403);
        using var fixture = new GitSourceFixture(server.Url("platform.git"));

        Assert.Equal("AuthenticationFailed", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Fact]
    public async Task Stalled_fetch_times_out()
    {
        using var server = await GitServer.StartAsync(_folder.Path);
        server.OnFetch = async context =>
        {
            context.Response.ContentType = "application/x-git-upload-pack-result";
            await context.Response.WriteAsync("0008NAK\n");
            await context.Response.Body.FlushAsync();
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ContinueWith(_ => { }, TaskScheduler.Default);
        };
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options =>
            options.Timeout = TimeSpan.FromSeconds(1)
        );

        Assert.Equal("Timeout", (await fixture.AssertReadFailsAsync()).Reason);
        server.OnFetch = null;
        Assert.True((await fixture.ReadAsync()).IsValid);
    }

    [Fact]
    public async Task Slow_fetch_that_makes_progress_may_take_longer_than_the_timeout()
    {
        using var server = await GitServer.StartAsync(_folder.Path);
        server.FetchPause = TimeSpan.FromSeconds(0.6);
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options =>
            options.Timeout = TimeSpan.FromSeconds(4)
        );

        Assert.True((await fixture.ReadAsync()).IsValid);
    }

    [Theory]
    [InlineData("0016ERR out of memory\n")]
    [InlineData("0008NAK\n0013\u0003out of memory\n")]
    public async Task Fetch_error_includes_the_message_from_the_server(string response)
    {
        using var server = await GitServer.StartAsync(_folder.Path);
        server.OnFetch = context =>
        {
            context.Response.ContentType = "application/x-git-upload-pack-result";
            return context.Response.WriteAsync(response);
        };
        using var fixture = new GitSourceFixture(server.Url("platform.git"));

        Assert.Contains("the server reported \"out of memory\"", (await fixture.AssertReadFailsAsync()).Message);
    }

    [Theory]
    [InlineData(null, "ada@example.com")]
    [InlineData("reader", "reader")]
    public async Task User_name_in_the_url_applies_unless_one_is_configured(string? configured, string expected)
    {
        using var server = await GitServer.StartAsync(_folder.Path, _ca.Issue("localhost"), $"{expected}:s3cret");
        var url = server.Url("platform.git");
        using var fixture = new GitSourceFixture(url.Insert("https://".Length, "ada%40example.com@"), options =>
        {
            options.CaFile = CaFile;
            options.Username = configured;
            options.PasswordFile = _folder.File("password", "s3cret");
        });

        Assert.Equal(url, (await fixture.ReadAsync()).Commit.Repository);
    }

    [Fact]
    public async Task Certificate_from_an_unknown_ca_is_rejected()
    {
        using var server = await GitServer.StartAsync(_folder.Path, _ca.Issue("localhost"));
        using var fixture = new GitSourceFixture(server.Url("platform.git"));

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal("CertificateInvalid", failure.Reason);
        Assert.Contains("CaFile", failure.Message);
    }

    [Theory]
    [InlineData("elsewhere.example.com", 30)]
    [InlineData("localhost", -1)]
    public async Task Certificate_that_is_expired_or_for_another_host_is_rejected(string host, int daysLeft)
    {
        using var server = await GitServer.StartAsync(_folder.Path, _ca.Issue(host, daysLeft));
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options => options.CaFile = CaFile);

        Assert.Equal("CertificateInvalid", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Fact]
    public async Task Certificate_from_a_ca_other_than_the_configured_one_is_rejected()
    {
        using var server = await GitServer.StartAsync(_folder.Path, new GitServerCa().Issue("localhost"));
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options => options.CaFile = CaFile);

        Assert.Equal("CertificateInvalid", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Fact]
    public async Task Authentication_failure_does_not_reveal_the_credentials()
    {
        using var server = await GitServer.StartAsync(_folder.Path, _ca.Issue("localhost"), "reader:right");
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options =>
        {
            options.CaFile = CaFile;
            options.TokenFile = _folder.File("token", "wr0ng-token");
        });

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal("AuthenticationFailed", failure.Reason);
        Assert.DoesNotContain("wr0ng", failure.ToString());
        Assert.DoesNotContain(Convert.ToBase64String("git:wr0ng-token"u8), failure.ToString());
    }

    [Fact]
    public async Task Bearer_token_reaches_only_its_server_and_no_log()
    {
        using var server = await GitServer.StartAsync(_folder.Path, _ca.Issue("localhost"));
        using var other = await GitServer.StartAsync(_folder.Path, _ca.Issue("localhost"));
        server.BearerToken = "BBDC-s3cret+/";
        server.MovedTo = other.Url("platform.git");
        using var accepted = CreateFixture("platform.git", "BBDC-s3cret+/");
        using var moved = CreateFixture("moved.git", "BBDC-s3cret+/");
        using var revoked = CreateFixture("platform.git", "BBDC-s3cretRevoked");

        await accepted.ReadAsync();
        var redirect = await moved.AssertReadFailsAsync();
        var rejection = await revoked.AssertReadFailsAsync();

        Assert.Equal(["orders.yaml=orders"], accepted.Files);
        Assert.Equal(("RepositoryMoved", 0), (redirect.Reason, other.RequestCount));
        Assert.Equal("AuthenticationFailed", rejection.Reason);
        string[] output =
        [
            $"{redirect}",
            $"{rejection}",
            .. accepted.Log.Lines,
            .. moved.Log.Lines,
            .. revoked.Log.Lines,
        ];
        Assert.DoesNotContain(output, line => line.Contains("s3cret", StringComparison.Ordinal));

        GitSourceFixture CreateFixture(string repository, string token) => new(server.Url(repository), options =>
            {
                options.CaFile = CaFile;
                options.TokenFile = _folder.File($"token-{token.Length}", token);
            });
    }

    [Fact]
    public async Task Rotated_token_is_used_on_the_next_poll()
    {
        using var server = await GitServer.StartAsync(_folder.Path, _ca.Issue("localhost"), "git:new");
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options =>
        {
            options.CaFile = CaFile;
            options.TokenFile = _folder.File("token", "old");
        });
        await fixture.AssertReadFailsAsync();
        _folder.File("token", "new");

        Assert.True((await fixture.ReadAsync()).IsValid);
    }

    [Fact]
    public async Task Missing_credentials_file_is_reported()
    {
        using var fixture = new GitSourceFixture("https://localhost/platform.git", options =>
            options.TokenFile = Path.Combine(_folder.Path, "absent")
        );

        Assert.Equal("AuthenticationFailed", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Theory]
    [InlineData("nowhere.git", "RepositoryNotFound")]
    [InlineData("moved.git", "RepositoryMoved")]
    public async Task Missing_or_moved_repository_is_reported(string name, string reason)
    {
        using var server = await GitServer.StartAsync(_folder.Path);
        using var fixture = new GitSourceFixture(server.Url(name));

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal(reason, failure.Reason);
        if (reason == "RepositoryMoved")
            Assert.EndsWith(
                "has moved to https://git.example.com/new.git: set Url to the new location",
                failure.Message
            );
    }

    [Fact]
    public async Task Empty_repository_is_reported_over_http()
    {
        using var empty = new OriginRepository(_folder.Folder("empty.git"));
        using var server = await GitServer.StartAsync(_folder.Path);
        using var fixture = new GitSourceFixture(server.Url("empty.git"));

        Assert.Equal("RepositoryEmpty", (await fixture.AssertReadFailsAsync()).Reason);
    }

    public void Dispose()
    {
        _origin.Dispose();
        _folder.Dispose();
        _ca.Dispose();
    }

    private void AddManyCommits()
    {
        foreach (var change in Enumerable.Range(1, 30))
            _origin.Commit("main", ("orders.yaml", $"orders {change}"));
    }
}
