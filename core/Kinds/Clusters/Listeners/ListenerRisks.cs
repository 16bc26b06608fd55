using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Decides whether a change of a listener can lock out a client that connects today. Pure.</summary>
internal static class ListenerRisks
{
    /// <summary>Returns the first cause, as a phrase that precedes "of listener", or null if there is none.</summary>
    public static string? FindLostAccess(Listener old, Listener listener)
    {
        if (ConnectionOf(old) != ConnectionOf(listener))
            return "another port, type, TLS setting or authentication";
        if (RejectsTokens(old.Authentication?.Oauth, listener.Authentication?.Oauth))
            return "another issuer, key set, audience or user name claim";
        if (!CustomAuthentication.SettingsOf(old).ToHashSet().SetEquals(CustomAuthentication.SettingsOf(listener)))
            return "other authentication settings";

        var (before, after) = (old.External ?? new ExternalAccess(), listener.External ?? new ExternalAccess());
        if ((before.ParentRefs ?? []).Except(after.ParentRefs ?? []).Any())
            return "the removal of a gateway";
        if (BootstrapOf(before) != BootstrapOf(after))
            return "another bootstrap address or certificate";
        return
            AllowList.IsNarrowed(before.SourceRanges, after.SourceRanges)
            || AllowList.IsNarrowed(HashesOf(old.NetworkPolicyPeers), HashesOf(listener.NetworkPolicyPeers))
            ? "fewer allowed sources"
            : null;
    }

    /// <summary>Returns what the configuration of a client must match.</summary>
    private static (int, ListenerType, bool, ListenerAuthenticationType?) ConnectionOf(Listener listener) =>
        (listener.Port, listener.Type, listener.Tls, listener.Authentication?.Type);

    /// <summary>Clients learn the addresses of the brokers from Kafka, so only the first one matters.</summary>
    private static (string?, string?, int?, int?, bool) BootstrapOf(ExternalAccess access) =>
        (
            access.BootstrapHost,
            access.LoadBalancerIP,
            access.AdvertisedPort,
            access.NodePort,
            access.CertificateAndKey is null
        );

    private static bool RejectsTokens(ListenerOAuth? old, ListenerOAuth? oauth) =>
        old is not null
        && oauth is not null
        && (
            (old.Issuer, old.JwksUrl, old.UserNameClaim ?? "sub")
                != (oauth.Issuer, oauth.JwksUrl, oauth.UserNameClaim ?? "sub")
            || AllowList.IsNarrowed(old.Audiences, oauth.Audiences)
        );

    /// <summary>Returns a hash of each peer, because records with lists are not compared by content.</summary>
    public static List<string> HashesOf(IEnumerable<NetworkPolicyPeer> peers) =>
        [.. peers.Select(peer => CanonicalJson.Hash(JsonSerializer.SerializeToElement(peer, ResourceJson.Options)))];
}
