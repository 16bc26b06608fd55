using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>The paths of a node's certificates, whose Secret is mounted read-only.</summary>
internal static class CertificatePaths
{
    public const string Folder = "/etc/kafka-certs";

    /// <summary>The node's own key and chain.</summary>
    public const string NodeKeystore = Folder + "/@POD@.pem";

    /// <summary>The trusted cluster CAs.</summary>
    public const string ClusterTrust = Folder + "/" + CertificateSecrets.ClusterTrustFile;

    /// <summary>The trusted clients CAs.</summary>
    public const string ClientsTrust = Folder + "/" + CertificateSecrets.ClientsTrustFile;

    /// <summary>Returns the path of the key and chain that a node serves on a listener.</summary>
    public static string KeystoreOf(ListenerView listener) =>
        listener.OwnCertificate is null
            ? NodeKeystore
            : $"{Folder}/{CertificateSecrets.ListenerFile(listener.Spec.Name)}";
}
