using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Kinds.Clusters.Certificates;

/// <summary>
/// The truststore and client certificate with which the worker and the reconciler connect to a cluster that uses
/// internal TLS. Two instances are equal if their truststores and certificates are equal. Immutable. Its string form
/// never contains the key.
/// </summary>
/// <param name="TrustPem">The CAs that issue the node certificates.</param>
public sealed record KafkaCredentials(string TrustPem, IssuedCertificate Certificate)
{
    /// <summary>
    /// Reads the credentials from the Secret that <see cref="CertificateSecrets.OperatorSecretName"/> names.
    /// </summary>
    /// <returns>Null if the Secret lacks the truststore or the certificate.</returns>
    public static KafkaCredentials? FromSecret(KubeObject secret)
    {
        var live = LiveLeafCertificates.FromSecret(secret);
        return
            live.ClusterTrust is { Length: > 0 } trust
            && live.Pods.TryGetValue(Principals.Operator, out var certificate)
            ? new KafkaCredentials(trust, certificate)
            : null;
    }

    public bool Equals(KafkaCredentials? other) =>
        other is not null && TrustPem == other.TrustPem && Certificate.Certificate == other.Certificate.Certificate;

    public override int GetHashCode() => Certificate.Certificate.GetHashCode();

    public override string ToString() => Certificate.ToString();
}
