using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-130: the sources from which clients may connect.</summary>
internal static class NetworkPolicyPeerRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-130",
            Severity.Deny,
            "networkPolicyPeers entries are valid NetworkPolicy peers",
            "The API server would reject the NetworkPolicy, and the cluster would be only partly created.",
            CheckPeers
        ),
    ];

    private static IEnumerable<Finding> CheckPeers(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.ListenersOf(cluster, listener => listener.NetworkPolicyPeers is not null)
        from finding in CheckAll(entry.Listener.NetworkPolicyPeers, entry.Path.Field("networkPolicyPeers"))
        select finding;

    /// <summary>Checks a list of peers that has the given path.</summary>
    public static IEnumerable<Finding> CheckAll(IReadOnlyList<NetworkPolicyPeer>? peers, FieldPath path) =>
        Finding.InEach(path, peers, (peerPath, peer) => Check(peer, peerPath));

    private static IEnumerable<Finding> Check(NetworkPolicyPeer peer, FieldPath path)
    {
        if (peer is { PodSelector: null, NamespaceSelector: null, IpBlock: null })
            yield return Finding.Required(path, "podSelector, namespaceSelector or ipBlock");
        if (peer is { IpBlock: not null } and not { PodSelector: null, NamespaceSelector: null })
            yield return Finding.Forbidden(
                path.Field("ipBlock"),
                "cannot be combined with selectors; move it to a separate peer"
            );
        foreach (
            var finding in SelectorCheck
                .Check(peer.PodSelector, path.Field("podSelector"))
                .Concat(SelectorCheck.Check(peer.NamespaceSelector, path.Field("namespaceSelector")))
                .Concat(Check(peer.IpBlock, path.Field("ipBlock")))
        )
            yield return finding;
    }

    private static IEnumerable<Finding> Check(IpBlock? block, FieldPath path)
    {
        if (block is null)
            yield break;
        if (CidrNotation.Parse(block.Cidr) is not { } network)
        {
            yield return Finding.Invalid(
                path.Field("cidr"),
                Print.Value(block.Cidr ?? ""),
                "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32"
            );
            yield break;
        }

        foreach (var (index, text) in (block.Except ?? []).Index())
        {
            if (
                CidrNotation.Parse(text) is not { } excluded
                || excluded.PrefixLength <= network.PrefixLength
                || !network.Contains(excluded.BaseAddress)
            )
                yield return Finding.Invalid(
                    path.Field("except").Index(index),
                    Print.Value(text ?? ""),
                    $"must be a smaller CIDR block within {block.Cidr}"
                );
        }
    }
}
