using System.Net;

namespace GitOpsKafka.Clients.Network;

/// <summary>An HTTP or SOCKS proxy that receives every request. Immutable.</summary>
public sealed class ProxyServer : IWebProxy
{
    private ProxyServer(Uri address, NetworkCredential? login) => (Address, Credentials) = (address, login);

    /// <summary>The address without user name and password, because .NET prints it in error messages.</summary>
    public Uri Address { get; }

    /// <inheritdoc/>
    public ICredentials? Credentials { get; set; }

    /// <summary>Parses <c>[scheme://][user:password@]host[:port]</c>. The default scheme is http.</summary>
    /// <returns>Null when the text is not the address of a supported proxy.</returns>
    public static ProxyServer? TryParse(string text)
    {
        var absolute = text.Contains("://", StringComparison.Ordinal) ? text.Trim() : "http://" + text.Trim();
        if (!Uri.TryCreate(absolute, UriKind.Absolute, out var uri) || uri.Host.Length == 0)
            return null;
        // With socks5, .NET always lets the proxy resolve host names, which is what socks5h requests.
        var scheme = uri.Scheme == "socks5h" ? "socks5" : uri.Scheme;
        if (scheme is not ("http" or "https" or "socks4" or "socks4a" or "socks5"))
            return null;
        var address = new UriBuilder(scheme, uri.Host, uri.Port > 0 ? uri.Port : 1080).Uri;
        if (uri.UserInfo.Length == 0)
            return new ProxyServer(address, null);
        var login = Array.ConvertAll(uri.UserInfo.Split(':', 2), Uri.UnescapeDataString);
        return new ProxyServer(address, new NetworkCredential(login[0], login.Length > 1 ? login[1] : ""));
    }

    /// <inheritdoc/>
    public Uri GetProxy(Uri destination) => Address;

    /// <inheritdoc/>
    public bool IsBypassed(Uri host) => false;
}
