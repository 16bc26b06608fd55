using GitOpsKafka.Core.Kinds.Topics.Policies;

namespace GitOpsKafka.Worker.Topics;

/// <summary>
/// The ConfigMap with which the workers take turns to reserve storage in one cluster. It names the holder, and has the
/// last write of each namespace, which the next holder's cache must include. Immutable. See decision 0076.
/// </summary>
/// <param name="Live">Null if no worker has created the ConfigMap yet.</param>
internal sealed record BudgetLock(Resource Cluster, KubeObject? Live)
{
    private const string HolderKey = "holder";
    private const string ExpiryKey = "expires";
    private const string WritePrefix = "written.";
    private const string ReservedKey = "reserved";

    /// <summary>Keeps the ConfigMap below its size limit, even with the longest topic names.</summary>
    private const int MaxReservations = 3_000;

    /// <summary>
    /// The topic that is being applied under the lock, or that was when its worker stopped; null if none.
    /// </summary>
    public ResourceKey? Holder => ResourceKey.TryParse(Data.GetValueOrDefault(HolderKey), out var key) ? key : null;

    /// <summary>The resource version of the last write under the lock in each namespace.</summary>
    public IEnumerable<(string Namespace, ulong Version)> Writes =>
        from entry in Data
        where entry.Key.StartsWith(WritePrefix, StringComparison.Ordinal)
        let version = ulong.TryParse(entry.Value, CultureInfo.InvariantCulture, out var number) ? number : 0
        select (entry.Key[WritePrefix.Length..], version);

    private Dictionary<string, string> Data => Live?.At("data")?.Deserialize<Dictionary<string, string>>() ?? [];

    public static ObjectKey KeyOf(Resource cluster) => StorageBudgets.LockOf(cluster.Key, cluster.Metadata.Uid);

    public bool IsHeldAt(DateTimeOffset now) =>
        Holder is not null
        && DateTimeOffset.TryParse(Data.GetValueOrDefault(ExpiryKey), CultureInfo.InvariantCulture, out var expiry)
        && now < expiry;

    /// <summary>Returns the reservations that may still count, oldest first.</summary>
    public List<RecentReservation> ReservationsAt(DateTimeOffset now) =>
        [
            .. Data.GetValueOrDefault(ReservedKey, "")
                .Split('\n')
                .Select(RecentReservation.TryParse)
                .OfType<RecentReservation>()
                .Where(reservation => reservation.IsRetainedAt(now)),
        ];

    /// <summary>Returns the write that takes the lock. It conflicts if the ConfigMap has changed.</summary>
    /// <param name="abandoned">The live resource of an expired holder, which may have written it; null if none.</param>
    public KubeObject Acquire(ResourceKey topic, DateTimeOffset expiry, KubeObject? abandoned)
    {
        var data = DataAfter(abandoned);
        data[HolderKey] = topic.ToString();
        data[ExpiryKey] = expiry.ToString("O", CultureInfo.InvariantCulture);
        return Write(data);
    }

    /// <summary>Returns the write that frees the lock. It conflicts if the ConfigMap has changed.</summary>
    /// <param name="written">The holder's resource; null if it was not written.</param>
    /// <param name="reservations">Replaces the recorded ones; null to keep them.</param>
    public KubeObject Release(KubeObject? written, IEnumerable<RecentReservation>? reservations = null)
    {
        var data = DataAfter(written);
        data[HolderKey] = "";
        if (reservations is not null)
            data[ReservedKey] = string.Join('\n', reservations.TakeLast(MaxReservations));
        return Write(data);
    }

    private Dictionary<string, string> DataAfter(KubeObject? written)
    {
        var data = Data;
        if (
            written is not null
            && ulong.TryParse(written.ResourceVersion, CultureInfo.InvariantCulture, out var version)
            && !Writes.Any(write => write.Namespace == written.Key.Namespace && write.Version > version)
        )
            data[WritePrefix + written.Key.Namespace] = written.ResourceVersion;
        return data;
    }

    private KubeObject Write(Dictionary<string, string> data)
    {
        var json = JsonSerializer.SerializeToNode(data)!.AsObject();
        var configMap = StateConfigMap.Render(KeyOf(Cluster), (Cluster.Key, Cluster.Metadata.Uid), json, stored: null);
        return Preconditions.Require(configMap, Live);
    }
}
