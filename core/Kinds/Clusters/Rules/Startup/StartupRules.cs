namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// KC-117 to KC-119: configuration that has the right type and range, but stops a node from starting. Running brokers
/// accept many of these values, so without the rules the error appears only at the next restart.
/// </summary>
internal static class StartupRules
{
    private static readonly StartupCheck[] Related = [.. GroupChecks.All, .. LogChecks.All, .. NetworkChecks.All];

    private static readonly StartupCheck[] Formats = [.. FormatChecks.All, .. TlsChecks.All, .. ClassChecks.All];

    private static readonly StartupCheck[] Components = [.. ComponentChecks.All];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-117",
            Severity.Deny,
            "Related settings are consistent, including their defaults",
            "Kafka compares them at startup, so the next node that restarts would stay down.",
            (cluster, _) => Find(Related, cluster)
        ),
        Rule.State<KafkaCluster>(
            "KC-118",
            Severity.Deny,
            "Values have a valid format and name things that exist",
            "Kafka parses addresses and looks up listeners and classes at startup, and exits if that fails.",
            (cluster, _) => Find(Formats, cluster).Concat(ClassChecks.CheckProviders(cluster))
        ),
        Rule.State<KafkaCluster>(
            "KC-119",
            Severity.Deny,
            "Buffers, limits and timeouts allow a node to start",
            "Kafka accepts the configuration, but the node then exits or never joins the cluster.",
            (cluster, _) => Find(Components, cluster).Concat(ComponentChecks.CheckCleanerFitsHeap(cluster))
        ),
    ];

    /// <summary>The webhook runs the rules on every request, so only the checks of the declared settings run.</summary>
    private static IEnumerable<Finding> Find(StartupCheck[] checks, KafkaCluster cluster)
    {
        var config = new BrokerConfig(cluster);
        return checks
            .Where(check => check.Names.Any(name => cluster.Spec.Config.GetValueOrDefault(name) is not null))
            .Where(check => check.Releases.Contains(config.Release))
            .Select(check => check.Find(config))
            .OfType<Finding>();
    }
}
