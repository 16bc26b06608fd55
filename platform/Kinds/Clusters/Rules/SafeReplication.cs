using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>
/// The recommended replication settings for a cluster with three or more brokers. Kafka's default is one replica, so
/// the loss of a broker would lose records.
/// </summary>
public static class SafeReplication
{
    public const int Factor = 3;

    /// <summary>
    /// One less than the replication factor, so that a broker can restart. Topics with fewer replicas are not affected,
    /// because Kafka never requires more in-sync replicas than a topic has.
    /// </summary>
    public const int MinIsr = 2;

    internal const string FactorName = "default.replication.factor";
    internal const string MinIsrName = "min.insync.replicas";

    /// <summary>
    /// Returns the recommended settings that the cluster does not set. Values that it does set are never overridden.
    /// Returns nothing for a cluster with fewer than three brokers.
    /// </summary>
    public static IEnumerable<(string Name, int Value)> MissingFrom(KafkaCluster cluster)
    {
        var settings = cluster.Settings();
        if (cluster.BrokerCount() < Factor)
            yield break;
        if (!settings.IsSet(FactorName))
            yield return (FactorName, Factor);
        if (!settings.IsSet(MinIsrName) && (!settings.IsSet(FactorName) || settings.Number(FactorName) >= Factor))
            yield return (MinIsrName, MinIsr);
    }
}
