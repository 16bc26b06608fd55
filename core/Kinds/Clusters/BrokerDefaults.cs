using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// The values that replace Kafka's unsafe defaults if <c>spec.config</c> omits them. See decision 0020. Pure.
/// </summary>
internal static class BrokerDefaults
{
    /// <summary>The number of replicas, if the cluster has that many brokers.</summary>
    public const int Factor = 3;

    /// <summary>One less than <see cref="Factor"/>, so that a broker can restart.</summary>
    public const int MinIsr = 2;

    public const string FactorName = "default.replication.factor";
    public const string MinIsrName = "min.insync.replicas";
    public const string SessionName = "connections.max.reauth.ms";

    /// <summary>The time after which a SASL connection must prove its credential again (KIP-368).</summary>
    public const long SessionMs = 300_000;

    private const string OffsetsFactor = "offsets.topic.replication.factor";
    private const string TransactionFactor = "transaction.state.log.replication.factor";
    private const string TransactionMinIsr = "transaction.state.log.min.isr";
    private const string ShareFactor = "share.coordinator.state.topic.replication.factor";
    private const string ShareMinIsr = "share.coordinator.state.topic.min.isr";
    private const string RemoteLogFactor = "rlmm.config.remote.log.metadata.topic.replication.factor";
    private const string RemoteLogMinIsr = "rlmm.config.remote.log.metadata.topic.min.isr";

    /// <summary>The replication factors of the topics that groups and transactions need.</summary>
    public static ImmutableArray<string> InternalFactors { get; } = [OffsetsFactor, TransactionFactor, ShareFactor];

    /// <summary>The defaults that are the same for every cluster.</summary>
    public static ImmutableDictionary<string, string> Fixed { get; } =
        ImmutableDictionary
            .Create<string, string>(StringComparer.Ordinal)
            .Add("auto.create.topics.enable", "false")
            .Add(SessionName, SessionMs.ToString(CultureInfo.InvariantCulture));

    /// <summary>Returns the <see cref="Fixed"/> defaults that the cluster does not override.</summary>
    public static IEnumerable<KeyValuePair<string, string>> FixedOf(KafkaCluster cluster) =>
        Fixed.Where(setting => !cluster.Spec.Config.ContainsKey(setting.Key));

    /// <summary>
    /// Returns the defaults that follow the number of brokers, unless the cluster overrides them. Kafka reads them only
    /// when it creates a topic, so they are not part of the configuration hash, and scaling restarts no node for them.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, string>> ReplicationOf(KafkaCluster cluster)
    {
        var version = cluster.VersionOrNewest();
        var names = InternalFactors
            .Concat([FactorName, TransactionMinIsr, ShareMinIsr])
            .Where(name => SettingTable.Find(SettingScope.Broker, version, name) is not null);
        if (cluster.Spec.TieredStorage is not null)
            names = names.Concat([RemoteLogFactor, RemoteLogMinIsr]);
        var declared = cluster.DeclaredConfig();
        return from name in names
            where !declared.ContainsKey(name)
            select KeyValuePair.Create(name, Number(cluster, name)!.Value.ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Returns the default of a numeric setting, or null if Kafka's own default applies.</summary>
    public static long? Number(KafkaCluster cluster, string name) =>
        name switch
        {
            FactorName or OffsetsFactor or TransactionFactor or ShareFactor or RemoteLogFactor => Math.Clamp(
                cluster.BrokerCount(),
                1,
                Factor
            ),
            TransactionMinIsr => MinIsrFor(cluster, TransactionFactor),
            ShareMinIsr => MinIsrFor(cluster, ShareFactor),
            RemoteLogMinIsr => MinIsrFor(cluster, RemoteLogFactor),
            SessionName => SessionMs,
            _ => null,
        };

    private static long MinIsrFor(KafkaCluster cluster, string factorName) =>
        cluster.EffectiveNumber(factorName) >= Factor ? MinIsr : 1;
}
