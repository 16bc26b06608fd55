namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// A node that serves a certificate. If listeners have their own certificates, the node has one instance per
/// certificate. Immutable.
/// </summary>
/// <param name="Pod">The pod name, or the result of <see cref="NameOf"/> for a listener certificate.</param>
/// <param name="Host">The stable DNS name of the node.</param>
/// <param name="BrokerId">Null for a dedicated controller, to which Kafka clients cannot connect.</param>
public sealed record TlsNode(string Pod, string Host, int? BrokerId, ImmutableArray<TlsListener> Listeners)
{
    /// <summary>
    /// Returns the name that distinguishes a listener's own certificate from the node certificate, such as
    /// <c>orders-brokers-0/external</c>.
    /// </summary>
    public static string NameOf(string pod, string listener) => $"{pod}/{listener}";
}

/// <summary>A listener that uses TLS.</summary>
/// <param name="Name">The lowercase name, as in the Kafka configuration.</param>
/// <param name="HasOwnCertificate">Whether the listener has a user-provided certificate.</param>
public sealed record TlsListener(string Name, int Port, bool HasOwnCertificate = false);
