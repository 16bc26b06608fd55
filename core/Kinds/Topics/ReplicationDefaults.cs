using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>
/// The replication that a managed cluster gives its new topics. The minimum is a setting of each topic, because one for
/// all brokers would also apply to topics with two replicas, which would then reject writes during every restart. See
/// decision 0020. Immutable.
/// </summary>
/// <param name="Factor">The effective <c>default.replication.factor</c>.</param>
/// <param name="IsFactorDeclared">Whether <c>spec.config</c> sets it, so that every node runs with that value.</param>
/// <param name="BrokerMinIsr">The <c>min.insync.replicas</c> in <c>spec.config</c>; null if it is omitted.</param>
public sealed record ReplicationDefaults(int Factor, bool IsFactorDeclared, long? BrokerMinIsr)
{
    private static readonly string MinIsr = BrokerDefaults.MinIsr.ToString(CultureInfo.InvariantCulture);

    public static ReplicationDefaults Of(KafkaCluster cluster)
    {
        var settings = cluster.Settings();
        return new ReplicationDefaults(
            (int)cluster.EffectiveNumber(BrokerDefaults.FactorName)!,
            settings.IsSet(BrokerDefaults.FactorName),
            settings.Number(BrokerDefaults.MinIsrName)
        );
    }

    /// <summary>Returns the request with the defaults that the running nodes may lack.</summary>
    public TopicEffect.CreateTopic AddTo(TopicEffect.CreateTopic creation)
    {
        var needsMinIsr =
            BrokerMinIsr is null
            && (creation.ReplicationFactor ?? Factor) >= BrokerDefaults.Factor
            && !creation.Config.ContainsKey(BrokerDefaults.MinIsrName);
        return creation with
        {
            ReplicationFactor = creation.ReplicationFactor ?? (IsFactorDeclared ? null : Factor),
            Config = needsMinIsr ? creation.Config.Add(BrokerDefaults.MinIsrName, MinIsr) : creation.Config,
        };
    }

    /// <summary>Returns the defaults from a view, or else from the live cluster; null if neither was observed.</summary>
    internal static ReplicationDefaults? Find(ResourceKey cluster, ObservedState observed)
    {
        if (cluster.Kind != KafkaCluster.KindName)
            return null;
        if (observed.ViewsOf<ReplicationDefaults>().TryGetValue(cluster, out var defaults))
            return defaults;
        var live = observed.FindIfObserved(ResourceKinds.ObjectOf(cluster));
        return live is not null && ReadableClusters.TryRead(live) is { } readable ? Of(readable) : null;
    }

    /// <summary>
    /// Returns the value for a topic that has a <c>min.insync.replicas</c> although its manifest omits it. Null removes
    /// the setting.
    /// </summary>
    internal string? MinIsrFor(int replicas, string current)
    {
        var applies = BrokerMinIsr is null || (BrokerMinIsr == BrokerDefaults.MinIsr && current == MinIsr);
        return applies && replicas >= BrokerDefaults.Factor ? MinIsr : null;
    }
}
