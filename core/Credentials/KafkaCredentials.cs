using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Credentials;

/// <summary>
/// The truststore and client certificate with which the worker and the reconciler connect to a cluster that uses
/// internal TLS. Two instances are equal if their truststores and certificates are equal. Immutable. Its string form
/// never contains the key.
/// </summary>
/// <param name="TrustPem">The CAs that issue the node certificates.</param>
public sealed record KafkaCredentials(string TrustPem, IssuedCertificate Certificate)
{
    public bool Equals(KafkaCredentials? other) =>
        other is not null && TrustPem == other.TrustPem && Certificate.Certificate == other.Certificate.Certificate;

    public override int GetHashCode() => Certificate.Certificate.GetHashCode();

    public override string ToString() => Certificate.ToString();
}
