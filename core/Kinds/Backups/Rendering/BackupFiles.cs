using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>
/// The files that the pods read from Secrets. They are projected into one folder, so no secret value passes through
/// GitOpsKafka, and a rotated value reaches the pods without a restart.
/// </summary>
internal static class BackupFiles
{
    public const string Folder = "/etc/kafka-certs";
    public const string Token = "token";
    public const string ClusterTrust = "cluster-ca.crt";
    public const string ClientCertificate = "client.crt";
    public const string ClientKey = "client.pem";
    public const string StorageTrust = "s3-ca.crt";
    public const string AccessKeyId = "access-key-id";
    public const string SecretAccessKey = "secret-access-key";
    public const string EncryptionKey = "encryption-key";

    /// <summary>Precedes the names of the files that give access to the bucket of a separate journal.</summary>
    public const string JournalPrefix = "journal-";

    /// <summary>The subfolder with the Secrets of an external cluster's connection.</summary>
    public const string ConnectionFolder = "connection";

    public static string PathOf(string file) => $"{Folder}/{file}";

    /// <summary>Returns the files that come from the user's Secrets.</summary>
    public static IEnumerable<(string File, SecretKeyRef Source)> UserProvided(BackupInputs inputs)
    {
        foreach (var file in BucketFiles(inputs.Storage.S3, "").Concat(BucketFiles(inputs.Journal?.S3, JournalPrefix)))
            yield return file;
        if (inputs.Encryption is { } encryption)
            yield return (EncryptionKey, encryption.Key.SecretKeyRef);
        foreach (var source in ConnectionOf(inputs)?.RequiredKeys() ?? [])
            yield return (ConnectionFile(source), source);
    }

    public static IEnumerable<V1VolumeProjection> Projections(BackupIdentity identity, BackupInputs inputs)
    {
        yield return Rendered.SecretFiles(BackupToken.KeyOf(identity.Key).Name, (BackupToken.DataKey, Token));
        if (inputs.Cluster is KafkaCluster cluster && ClusterRenderer.OperatorListener(cluster).UsesTls)
        {
            yield return Rendered.SecretFiles(
                CertificateSecrets.OperatorSecretName(inputs.Cluster.Metadata.Name),
                (CertificateSecrets.ClusterTrustFile, ClusterTrust),
                (CertificateSecrets.ChainFile(Principals.Operator), ClientCertificate),
                (CertificateSecrets.KeystoreFile(Principals.Operator), ClientKey)
            );
        }

        foreach (var (file, source) in UserProvided(inputs))
            yield return Rendered.SecretFiles(source.Name, (source.Key, file));
        foreach (var source in ConnectionOf(inputs)?.OptionalKeys() ?? [])
        {
            var projection = Rendered.SecretFiles(source.Name, (source.Key, ConnectionFile(source)));
            projection.Secret.Optional = true;
            yield return projection;
        }
    }

    private static IEnumerable<(string File, SecretKeyRef Source)> BucketFiles(S3Storage? s3, string prefix)
    {
        if (s3?.Ca is { } ca)
            yield return (prefix + StorageTrust, ca.SecretKeyRef);
        if (s3?.Credentials is { } credentials)
        {
            yield return (prefix + AccessKeyId, credentials.AccessKeyId.SecretKeyRef);
            yield return (prefix + SecretAccessKey, credentials.SecretAccessKey.SecretKeyRef);
        }
    }

    private static KafkaConnectionSpec? ConnectionOf(BackupInputs inputs) =>
        (inputs.Cluster as ExternalKafkaCluster)?.Spec.Connection;

    private static string ConnectionFile(SecretKeyRef source) => $"{ConnectionFolder}/{source.Name}/{source.Key}";
}
