using System.Text.RegularExpressions;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>
/// A name in cluster DNS: a Service, or one pod of a headless Service. Immutable. Source:
/// https://github.com/kubernetes/dns/blob/master/docs/specification.md.
/// </summary>
/// <param name="Pod">Null if any ready pod of the Service may respond.</param>
internal sealed partial record ServiceHost(string Namespace, string Service, string? Pod = null)
{
    /// <summary>Parses <c>[POD.]SERVICE.NAMESPACE.svc[.CLUSTER-DOMAIN]</c>.</summary>
    /// <returns>Null for any other name.</returns>
    public static ServiceHost? Parse(string host)
    {
        var match = Name().Match(host.ToLowerInvariant());
        if (!match.Success)
            return null;
        var pod = match.Groups["pod"];
        return new(match.Groups["namespace"].Value, match.Groups["service"].Value, pod.Success ? pod.Value : null);
    }

    /// <summary>
    /// Returns what a short name such as <c>kafka</c> or <c>kafka.streaming</c> can mean to a pod in the namespace, in
    /// the order of the pod's DNS search path.
    /// </summary>
    public static IEnumerable<ServiceHost> Expand(string host, string @namespace) =>
        host is "localhost"
            ? []
            : new[] { $"{host}.{@namespace}.svc", $"{host}.svc" }.Select(Parse).OfType<ServiceHost>();

    // A Service name starts with a letter, so an IP address never matches.
    [GeneratedRegex(
        @"^((?<pod>[a-z0-9-]+)\.)?(?<service>[a-z][a-z0-9-]*)\.(?<namespace>[a-z0-9-]+)\.svc(\.[a-z0-9.-]*)?$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Name();
}
