using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Connect;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class PluginCases
{
    private static readonly PluginImage Plugin = new()
    {
        Name = "tiered",
        Image = "registry.test/tiered:1.1",
        Path = "/plugin",
    };

    private static readonly TieredStorageSpec Remote = new() { ClassName = "com.example.Remote", Plugin = "tiered" };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-173",
            Create(With(Plugin with { Image = "registry.test:5000/tiered" })),
            "spec.pluginImages[0].image: Invalid value: \"registry.test:5000/tiered\": a fixed tag or digest is "
                + "required",
            Create(With(Plugin))
        ),
        Denies(
            "CN-24",
            Create(Etl with { Spec = Etl.Spec with { PluginImages = [Plugin with { Path = null }] } }, Prod),
            "spec.pluginImages[0].path: Required value: the directory that the init container copies, such as /plugins",
            Create(
                Etl with
                {
                    Spec = Etl.Spec with
                    {
                        PluginImages = [Plugin with { Path = null, Delivery = PluginDelivery.ImageVolume }],
                    },
                },
                Prod
            )
        ),
        Denies(
            "KC-174",
            Create(With(Plugin, Remote with { Plugin = "s3" })),
            "spec.tieredStorage.plugin: Not found: \"s3\": add it to spec.pluginImages",
            Create(With(Plugin, Remote))
        ),
        Denies(
            "KC-174",
            Create(With(Plugin, Remote).Set(("remote.log.storage.system.enable", "false"))),
            "spec.config[remote.log.storage.system.enable]: Forbidden: is set by spec.tieredStorage; remove it",
            Create(With(Plugin, Remote).Set(("rlmm.config.remote.log.metadata.topic.num.partitions", "5")))
        ),
        Denies(
            "KC-174",
            Create(With(Plugin, Remote with { Config = Config(("storage.password", "hunter2")) })),
            "spec.tieredStorage.config[storage.password]: Invalid value: is a secret; "
                + "use a reference such as ${env:NAME}, and list the provider in config.providers",
            Create(With(Plugin, Remote with { Config = Config(("storage.password", "${env:PASSWORD}")) }))
        ),
        Denies(
            "KC-174",
            Create(With(Plugin, Remote with { Config = Config(("rsm.config.bucket", "a")) })),
            "spec.tieredStorage.config[rsm.config.bucket]: Forbidden: remove the prefix rsm.config., "
                + "which GitOpsKafka adds",
            Create(With(Plugin, Remote with { Config = Config(("bucket", "a")) }))
        ),
        Denies(
            "KC-175",
            Create(Authorized(Prod)),
            "spec.authorization.className: Invalid value: \"com.example.Authorizer\": Kafka's image has no plugins; "
                + "set spec.pluginImages or spec.image",
            Create(Authorized(With(Plugin)))
        ),
        Denies(
            "KC-179",
            Update(Authorized(With(Plugin)), Authorized(With(Plugin), "com.example.Builder")),
            "spec.authorization.principalBuilderClass: Forbidden: cannot change after creation; create a new cluster "
                + "and move the data",
            Update(Authorized(With(Plugin), "com.example.Builder"), Authorized(With(Plugin), "com.example.Builder"))
        ),
        Denies(
            "KC-180",
            Create(Reporting(With(Plugin, Remote))),
            "spec.metrics.reporterPlugin: Not found: \"tiered\": add an entry for it to spec.pluginImages",
            Create(Reporting(With(Plugin)))
        ),
        Denies(
            "CN-25",
            Create(Reporting(Reporter with { JmxExporter = true }), Prod),
            "spec.metrics.reporterPlugin: Forbidden: cannot be combined with jmxExporter, which uses the same port",
            Create(Reporting(Reporter), Prod)
        ),
    ];

    private static Metrics Reporter => new() { ReporterPlugin = Plugin.Name };

    private static KafkaCluster Reporting(KafkaCluster cluster) =>
        (cluster with { Spec = cluster.Spec with { Metrics = Reporter } }).Set(
            ("metric.reporters", "com.example.Reporter")
        );

    private static KafkaConnect Reporting(Metrics metrics) =>
        Etl with
        {
            Spec = Etl.Spec with
            {
                PluginImages = [Plugin],
                Metrics = metrics,
                Config = Config(("metric.reporters", "com.example.Reporter")),
            },
        };

    private static KafkaCluster With(PluginImage plugin, TieredStorageSpec? storage = null) =>
        Prod with
        {
            Spec = Prod.Spec with { PluginImages = [plugin], TieredStorage = storage },
        };

    private static KafkaCluster Authorized(KafkaCluster cluster, string? builder = null)
    {
        var listener = new Listener
        {
            Name = "tls",
            Port = 9093,
            Tls = true,
            Authentication = new() { Type = ListenerAuthenticationType.Mtls },
        };
        var authorization = new Authorization
        {
            Type = AuthorizationType.Custom,
            ClassName = "com.example.Authorizer",
            PrincipalBuilderClass = builder,
        };
        return cluster with
        {
            Spec = cluster.Spec with { InternalTls = true, Listeners = [listener], Authorization = authorization },
        };
    }
}
