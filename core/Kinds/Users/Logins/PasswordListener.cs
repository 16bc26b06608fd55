using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>Describes how the worker reaches a listener to log in with the password of a user. Pure.</summary>
internal static class PasswordListener
{
    /// <summary>
    /// Uses the Service of an external listener, because its published address may be unreachable or lead to another
    /// server. The NetworkPolicy admits the worker to every SCRAM port.
    /// </summary>
    public static ResolvedConnection Of(ListenerView listener, ClientListener client, string clusterTrust)
    {
        var address = listener.IsExternal
            ? $"{listener.BootstrapName}.{listener.Identity.Namespace}.svc:{listener.Spec.Port}"
            : client.Bootstrap;
        var tls = client.Trust is null
            ? new TlsSettings { CaPem = clusterTrust }
            : new TlsSettings { CaPem = client.Trust is "" ? null : client.Trust, ServerName = HostOf(client) };
        return new ResolvedConnection(address, listener.Spec.Tls ? tls : null);
    }

    /// <summary>A user-provided certificate is valid only for the published names.</summary>
    private static string HostOf(ClientListener client) =>
        string.Join(':', client.Bootstrap.Split(',')[0].Split(':').SkipLast(1)).Trim('[', ']');
}
