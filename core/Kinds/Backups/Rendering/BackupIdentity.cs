using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>The names and labels that all objects of one backup or restore share. Immutable.</summary>
/// <remarks>
/// The application name differs from that of the installation's pods, which the NetworkPolicies of all clusters admit.
/// </remarks>
internal sealed record BackupIdentity(Resource Resource, BackupPods Spec, string Role, string Uid)
    : WorkloadIdentity(Resource, Role, $"gitopskafka-{Role}", Uid)
{
    /// <summary>The source in the live status of a restore. Null for a backup, and if none is recorded.</summary>
    public RestoreSource? RecordedSource { get; init; } = (Resource as KafkaRestore)?.Status?.Source;

    public ResourceKey Key => ResourceKey.Of(Resource.GetType().Name, Namespace, Resource.Metadata.Name);

    public ResourceKey ClusterKey =>
        ResourceKey.Of(Spec.ClusterRef.Kind ?? KafkaCluster.KindName, Namespace, Spec.ClusterRef.Name);

    public int Replicas =>
        Spec switch
        {
            KafkaBackupSpec { Suspend: true } => 0,
            KafkaBackupSpec backup => backup.Shards,
            _ => 1,
        };

    /// <exception cref="ArgumentException">The resource is not a KafkaBackup or a KafkaRestore.</exception>
    public static BackupIdentity Of(Resource resource, string uid = "") =>
        resource switch
        {
            KafkaBackup backup => new BackupIdentity(backup, backup.Spec, "backup", uid),
            KafkaRestore restore => new BackupIdentity(restore, restore.Spec, "restore", uid),
            _ => throw new ArgumentException($"{resource.Key} is not a backup or a restore.", nameof(resource)),
        };

    /// <summary>
    /// Returns the identity of a restore with the image and the pod template of its backup as defaults. They can hold
    /// what gives access to the store, such as a workload identity, a proxy or the user that owns a volume's files.
    /// </summary>
    /// <param name="source">The KafkaBackup that a restore references. Null inherits nothing.</param>
    public BackupIdentity InheritFrom(KafkaBackup? source)
    {
        if (source is null)
            return this;

        var template = source.Spec.Template;
        if (Spec.Template is { } own)
        {
            template = own with
            {
                ServiceAccountName = own.ServiceAccountName ?? template?.ServiceAccountName,
                ImagePullSecrets =
                    own.ImagePullSecrets.Count > 0 ? own.ImagePullSecrets : template?.ImagePullSecrets ?? [],
            };
        }

        return this with
        {
            Spec = Spec with { Image = Spec.Image ?? source.Spec.Image, Template = template },
        };
    }

    /// <summary>Returns the name of the StatefulSet, the Service and the ConfigMap.</summary>
    public static string NameOf(ResourceKey key) => $"{key.Name}-{RoleOf(key)}";

    /// <summary>
    /// Returns the value of the label <see cref="MetadataKeys.Cluster"/>. It contains a dot, which no KafkaCluster name
    /// can.
    /// </summary>
    public static string LabelOf(ResourceKey key) => $"{RoleOf(key)}.{key.Name}";

    private static string RoleOf(ResourceKey key) => key.Kind == KafkaBackup.KindName ? "backup" : "restore";
}
