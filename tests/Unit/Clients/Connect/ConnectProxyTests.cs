using System.Net;
using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Connect;

public sealed class ConnectProxyTests
{
    [Fact]
    public async Task Connect_requests_bypass_the_default_proxy()
    {
        var shop = ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop");
        await using var connect = await ApiServerFake.StartAsync((200, "{}"));
        await using var proxy = await ApiServerFake.StartAsync((200, "{}"));
        var original = HttpClient.DefaultProxy;
        HttpClient.DefaultProxy = new OneServerProxy(new Uri(connect.Address), new Uri(proxy.Address));
        try
        {
            var options = new KafkaAdminOptions { Bootstrap = { [shop.ToString()] = connect.Address } };
            using var connects = new ConnectApis(Options.Create(options));

            await connects.For(shop).ConfigureConnectorAsync("orders", new Dictionary<string, string>(), default);
        }
        finally
        {
            HttpClient.DefaultProxy = original;
        }

        Assert.Empty(proxy.Requests);
        Assert.NotEmpty(connect.Requests);
    }

    /// <summary>Diverts one server only, because other tests in the process share the default proxy.</summary>
    private sealed class OneServerProxy(Uri server, Uri proxy) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri GetProxy(Uri destination) => proxy;

        public bool IsBypassed(Uri host) => host.Authority != server.Authority;
    }
}
