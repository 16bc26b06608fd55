using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Classifies the Secrets that have the names of a cluster's certificate Secrets. Immutable.</summary>
/// <param name="uid">The UID of the live KafkaCluster.</param>
public sealed class SecretOwnership(KafkaCluster cluster, string uid)
{
    private static readonly CaKind[] Kinds = [CaKind.Cluster, CaKind.Clients];

    private readonly ClusterIdentity _identity = new(cluster, uid);

    /// <summary>The Secrets with the CAs and their keys, which cannot be generated again.</summary>
    public IEnumerable<ObjectKey> CaKeys => KeysOf([]);

    /// <summary>Returns a Secret that the cluster needs and must not even read, or null if there is none.</summary>
    public KubeObject? FindForeign(DesiredCertificates desired, IReadOnlyDictionary<ObjectKey, KubeObject> secrets) =>
        KeysOf(desired.AllGroups.Select(nodes => nodes.StatefulSet))
            .Select(secrets.GetValueOrDefault)
            .OfType<KubeObject>()
            .Where(secret => ForeignObjects.IsForeign(secret, Expected(secret.Key)))
            .FirstOrDefault(secret => !Kinds.Any(kind => IsProvidedCa(secret, kind, desired, secrets)));

    /// <summary>
    /// Returns whether a Secret has a CA of the cluster, and no owner of another tool. Such a Secret must have no owner
    /// while the cluster exists, because a foreground deletion removes the dependents before the worker can retain them.
    /// </summary>
    public bool IsOwnCa(KubeObject secret) =>
        CaKeys.Contains(secret.Key)
        && secret.Label(MetadataKeys.Cluster) == _identity.Name
        && OwnerReference
            .AllOf(secret)
            .All(owner => owner.Uid == uid || owner.IsOfType(ResourceType.PersistentVolumeClaims));

    /// <summary>Returns an empty Secret with the labels and the owner of a generated one.</summary>
    public KubeObject Expected(ObjectKey key) =>
        Rendered.Object(key.Type, new V1Secret { Metadata = _identity.Metadata(key.Name, role: null) });

    /// <summary>Recognizes a restored CA Secret by the subject of its certificates.</summary>
    public static bool HasOnlyGeneratedCa(string clusterName, KubeObject secret) =>
        secret.Key.Type == ResourceType.Secrets
        && Kinds.Any(kind =>
            (
                secret.Key.Name == CertificateSecrets.KeySecretName(clusterName, kind)
                || (
                    secret.Key.Name == CertificateSecrets.TrustSecretName(clusterName, kind)
                    && secret.At("data")?.GetPropertyCount() == 1
                )
            ) && HasGeneratedSubjects(clusterName, kind, secret)
        );

    private static bool HasGeneratedSubjects(string clusterName, CaKind kind, KubeObject secret) =>
        CertificatesOf(secret) is [_, ..] certificates
        && certificates.TrueForAll(ca => CertificateSecrets.GenerationOf(clusterName, kind, ca) is not null);

    private static List<Certificate> CertificatesOf(KubeObject? secret) =>
        [.. SecretText.ReadCertificates(secret, CertificateSecrets.CertificateFile)];

    /// <summary>
    /// A secret manager may supply the CA under the generated name. The cluster can issue certificates with it if the
    /// CA is known to be its own. The ownership check still rejects a write to that Secret.
    /// </summary>
    private bool IsProvidedCa(
        KubeObject secret,
        CaKind kind,
        DesiredCertificates desired,
        IReadOnlyDictionary<ObjectKey, KubeObject> secrets
    )
    {
        if (secret.Key.Name != CertificateSecrets.KeySecretName(_identity.Name, kind))
            return false;
        var trust = secrets.GetValueOrDefault(KeyOf(CertificateSecrets.TrustSecretName(_identity.Name, kind)));
        return desired.UserProvidedCaSecrets.GetValueOrDefault(kind) == secret.Key.Name
            || HasGeneratedSubjects(_identity.Name, kind, secret)
            || CertificatesOf(secret).Exists(CertificatesOf(trust).Contains);
    }

    private IEnumerable<ObjectKey> KeysOf(IEnumerable<string> groups) =>
        Kinds
            .Select(kind => CertificateSecrets.TrustSecretName(_identity.Name, kind))
            .Concat(Kinds.Select(kind => CertificateSecrets.KeySecretName(_identity.Name, kind)))
            .Concat(groups.Select(CertificateSecrets.LeafSecretName))
            .Select(KeyOf);

    private ObjectKey KeyOf(string name) => _identity.Key(ResourceType.Secrets, name);
}
