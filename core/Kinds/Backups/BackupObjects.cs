using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>
/// The differences between the rendered objects of a backup or a restore and the live objects. Immutable.
/// </summary>
/// <param name="Outdated">The objects that are missing or differ, in apply order.</param>
/// <param name="Obsolete">The objects of a finished restore, with the StatefulSet first.</param>
/// <param name="Pending">Why the objects cannot be rendered, or null if they can.</param>
internal sealed record BackupObjects(
    ImmutableArray<ChildDifference> Outdated,
    ImmutableArray<KubeObject> Obsolete,
    Health? Pending = null
)
{
    public bool AreUpToDate => Pending is null && Outdated.IsEmpty && Obsolete.IsEmpty;

    /// <param name="workerImage">The image in the status; null if it is unknown.</param>
    /// <param name="needsPods">False for a restore that has ended.</param>
    public static BackupObjects Of(
        BackupIdentity identity,
        WorkerImage? workerImage,
        bool needsPods,
        ObservedState observed
    )
    {
        if (!needsPods)
            return new BackupObjects([], [.. identity.FindGenerated(BackupRenderer.Types.Reverse(), observed)]);
        if (BackupInputs.Find(identity, observed) is not { } inputs)
        {
            var required = string.Join(", ", BackupInputs.ReferencedKeys(identity));
            var message = $"waiting for dependencies to exist; requires {required}";
            return new BackupObjects([], [], new Health.Retrying(ReconcileProgress.ClusterNotFound, message));
        }

        if ((inputs.Storage.S3 is null) == (inputs.Storage.Volume is null))
            return Stalled(
                "StorageInvalid",
                "the storage of the backup must have either s3 or volume; set exactly one"
            );

        if (inputs.Cluster is ExternalKafkaCluster external && external.PinnedId() is null)
        {
            var message = $"the pods start when {identity.ClusterKey} has connected and pinned its cluster ID";
            return new BackupObjects([], [], new Health.Progressing(ReconcileProgress.NodesNotReady, message));
        }

        if (inputs.Cluster is KafkaCluster cluster && WaitsForBrokers(identity, cluster, observed))
        {
            var message = $"the restore starts when all brokers of {identity.ClusterKey} are ready";
            return new BackupObjects([], [], new Health.Progressing(ReconcileProgress.NodesNotReady, message));
        }

        identity = identity.InheritFrom(inputs.Source);
        if ((identity.Spec.Image is { } name ? new WorkerImage { Name = name } : workerImage) is not { } image)
        {
            return Stalled(
                "ImageUnknown",
                "the StatefulSet gitopskafka-worker was not found, so the image of the pods is unknown; set spec.image"
            );
        }

        var rendered = BackupRenderer.Render(identity, inputs, image);
        return new BackupObjects(ChildDifference.FindOutdated(rendered, observed, identity.Spec.DriftDetection), []);
    }

    /// <summary>
    /// Returns whether a restore must not start yet. In a new cluster, it would create its topics with only as many
    /// replicas as brokers have registered. A restore that has started is never stopped.
    /// </summary>
    private static bool WaitsForBrokers(BackupIdentity identity, KafkaCluster cluster, ObservedState observed) =>
        identity is { Resource: KafkaRestore, Uid.Length: > 0 }
        && (cluster.Status?.ReadyBrokers ?? 0) < cluster.BrokerCount()
        && observed.Find(identity.StatefulSetKey) is null;

    private static BackupObjects Stalled(string reason, string message) =>
        new([], [], new Health.Stalled(reason, message));
}
