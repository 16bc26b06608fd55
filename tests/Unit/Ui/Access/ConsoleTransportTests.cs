using System.Net;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Ui.Hosting;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>Tests that the cookies and tokens of the in-cluster console cross no network without TLS.</summary>
public sealed class ConsoleTransportTests
{
    [Fact]
    public async Task Request_that_reached_the_proxy_over_HTTP_gets_no_page()
    {
        await using var console = await HostedConsole.StartAsync();
        using var browser = await console.SignInAsync("ada@example.com", "admins");
        browser.Headers["X-Forwarded-Proto"] = "https, http";
        Assert.Equal(HttpStatusCode.OK, (await browser.SendAsync("/commits")).Status);
        browser.Headers["X-Forwarded-Proto"] = "http";

        var page = await browser.SendAsync("/commits?q=a");
        browser.Headers["Authorization"] = "Bearer token";
        var api = await browser.SendAsync("/api/v1/commits");

        Assert.Equal(($"{HostedConsole.Url}/commits?q=a", ""), (page.Location?.AbsoluteUri, page.Body));
        Assert.Equal(HttpStatusCode.Forbidden, api.Status);
    }

    [Theory]
    [InlineData("192.0.2.1", false, false)]
    [InlineData("192.0.2.1", true, true)]
    [InlineData("::ffff:127.0.0.1", false, true)]
    public async Task Plain_HTTP_is_served_only_to_loopback_unless_it_is_allowed(
        string peer,
        bool allows,
        bool isServed
    )
    {
        await using var console = await HostedConsole.StartAsync(
            "--url=http://localhost:8080",
            $"--Console:AllowCleartext={allows}"
        );
        var context = new DefaultHttpContext { Request = { Scheme = "http" } };
        context.Connection.RemoteIpAddress = IPAddress.Parse(peer);

        await console.Get<PortRouter>().InvokeAsync(context, _ => Task.CompletedTask);

        Assert.Equal(isServed ? 200 : 403, context.Response.StatusCode);
    }

    [Fact]
    public async Task Certificate_is_served_kept_while_its_files_are_invalid_and_renewed()
    {
        using var folder = new TempFolder("certificate");
        var (certificate, key) = (folder.File("tls.crt"), folder.File("tls.key"));
        using var first = new CertificateAuthority("first");
        using var second = new CertificateAuthority("second");
        first.WriteServerCertificate(certificate, key);
        await using var console = await HostedConsole.StartAsync(
            $"--Console:CertificateFile={certificate}",
            $"--Console:KeyFile={key}"
        );

        await AssertServesAsync(first);
        await File.WriteAllTextAsync(key, "");
        await AssertServesAsync(first);
        second.WriteServerCertificate(certificate, key);
        await AssertServesAsync(second);

        async Task AssertServesAsync(CertificateAuthority ca)
        {
            using var client = ca.CreateHttpClient();
            using var response = await client.GetAsync(
                new Uri($"https://{console.Replica.Port.Address}/api/v1/commits")
            );
            Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        }
    }
}
