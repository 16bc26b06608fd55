using System.Buffers;
using System.Net;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Validates <c>max.connections.per.ip.overrides</c>. Source: <c>Csv.parseCsvMap</c>, <c>Utils.validHostPattern</c> and
/// <c>ConnectionQuotas</c>, which resolves every host while the node starts.
/// </summary>
internal static class ConnectionOverrides
{
    public const string Name = "max.connections.per.ip.overrides";

    private static readonly SearchValues<char> HostCharacters = SearchValues.Create(
        "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-%._:"
    );

    /// <summary>Returns the first invalid entry as an error, or else the first host name as a warning.</summary>
    public static Finding? Find(BrokerConfig config)
    {
        // Java's String.split drops empty entries at the end.
        if (config.Text(Name)?.TrimEnd(',', ' ') is not { Length: > 0 } text)
            return null;
        Finding? warning = null;
        foreach (var entry in text.Split(','))
        {
            var colon = entry.LastIndexOf(':');
            if (colon < 0 || !IsCount(entry[(colon + 1)..]))
                return Invalid(config, entry, "must be HOST:COUNT, such as 10.0.0.7:100");
            var host = entry[..colon].Trim(' ');
            if (HostProblem(host) is { } problem)
                return Invalid(config, entry, problem);
            if (IsDnsName(host))
                warning ??= DnsWarning(host);
        }

        return warning;
    }

    private static Finding Invalid(BrokerConfig config, string entry, string problem) =>
        config.Invalid(Name, $"entry {Print.Value(entry.Trim(' '))} {problem}");

    private static Finding DnsWarning(string host) =>
        Finding
            .FieldRemark(
                Settings.Path(Name),
                $"no node can start while {Print.Value(host)} does not resolve; use an IP address"
            )
            .AsWarning();

    private static bool IsCount(string text) =>
        int.TryParse(text.Trim(' '), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _);

    private static string? HostProblem(string host)
    {
        if (host.AsSpan().ContainsAnyExcept(HostCharacters))
            return "must name one IP address or host; Kafka accepts no CIDR range, wildcard or brackets";
        if (host.Contains(':', StringComparison.Ordinal))
            return IPAddress.TryParse(host.Split('%')[0], out _) ? null : "is not a valid IPv6 address and count";
        return host.Length > 0 && IsNumeric(host) && !IsIPv4(host) ? "is not a valid IPv4 address and count" : null;
    }

    private static bool IsDnsName(string host) =>
        !IsNumeric(host) && !host.Contains(':', StringComparison.Ordinal) && host != "localhost";

    private static bool IsNumeric(string host) => host.All(letter => letter == '.' || char.IsAsciiDigit(letter));

    /// <summary>Java also accepts the short forms a, a.b and a.b.c, in which the last part fills the rest.</summary>
    private static bool IsIPv4(string host)
    {
        var parts = host.Split('.');
        if (host.Length > 15 || parts.Length > 4)
            return false;
        for (var index = 0; index < parts.Length; index++)
        {
            var bits = index == parts.Length - 1 ? 8 * (4 - index) : 8;
            if (!long.TryParse(parts[index], CultureInfo.InvariantCulture, out var number) || number >= 1L << bits)
                return false;
        }

        return true;
    }
}
