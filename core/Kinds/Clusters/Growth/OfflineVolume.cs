using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Growth;

/// <summary>
/// A volume whose log directory is offline. Kafka reports a full disk like a broken one, so such a volume grows only
/// once. Immutable.
/// </summary>
public sealed record OfflineVolume
{
    public const string Field = "offlineVolumes";

    [ListKey, Required, Description("The name of the PVC.")]
    public string Pvc { get; init; } = "";

    [Required, MaxLength(32), Description("The capacity with which the volume went offline.")]
    public Quantity Capacity { get; init; } = Quantity.Zero;

    /// <returns>Null if the status of the cluster does not list the volume.</returns>
    public static OfflineVolume? Find(KubeObject cluster, GrowingVolume volume) =>
        cluster.Status.Read<OfflineVolume[]>(Field)?.FirstOrDefault(entry => entry.Pvc == volume.Name);

    /// <summary>Returns the next entry of a volume. It stays until the broker reports the usage of the directory.</summary>
    /// <param name="trend">Null if the broker is down or has reported nothing.</param>
    public static OfflineVolume? Update(KubeObject cluster, GrowingVolume volume, DiskTrend? trend) =>
        trend switch
        {
            { IsOffline: true } when volume.Pvc is not null => Find(cluster, volume)
                ?? new OfflineVolume { Pvc = volume.Name, Capacity = volume.Capacity },
            { Usage: not null } => null,
            _ => Find(cluster, volume),
        };
}
