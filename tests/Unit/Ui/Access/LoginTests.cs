using System.Net;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Tests.Support.Consoles;
using GitOpsKafka.Ui.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>Tests the login and the session of the in-cluster console against a loopback OIDC issuer.</summary>
public sealed class LoginTests
{
    private const string Page = "/commits";
    private const string Api = "/api/v1/commits";

    [Fact]
    public async Task Login_returns_to_the_page_and_the_session_ends_with_the_token()
    {
        await using var console = await HostedConsole.StartAsync();
        using var browser = new Browser(console);
        browser.Headers["X-Forwarded-Host"] = "other.example.com";

        var page = await browser.NavigateAsync($"{Page}?q=a%20b");

        Assert.Equal(HttpStatusCode.OK, page.Status);
        Assert.Equal($"{HostedConsole.Url}{Page}?q=a%20b", page.Url.AbsoluteUri);
        Assert.Contains("ada@example.com", page.Body, StringComparison.Ordinal);
        Assert.Contains("Strict-Transport-Security", page.Headers, StringComparison.Ordinal);
        Assert.Matches(
            "^__Host-gitopskafka-session=[^;]+; path=/; secure; samesite=lax; httponly$",
            browser.SetCookies[^1]
        );
        Assert.All(console.Rbac.Reviews, review =>
        {
            Assert.Equal(("ada@example.com", "list"), (review.User, review.Verb));
            Assert.Equal(["oidc:admins", "system:authenticated"], review.Groups.AsEnumerable());
        });

        console.Time.Advance(console.Issuer.TokenLifetime - TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.OK, (await browser.SendAsync(Api)).Status);
        console.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.Unauthorized, (await browser.SendAsync(Api)).Status);
        Assert.Equal(HttpStatusCode.OK, (await browser.NavigateAsync(Page)).Status);
        AssertNoSecretIsLogged(console, browser);
    }

    [Fact]
    public async Task Replicas_with_the_same_key_share_logins_and_sessions()
    {
        await using var console = await HostedConsole.StartAsync();
        using var browser = new Browser(console);
        var callback = (await browser.NavigateAsync(Page, stopAt: "/login/callback")).Location!;

        await console.StartReplicaAsync();
        Assert.Equal(HttpStatusCode.OK, (await browser.NavigateAsync(callback.AbsoluteUri)).Status);
        await console.StartReplicaAsync();
        Assert.Equal(HttpStatusCode.OK, (await browser.SendAsync(Api)).Status);

        await File.WriteAllTextAsync(console.SessionKeyFile, new string('x', 32));
        await console.StartReplicaAsync();
        Assert.Equal(HttpStatusCode.Unauthorized, (await browser.SendAsync(Api)).Status);
    }

    [Fact]
    public async Task Logout_ends_the_session_unless_another_site_requests_it()
    {
        await using var console = await HostedConsole.StartAsync();
        using var browser = await console.SignInAsync("ada@example.com", "admins");

        browser.Headers["Sec-Fetch-Site"] = "same-site";
        Assert.Equal(HttpStatusCode.Forbidden, (await browser.SendAsync("/logout", HttpMethod.Post)).Status);
        Assert.Equal(HttpStatusCode.NotFound, (await browser.SendAsync("/logout")).Status);
        Assert.Equal(HttpStatusCode.NotFound, (await browser.SendAsync("/signout-oidc")).Status);
        Assert.Equal(HttpStatusCode.OK, (await browser.SendAsync(Api)).Status);

        browser.Headers["Sec-Fetch-Site"] = "same-origin";
        var page = await browser.SendAsync("/logout", HttpMethod.Post);

        Assert.Contains("Signed out", page.Body, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Unauthorized, (await browser.SendAsync(Api)).Status);
    }

    [Fact]
    public async Task Invalid_tokens_give_neither_a_session_nor_access_to_the_API()
    {
        await using var console = await HostedConsole.StartAsync("--Oidc:RequiredClaims:hd=example.com");
        var issuer = console.Issuer;
        var now = console.Time.GetUtcNow().ToUnixTimeSeconds();
        using var otherKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        JsonObject Admin(string claim = "hd", JsonNode? value = null)
        {
            var claims = OidcIssuer.Claims("ada@example.com", "admins");
            claims["hd"] = "example.com";
            claims[claim] = value ?? "example.com";
            return claims;
        }

        string WithOtherSignature(string token) =>
            token[..token.LastIndexOf('.')] + "." + issuer.CreateToken(Admin(), key: otherKey).Split('.')[2];
        Func<string, string> unchanged = token => token;
        (string Name, JsonObject Claims, Func<string, string> Rewrite)[] cases =
        [
            ("valid", Admin(), unchanged),
            ("expired", Admin("exp", now), unchanged),
            ("not valid yet", Admin("nbf", now + 600), unchanged),
            ("other audience", Admin("aud", "grafana"), unchanged),
            ("other issuer", Admin("iss", $"{issuer.Url}/other"), unchanged),
            ("other organization", Admin("hd", "example.org"), unchanged),
            ("unverified email", Admin("email_verified", false), unchanged),
            ("reserved name", Admin("email", "system:admin"), unchanged),
            ("unsigned", Admin(), OidcIssuer.WithoutSignature),
            ("wrong signature", Admin(), WithOtherSignature),
            ("not a token", Admin(), _ => "not-a-token"),
        ];

        foreach (var (name, claims, rewrite) in cases)
        {
            (issuer.User, issuer.RewriteToken) = (claims, rewrite);
            using var browser = new Browser(console);
            using var script = new Browser(console);
            script.Headers["Authorization"] = $"Bearer {rewrite(issuer.CreateToken(claims))}";

            var page = await browser.NavigateAsync(Page);
            var json = await script.SendAsync(Api);

            var expected =
                name == "valid"
                    ? (name, HttpStatusCode.OK, 1, HttpStatusCode.OK)
                    : (name, HttpStatusCode.Forbidden, 0, HttpStatusCode.Unauthorized);
            Assert.Equal(expected, (name, page.Status, browser.SessionCookies.Count, json.Status));
            Assert.Equal(HttpStatusCode.Redirect, (await script.SendAsync(Page)).Status);
            AssertNoSecretIsLogged(console, browser);
        }
    }

    [Fact]
    public async Task Callback_works_only_in_the_browser_that_started_the_login()
    {
        await using var console = await HostedConsole.StartAsync();
        using var first = new Browser(console);
        using var second = new Browser(console);
        var callback = (await first.NavigateAsync(Page, stopAt: "/login/callback")).Location!;

        var page = await second.NavigateAsync(callback.AbsoluteUri);
        var denied = await first.NavigateAsync($"{callback.AbsoluteUri}&error=failed&error_description=Call-us");

        Assert.Equal((HttpStatusCode.Forbidden, HttpStatusCode.Forbidden), (page.Status, denied.Status));
        Assert.Empty(first.SessionCookies.Concat(second.SessionCookies));
        Assert.DoesNotContain("Call-us", denied.Body, StringComparison.Ordinal);
        Assert.All(console.Issuer.Issued, code => Assert.DoesNotContain(code, page.Body, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Login_returns_only_to_a_page_of_the_console()
    {
        await using var console = await HostedConsole.StartAsync();

        foreach (
            var target in new[] { "https://example.org", "//example.org", "/\\example.org", "/\t/example.org", "" }
        )
        {
            using var browser = new Browser(console);
            var start = await browser.NavigateAsync($"/login?return={Uri.EscapeDataString(target)}", "/login/callback");

            var callback = await browser.SendAsync(start.Location!.AbsoluteUri);

            Assert.Equal($"{HostedConsole.Url}/", callback.Location?.AbsoluteUri);
        }
    }

    [Fact]
    public async Task Hundreds_of_groups_fit_in_the_session_and_a_pattern_selects_from_thousands()
    {
        await using var console = await HostedConsole.StartAsync();
        static IEnumerable<string> Groups(int count) =>
            Enumerable.Range(0, count).Select(_ => Guid.NewGuid().ToString()).Append("admins");

        using var many = await console.SignInAsync("ada@example.com", Groups(200));
        Assert.Equal(HttpStatusCode.OK, (await many.SendAsync(Api)).Status);
        // The default limit of nginx for one request header.
        Assert.InRange(many.SessionCookies.Sum(cookie => cookie.ToString().Length), 4096, 8000);

        console.Issuer.User = OidcIssuer.Claims("ada@example.com", Groups(2000));
        using var tooMany = new Browser(console);
        Assert.Contains("Oidc:GroupsPattern", (await tooMany.NavigateAsync(Page)).Body, StringComparison.Ordinal);
        Assert.Empty(tooMany.SessionCookies);

        await console.StartReplicaAsync("--Oidc:GroupsPattern=^admins$");
        Assert.Equal(HttpStatusCode.OK, (await tooMany.NavigateAsync(Page)).Status);
    }

    [Fact]
    public async Task Client_secret_can_be_rotated_or_absent()
    {
        await using var console = await HostedConsole.StartAsync();
        using var browser = new Browser(console);
        console.Issuer.ClientSecret = "rotated-client-secret";

        Assert.Equal(HttpStatusCode.Forbidden, (await browser.NavigateAsync(Page)).Status);
        Assert.Contains("invalid_client", console.Log, StringComparison.Ordinal);
        await File.WriteAllTextAsync(console.ClientSecretFile, console.Issuer.ClientSecret);
        Assert.Equal(HttpStatusCode.OK, (await browser.NavigateAsync(Page)).Status);
        AssertNoSecretIsLogged(console, browser);

        console.Issuer.ClientSecret = "";
        await console.StartReplicaAsync("--oidc-client-secret-file=");
        using var other = await console.SignInAsync("ada@example.com", "admins");
    }

    [Theory]
    [InlineData("client_secret_basic", "", true)]
    [InlineData("client_secret_basic client_secret_post", "", false)]
    [InlineData("client_secret_basic client_secret_post", "client_secret_basic", true)]
    [InlineData("client_secret_basic", "client_secret_post", false)]
    public async Task Client_secret_is_sent_as_configured_or_discovered(string listed, string configured, bool isBasic)
    {
        await using var console = await HostedConsole.StartAsync($"--Oidc:ClientAuthMethod={configured}");
        using var browser = new Browser(console);
        console.Issuer.AuthMethods = listed.Split(' ');
        console.Issuer.RequiresBasic = isBasic;
        console.Issuer.ClientSecret = "secret with:reserved+characters%";
        console.Issuer.User = OidcIssuer.Claims("ada@example.com", "admins");
        await File.WriteAllTextAsync(console.ClientSecretFile, console.Issuer.ClientSecret);

        Assert.Equal(HttpStatusCode.OK, (await browser.NavigateAsync(Page)).Status);
        AssertNoSecretIsLogged(console, browser);
    }

    [Fact]
    public async Task Provider_with_an_untrusted_certificate_is_reported()
    {
        await using var console = await HostedConsole.StartAsync("--Oidc:CaCertificate=");
        using var browser = new Browser(console);

        var page = await browser.NavigateAsync(Page);
        browser.Headers["Authorization"] = $"Bearer {console.Issuer.CreateToken(console.Issuer.User)}";

        Assert.Equal(HttpStatusCode.BadGateway, page.Status);
        Assert.Matches("The login .* failed: .*certificate", console.Log);
        Assert.Equal(HttpStatusCode.Unauthorized, (await browser.SendAsync(Api)).Status);
    }

    [Fact]
    public async Task New_route_needs_a_login_and_a_permission_and_accepts_no_write()
    {
        await using var console = await HostedConsole.CreateAsync();
        console.Rbac.Bind("ada@example.com", @namespace: null);
        console.MapMore = application => application.Map("/new", context => context.Response.WriteAsync("new data"));
        await console.StartReplicaAsync();
        using var anonymous = new Browser(console);
        using var stranger = await console.SignInAsync("eve@example.com", "sales");
        using var ada = await console.SignInAsync("ada@example.com");

        Assert.Equal("/login", (await anonymous.SendAsync("/new")).Location?.AbsolutePath);
        var denial = await stranger.SendAsync("/new");
        Assert.Equal(HttpStatusCode.Forbidden, denial.Status);
        Assert.Contains("user eve@example.com with the groups oidc:sales", denial.Body, StringComparison.Ordinal);
        Assert.DoesNotContain("data-live-url", denial.Body, StringComparison.Ordinal);
        Assert.Equal("new data", (await ada.SendAsync("/new")).Body);
        var head = await ada.SendAsync(Page, HttpMethod.Head);
        Assert.Equal((HttpStatusCode.OK, ""), (head.Status, head.Body));
        foreach (var method in new[] { HttpMethod.Post, HttpMethod.Put, HttpMethod.Delete, HttpMethod.Options })
            Assert.Equal(HttpStatusCode.MethodNotAllowed, (await ada.SendAsync("/new", method)).Status);
    }

    [Fact]
    public async Task Liveness_and_metrics_are_only_on_the_health_port()
    {
        await using var console = await HostedConsole.StartAsync();
        using var browser = await console.SignInAsync("ada@example.com", "admins");
        using var probe = new HttpClient { BaseAddress = new Uri($"http://{console.Replica.HealthPort.Address}") };

        Assert.Equal("ok", await probe.GetStringAsync(new Uri("/readyz", UriKind.Relative)));
        Assert.Matches(
            """gitopskafka_console_logins_total\{.*result="success".*\} \d""",
            await probe.GetStringAsync(new Uri("/metrics", UriKind.Relative))
        );
        foreach (var path in new[] { "/metrics", "/METRICS/", "/healthz" })
            Assert.Equal(HttpStatusCode.NotFound, (await browser.SendAsync(path)).Status);
        foreach (var path in new[] { "/", Api, "/login", "/login/callback" })
        {
            using var response = await probe.GetAsync(new Uri(path, UriKind.Relative));
            Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        }
    }

    [Theory]
    [InlineData(null, HttpStatusCode.OK)]
    [InlineData("the API server is unreachable", HttpStatusCode.ServiceUnavailable)]
    public async Task Port_of_the_pages_reports_readiness_without_a_reason(string? failure, HttpStatusCode status)
    {
        await using var console = await HostedConsole.CreateAsync();
        console.AddMore = services => services.AddSingleton(new ReadinessCheck("example", () => failure));
        await console.StartReplicaAsync();
        using var loadBalancer = new Browser(console);

        var reply = await loadBalancer.SendAsync("/readyz");

        Assert.Equal((status, ""), (reply.Status, reply.Body));
    }

    [Fact]
    public async Task Process_does_not_start_without_OIDC()
    {
        await using var application = ConsoleHost.Create([]);

        var failure = await Assert.ThrowsAsync<AggregateException>(() =>
            application.Services.ValidateOptionsAsync(CancellationToken.None)
        );

        foreach (var flag in new[] { "--oidc-issuer-url", "--oidc-client-id", "--session-key-file", "--url" })
            Assert.Contains($"Set {flag}", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unsafe_configuration_is_rejected()
    {
        await using var console = await HostedConsole.CreateAsync();
        (string Flag, string Key)[] cases =
        [
            ("--url=http://console.example.com", "Console:Url"),
            ("--url=https://example.com/console", "Console:Url"),
            ("--oidc-issuer-url=http://127.0.0.1", "Oidc:IssuerUrl"),
            ($"--session-key-file={console.ClientSecretFile}", "at least 32 characters"),
            ($"--oidc-client-secret-file={console.ClientSecretFile}.missing", "Oidc:ClientSecretFile"),
            ("--Oidc:CaCertificate=ca.crt", "Oidc:CaCertificate"),
            ("--Oidc:GroupsPattern=(", "Oidc:GroupsPattern"),
            ("--listen=0.0.0.0:8080", "Console:AllowCleartext"),
            ($"--Console:CertificateFile={console.ClientSecretFile}", "must name a PEM certificate"),
            ("--Console:MaxEvents=10", "Console:MaxEvents"),
            ("--Console:LocalAccessReviews=true", "Set --namespace"),
        ];

        foreach (var (flag, key) in cases)
        {
            var failure = await Assert.ThrowsAsync<OptionsValidationException>(() => console.StartReplicaAsync(flag));
            Assert.Contains(key, failure.Message, StringComparison.Ordinal);
        }
    }

    private static void AssertNoSecretIsLogged(HostedConsole console, Browser browser)
    {
        var log = console.Log;
        var secrets = console
            .Issuer.Issued.SelectMany(token => token.Split('.'))
            .Concat(browser.SessionCookies.Select(cookie => cookie.Value))
            .Concat([console.Issuer.ClientSecret, HostedConsole.SessionKey]);
        Assert.All(secrets, secret => Assert.DoesNotContain(secret, log, StringComparison.Ordinal));
    }
}
