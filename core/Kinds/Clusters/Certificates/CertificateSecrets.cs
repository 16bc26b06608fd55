using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>The names of the Secrets that hold a cluster's certificates, and of the files in them.</summary>
public static class CertificateSecrets
{
    /// <summary>
    /// The PEM certificates: the CA's certificate in a key Secret, or all trusted CAs in a trust Secret.
    /// </summary>
    public const string CertificateFile = "ca.crt";

    /// <summary>The private key of the issuing CA.</summary>
    public const string KeyFile = "ca.key";

    /// <summary>The certificate of the CA that takes over after every node trusts it.</summary>
    internal const string NextCertificateFile = "next.crt";

    internal const string NextKeyFile = "next.key";

    /// <summary>The certificate with which the previous CA cross-signed the current CA.</summary>
    public const string CrossSignedFile = "vouching.crt";

    /// <summary>
    /// A truststore in the Secret of a StatefulSet. It shares the Secret with the node certificates so that both reach
    /// a pod atomically: a node that serves a certificate from the Secret has also loaded this truststore.
    /// </summary>
    public const string ClusterTrustFile = "cluster-ca.crt";

    /// <inheritdoc cref="ClusterTrustFile"/>
    public const string ClientsTrustFile = "clients-ca.crt";

    /// <summary>
    /// Returns the name of the Secret with the trusted CAs and no keys, such as <c>orders-cluster-ca</c> or
    /// <c>orders-clients-ca</c>.
    /// </summary>
    public static string TrustSecretName(string cluster, CaKind kind) => $"{cluster}-{KindName(kind)}-ca";

    /// <summary>Returns the name of the Secret with the CA and its key, such as <c>orders-cluster-ca-key</c>.</summary>
    public static string KeySecretName(string cluster, CaKind kind) => $"{TrustSecretName(cluster, kind)}-key";

    /// <summary>
    /// Returns the name of the Secret with the node certificates of a StatefulSet, such as <c>orders-brokers-certs</c>.
    /// </summary>
    public static string LeafSecretName(string statefulSet) => $"{statefulSet}-certs";

    /// <summary>
    /// Returns the name of the Secret with the certificate of the worker and the reconciler, such as
    /// <c>orders-operator-certs</c>.
    /// </summary>
    public static string OperatorSecretName(string cluster) => LeafSecretName(OperatorGroupName(cluster));

    /// <summary>Returns the name that the operator certificate uses in place of a StatefulSet name.</summary>
    public static string OperatorGroupName(string cluster) => $"{cluster}-operator";

    /// <summary>
    /// Returns the name of the file with one node's key and chain, which is a Kafka keystore of type PEM.
    /// </summary>
    public static string KeystoreFile(string pod) => $"{pod}.pem";

    /// <summary>Returns the name of the file with one node's chain, without the key.</summary>
    public static string ChainFile(string pod) => $"{pod}.crt";

    /// <summary>
    /// Returns the name of the file with a node's previous certificates, newest first and without keys. The node may
    /// have started with any of them.
    /// </summary>
    public static string PreviousCertificatesFile(string pod) => $"{pod}.before.crt";

    /// <summary>
    /// Returns the name of the file with the user-provided key and chain that all nodes serve on a listener.
    /// </summary>
    public static string ListenerFile(string listener) => $"{listener}.keystore";

    /// <summary>Returns the keys of all Secrets that planning reads, including the user-provided Secrets.</summary>
    public static ImmutableArray<ObjectKey> ObjectKeys(DesiredCertificates desired) =>
        [
            .. new[] { CaKind.Cluster, CaKind.Clients }
                .SelectMany(kind =>
                    new[] { KeySecretName(desired.Cluster, kind), TrustSecretName(desired.Cluster, kind) }
                )
                .Concat(desired.AllGroups.Select(nodes => LeafSecretName(nodes.StatefulSet)))
                .Concat(desired.UserProvidedCaSecrets.Values)
                .Concat(desired.Nodes.SelectMany(nodes => nodes.Listeners.Values).Select(source => source.SecretName))
                .Distinct(StringComparer.Ordinal)
                .Select(name => ObjectKeyOf(desired, name)),
        ];

    internal static ObjectKey ObjectKeyOf(DesiredCertificates desired, string name) =>
        new(ResourceType.Secrets, desired.Namespace, name);

    /// <summary>Returns the common name of a generated CA.</summary>
    internal static string CaName(string cluster, CaKind kind, int generation) =>
        DistinguishedNames.Shorten(cluster, $" {KindName(kind)} CA v{generation}");

    /// <summary>Returns the number in the name of a generated CA, or null if the certificate has another name.</summary>
    internal static int? GenerationOf(string cluster, CaKind kind, Certificate? ca) =>
        int.TryParse(ca?.Subject.Split(" v")[^1], out var generation)
        && ca?.Subject == DistinguishedNames.FromCommonName(CaName(cluster, kind, generation)).Name
            ? generation
            : null;

    internal static string KindName(CaKind kind) => kind == CaKind.Cluster ? "cluster" : "clients";
}
