using System.Net;

namespace GitOpsKafka.Core.Connections;

/// <summary>Decides where credentials may be sent without TLS. Pure.</summary>
internal static class CleartextCredentials
{
    /// <summary>The description of the field <c>allowCleartext</c>, which every client authentication has.</summary>
    public const string FieldDescription =
        "Whether the credentials may be sent without TLS, for example if a service mesh encrypts the connection. "
        + "A loopback address does not need it.";

    /// <summary>Returns whether every entry of a comma-separated list of <c>host:port</c> is on this machine.</summary>
    public static bool AreLoopback(string servers) =>
        servers
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(server => server[..Math.Max(server.LastIndexOf(':'), 0)])
            .All(host =>
                host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
                || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address))
            );

    /// <summary>Returns whether a request to the URL leaves this machine without TLS.</summary>
    public static bool IsExposed(Uri url) => url is { Scheme: "http", IsLoopback: false };

    /// <param name="destination">A live resource stays valid only while it keeps this address.</param>
    /// <param name="remedy">How to enable TLS.</param>
    public static Finding Deny(FieldPath authentication, string destination, string remedy) =>
        Finding
            .Forbidden(
                authentication,
                $"would send the credentials without TLS; {remedy}, or accept that with allowCleartext: true"
            )
            .WithHiddenValue(destination);
}
