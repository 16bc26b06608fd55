using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Reads the Secret with which GitOpsKafka connects to a cluster that uses internal TLS. Pure.</summary>
public static class OperatorSecret
{
    /// <summary>
    /// Reads the credentials from the Secret that <see cref="CertificateSecrets.OperatorSecretName"/> names.
    /// </summary>
    /// <returns>Null if the Secret lacks the truststore or the certificate.</returns>
    public static KafkaCredentials? Read(KubeObject secret)
    {
        var live = LiveLeafCertificates.FromSecret(secret);
        return
            live.ClusterTrust is { Length: > 0 } trust
            && live.Pods.TryGetValue(Principals.Operator, out var certificate)
            ? new KafkaCredentials(trust, certificate)
            : null;
    }
}
