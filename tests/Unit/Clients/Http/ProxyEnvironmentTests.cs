using System.Net;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Tests.Unit.Clients.Http;

/// <summary>Tests only the selection of the proxy. No test connects to these addresses.</summary>
public sealed class ProxyEnvironmentTests
{
    [Theory]
    [InlineData("*", "https://api.example.com", true)]
    [InlineData("localhost, 10.96.0.0/12 ,.svc", "https://10.100.0.1", true)]
    [InlineData("10.96.0.1/12", "https://10.111.255.255", true)]
    [InlineData("10.96.0.0/12", "https://10.112.0.1", false)]
    [InlineData("10.96.0.0/33,10/8,/,:443,.", "https://10.96.0.1", false)]
    [InlineData("0.0.0.0/0", "https://api.example.com", false)]
    [InlineData("fd00::/8", "https://[fd00:10:96::1]:6443", true)]
    [InlineData("fd00::/8", "https://10.96.0.1", false)]
    [InlineData("fd00:0::1", "https://[fd00::1]", true)]
    [InlineData("[fd00::1]:6443", "https://[fd00::1]:6443", true)]
    [InlineData("10.96.0.1:443", "https://10.96.0.1", true)]
    [InlineData("10.96.0.1:443", "https://10.96.0.1:6443", false)]
    [InlineData("example.com", "https://example.com", true)]
    [InlineData("EXAMPLE.com", "https://api.example.com", true)]
    [InlineData("example.com", "https://badexample.com", false)]
    [InlineData(".example.com", "https://api.example.com", true)]
    [InlineData("*.example.com", "https://api.example.com", true)]
    [InlineData("*.example.com", "https://example.com", false)]
    [InlineData("example.com:6443", "https://api.example.com:6443", true)]
    [InlineData("example.com:6443", "https://api.example.com", false)]
    public void No_proxy_follows_the_syntax_of_Go(string list, string server, bool isDirect)
    {
        var variables = Variables(("HTTPS_PROXY", "proxy.example.net:3128"), ("no_proxy", list));

        Assert.Equal(isDirect, ProxyEnvironment.ForKubernetes(new Uri(server), variables) is null);
        Assert.Equal(isDirect, ProxyEnvironment.ForGit(new Uri(server), variables) is null);
    }

    [Fact]
    public void Kubectl_and_git_keep_their_own_conventions()
    {
        var variables = Variables(("HTTPS_PROXY", "upper:1"), ("https_proxy", "lower:2"), ("NO_PROXY", ".example.com"));

        Assert.Equal("upper", ProxyEnvironment.ForKubernetes(new Uri("https://example.com"), variables)?.Address.Host);
        Assert.Null(ProxyEnvironment.ForKubernetes(new Uri("https://127.0.0.1:6443"), variables));
        Assert.Null(ProxyEnvironment.ForGit(new Uri("https://example.com"), variables));
        Assert.Equal("lower", ProxyEnvironment.ForGit(new Uri("https://example.org"), variables)?.Address.Host);
        Assert.Null(ProxyEnvironment.ForGit(new Uri("http://example.org"), variables));
    }

    [Fact]
    public void Proxy_address_does_not_contain_the_password()
    {
        var proxy = ProxyServer.TryParse("socks5h://ada:s3%40cret@proxy.example.net")!;

        Assert.Equal("socks5://proxy.example.net:1080/", proxy.Address.ToString());
        Assert.Equal("s3@cret", Assert.IsType<NetworkCredential>(proxy.Credentials).Password);
    }

    private static Func<string, string?> Variables(params (string Name, string Value)[] variables) =>
        name => Array.Find(variables, variable => variable.Name == name).Value;
}
