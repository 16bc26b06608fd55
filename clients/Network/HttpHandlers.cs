using System.Net;
using System.Net.Security;

namespace GitOpsKafka.Clients.Network;

/// <summary>
/// Creates the handlers of the HTTP clients, except that of the API server. No handler keeps cookies or follows a
/// redirect, which could send credentials to another host or reach an address that only GitOpsKafka may reach.
/// </summary>
public static class HttpHandlers
{
    /// <param name="proxy">Null to connect directly, whatever the environment says.</param>
    /// <param name="tls">Null to trust the CAs of the system.</param>
    public static SocketsHttpHandler Create(IWebProxy? proxy, SslClientAuthenticationOptions? tls) =>
        new()
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = proxy is not null,
            Proxy = proxy,
            SslOptions = tls ?? new(),
            // The address of a server changes, and so may the permissions of a client certificate.
            PooledConnectionLifetime = TimeSpan.FromMinutes(1),
        };

    /// <summary>Creates a handler for pods, whose requests must not reach a proxy for Git or for a store.</summary>
    /// <param name="forwarder">Connects from outside the cluster; null inside it.</param>
    /// <param name="tls">Null to trust the CAs of the system.</param>
    public static SocketsHttpHandler ForPods(IPortForwarder? forwarder, SslClientAuthenticationOptions? tls = null)
    {
        var handler = Create(proxy: null, tls);
        handler.ConnectTimeout = TimeSpan.FromSeconds(5);
        handler.ConnectCallback = forwarder is null ? null : forwarder.ConnectHttpAsync;
        return handler;
    }
}
