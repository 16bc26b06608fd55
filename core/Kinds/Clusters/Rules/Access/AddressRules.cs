using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-037 and KC-045: the addresses that clients connect to.</summary>
internal static class AddressRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Transition<KafkaCluster>(
            "KC-037",
            Severity.Deny,
            "A listener keeps its type and port",
            "Clients are configured with the listener's address, so a change would disconnect all of them.",
            CheckAddressUnchanged
        ),
        Rule.State<KafkaCluster>(
            "KC-045",
            Severity.Deny,
            "Host names are valid, and ingress hosts are unique",
            "An ingress controller routes each host name to only one backend, "
                + "so clients could reach the wrong broker or cluster.",
            CheckHosts
        ),
    ];

    private static IEnumerable<Finding> CheckAddressUnchanged(KafkaCluster old, KafkaCluster cluster, RuleInput input)
    {
        const string Remedy =
            "clients would lose the address that they use; add a listener with another name and remove this "
            + "one after the clients have moved, or allow the change in spec.exceptions";
        foreach (var (before, after) in ListenerRules.PairByName(old, cluster))
        {
            if (!HasPublishedAddress(old, before))
                continue;
            if (before.Type != after.Listener.Type)
                yield return Finding.Forbidden(after.Path.Field("type"), Remedy);
            else if (before.Port != after.Listener.Port && !after.Listener.IsRoutedByHost)
                yield return Finding.Forbidden(after.Path.Field("port"), Remedy);
        }
    }

    /// <summary>
    /// Returns whether the status has an address for the listener. Until then, no client can depend on it.
    /// </summary>
    private static bool HasPublishedAddress(KafkaCluster cluster, Listener listener) =>
        (cluster.Status?.Listeners ?? []).Any(published =>
            published is { BootstrapServers: not null } && published.Name == listener.Name
        );

    private static IEnumerable<Finding> CheckHosts(KafkaCluster cluster, RuleInput input)
    {
        var seen = new List<string>();
        foreach (var (path, host, isIngress) in Hosts(cluster))
        {
            var hasId = host.Contains(ExternalAccess.IdPlaceholder, StringComparison.Ordinal);
            if (hasId && path.Steps[^1] is FieldStep.Field { Name: "bootstrapHost" or "host" })
                yield return Finding.Invalid(path, Print.Value(host), "must not contain {id}; use it in brokerHost");
            else if (!IsValidHost(host, isIngress))
                yield return Finding.Invalid(
                    path,
                    Print.Value(host),
                    "must be a lowercase host name such as kafka.example.com"
                );
            else if (isIngress && seen.Exists(other => Overlap(other, host)))
                yield return Finding.Duplicate(path, Print.Value(host));
            else if (isIngress && FindHostOwner(host, cluster, input.Related) is { } owner)
                yield return Finding.Duplicate(
                    path,
                    Print.Value(host),
                    $"is already used by KafkaCluster {owner.Metadata.Namespace}/{owner.Metadata.Name}"
                );
            if (isIngress)
                seen.Add(host);
        }
    }

    private static IEnumerable<(FieldPath Path, string Host, bool IsIngress)> Hosts(KafkaCluster cluster)
    {
        foreach (var entry in ListenerRules.WithExternalOptions(cluster))
        {
            var (external, path) = (entry.Listener.External!, entry.Path.Field("external"));
            var isIngress = entry.Listener.IsRoutedByHost;
            if (external.BootstrapHost is { Length: > 0 } bootstrap)
                yield return (path.Field("bootstrapHost"), bootstrap, isIngress);
            if (external.BrokerHost is { Length: > 0 } broker)
                yield return (path.Field("brokerHost"), broker, isIngress);
            foreach (var (brokerPath, own) in path.Field("brokers").Items(external.Brokers))
            {
                // A template that produces the same host for this broker has been listed already.
                if (own.Host is { Length: > 0 } host && host != (external with { Brokers = null }).HostOf(own.Id))
                    yield return (brokerPath.Field("host"), host, isIngress);
            }
        }
    }

    /// <summary>Returns the first other cluster, by name, that has an ingress for the host.</summary>
    private static KafkaCluster? FindHostOwner(string host, KafkaCluster cluster, IRelatedResources related) =>
        related
            .Clusters.Where(other =>
                other.Metadata.DeletionTimestamp is null
                && (other.Metadata.Namespace, other.Metadata.Name)
                    != (cluster.Metadata.Namespace, cluster.Metadata.Name)
            )
            .Where(other => Hosts(other).Any(otherHost => otherHost.IsIngress && Overlap(otherHost.Host, host)))
            .MinBy(other => $"{other.Metadata.Namespace}/{other.Metadata.Name}", StringComparer.Ordinal);

    private static bool IsValidHost(string host, bool isIngress)
    {
        var name = host.Replace(ExternalAccess.IdPlaceholder, "0", StringComparison.Ordinal);
        return ServiceCheck.IsHostName(name) || (!isIngress && IPAddress.TryParse(name, out _));
    }

    /// <summary>
    /// Returns whether two hosts are equal, or one is a template that produces the other for some broker id.
    /// </summary>
    private static bool Overlap(string left, string right) =>
        left == right || MatchesTemplate(left, right) || MatchesTemplate(right, left);

    private static bool MatchesTemplate(string template, string host) =>
        template.Split(ExternalAccess.IdPlaceholder) is [var prefix, var suffix]
        && host.Length > prefix.Length + suffix.Length
        && host.StartsWith(prefix, StringComparison.Ordinal)
        && host.EndsWith(suffix, StringComparison.Ordinal)
        && host[prefix.Length..^suffix.Length].All(char.IsAsciiDigit);
}
