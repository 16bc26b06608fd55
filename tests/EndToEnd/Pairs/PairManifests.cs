using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd.Pairs;

/// <summary>The manifests of the smallest cluster that has a set of features and can restart under load. Immutable.</summary>
/// <param name="Issuer">The URL of the OAuth identity provider.</param>
internal sealed record PairManifests(Feature Features, string Namespace, string Issuer)
{
    public const string Cluster = "post";

    /// <summary>The client that has ACLs.</summary>
    public const string Courier = "courier";

    /// <summary>The client that can authenticate, but has no ACLs.</summary>
    public const string Stranger = "stranger";

    private const string Size = "resources: {requests: {cpu: 50m, memory: 384Mi}}, jvm: {heap: 256Mi}";

    private const string Acls =
        "acls: [{resource: {type: topic, name: '*'}, operations: [Create, DescribeConfigs, Read, Write]}, "
        + "{resource: {type: group, name: '*'}, operations: [Read]}, "
        + "{resource: {type: transactionalId, name: '*'}, operations: [Write]}]";

    public string Version =>
        Has(Feature.Kafka39) ? "3.9.2"
        : Has(Feature.Kafka42) ? "4.2.1"
        : "4.3.1";

    public string PluginImage => $"gitopskafka.local/pairs:{Version}";

    /// <summary>The listeners for external clients, with the anonymous one last.</summary>
    public IEnumerable<Feature> Listeners =>
        new[] { Feature.Mtls, Feature.Scram, Feature.OAuth, Feature.Custom, Feature.Anonymous }.Where(Has);

    public IEnumerable<int> BrokerIds =>
        [
            .. Enumerable.Range(Has(Feature.RetiredBroker) ? 1 : 0, DefaultPoolSize),
            .. Has(Feature.Pool) ? [100] : Array.Empty<int>(),
        ];

    /// <summary>The manifests by kind and name, such as <c>kafkatopic/letters</c>.</summary>
    public IEnumerable<(string Resource, string Yaml)> Documents =>
        [
            Document(
                "KafkaCluster",
                Cluster,
                ClusterSpec(),
                If(
                    Feature.OwnCa,
                    "gitopskafka.io/cluster-ca-secret: company-cluster, gitopskafka.io/clients-ca-secret: company-clients"
                )
            ),
            Child("KafkaTopic", "parcels", "partitions: 3, replicationFactor: 2"),
            Child("KafkaTopic", "cards", "partitions: 3, replicationFactor: 2"),
            Child(
                "KafkaTopic",
                "letters",
                "partitions: 1, replicationFactor: 2",
                If(
                    Feature.TieredStorage,
                    "config: {remote.storage.enable: true, local.retention.ms: 1000, segment.bytes: 1048576}"
                )
            ),
            .. Users(),
            .. Has(Feature.Connect) ? Connect() : [],
        ];

    private int DefaultPoolSize =>
        Has(Feature.Combined) ? 3
        : Has(Feature.Pool) ? 1
        : 2;

    /// <summary>Connect needs an internal listener, and can use neither OAuth nor custom authentication.</summary>
    private Feature ConnectListener =>
        Listeners.FirstOrDefault(
            listener => listener is Feature.Mtls or Feature.Scram,
            Has(Feature.Authorization) ? Feature.Scram : Feature.Anonymous
        );

    public static string NameOf(Feature listener) => listener.ToString().ToLowerInvariant();

    public bool Has(Feature feature) => Features.HasFlag(feature);

    public string ToYaml() => string.Join("\n---\n", Documents.Select(document => document.Yaml));

    private static string Map(params string[] entries) =>
        $"{{{string.Join(", ", entries.Where(entry => entry.Length > 0))}}}";

    private string If(Feature feature, string text) => Has(feature) ? text : "";

    private string ClusterSpec() =>
        Map(
            $"version: {Version}",
            "allowDataLoss: true",
            If(Feature.Controllers, $"controllers: {Map("replicas: 1", Size, Storage(Has(Feature.SeveralVolumes)))}"),
            If(Feature.ZooKeeper, $"zookeeper: {Map("replicas: 1", Size, Storage(hasSeveralVolumes: false))}"),
            $"brokers: {Brokers($"replicas: {DefaultPoolSize}")}",
            If(Feature.Pool, $"brokerPools: [{Brokers("name: fast, firstId: 100, replicas: 1")}]"),
            If(Feature.RetiredBroker, "retiredBrokers: [0]"),
            If(Feature.Racks, "rack: {topologyKey: topology.kubernetes.io/zone}"),
            Has(Feature.InternalTls) ? "internalTls: true" : "internalTls: false",
            Has(Feature.Authorization) ? "authorization: {type: simple}" : "authorization: {type: none}",
            If(Feature.IsolatedPrincipals, "isolateInternalPrincipals: true"),
            If(Feature.DefaultQuotas, "quotas: [{user: <default>, producerByteRate: 5Mi, consumerByteRate: 5Mi}]"),
            If(Feature.Canary, "monitoring: {canary: {enabled: true}}"),
            If(Feature.TieredStorage, Plugin("tiered")),
            If(
                Feature.TieredStorage,
                "tieredStorage: {className: gitopskafka.tests.FolderStorage, plugin: tiered, config: {folder: /remote}}"
            ),
            $"listeners: [{string.Join(", ", AllListeners())}]",
            $"config: {Config()}"
        );

    private static string Storage(bool hasSeveralVolumes) =>
        hasSeveralVolumes
            ? "storage: {reclaimPolicy: Delete, volumes: [{id: 0, size: 1Gi}, {id: 1, size: 1Gi}]}"
            : "storage: {reclaimPolicy: Delete, volumes: [{id: 0, size: 1Gi}]}";

    private string Brokers(string fields)
    {
        const string Password = "extraEnv: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]";
        var template = Map(If(Feature.TieredStorage, SharedVolume.Mount), If(Feature.Custom, Password));
        return Map(fields, Size, Storage(Has(Feature.SeveralVolumes)), $"template: {template}");
    }

    private string Plugin(string name) =>
        $"pluginImages: [{{name: {name}, image: '{PluginImage}', path: /plugins/{name}}}]";

    private string Config() =>
        Map(
            "default.replication.factor: 2, group.initial.rebalance.delay.ms: 0",
            "log.cleaner.dedupe.buffer.size: 16777216",
            "offsets.topic.replication.factor: 2, offsets.topic.num.partitions: 2",
            "transaction.state.log.replication.factor: 2, transaction.state.log.num.partitions: 2",
            "transaction.state.log.min.isr: 1",
            If(Feature.TieredStorage, "remote.log.manager.task.interval.ms: 1000, log.initial.task.delay.ms: 1000"),
            If(Feature.TieredStorage, "log.retention.check.interval.ms: 1000"),
            If(Feature.TieredStorage, "rlmm.config.remote.log.metadata.topic.num.partitions: 1"),
            If(Feature.Custom, "config.providers: env"),
            If(
                Feature.Custom,
                "config.providers.env.class: org.apache.kafka.common.config.provider.EnvVarConfigProvider"
            )
        );

    private IEnumerable<string> AllListeners()
    {
        foreach (var (index, listener) in Listeners.Index())
            yield return Map($"name: {NameOf(listener)}, port: {9093 + index}, type: nodeport", Security(listener));
        if (Has(Feature.Connect))
            yield return Map("name: inner, port: 9092", Security(ConnectListener));
    }

    private string Security(Feature listener) =>
        listener == Feature.Anonymous
            ? "tls: false, authentication: {type: none}"
            : $"tls: true, {Authentication(listener)}";

    private string Authentication(Feature listener) =>
        listener switch
        {
            Feature.Mtls => "authentication: {type: mtls}",
            Feature.Scram => "authentication: {type: scram-sha-512}",
            Feature.OAuth => $"authentication: {{type: oauth, oauth: {{issuer: '{Issuer}', jwksUrl: '{Issuer}/jwks', "
                + "audiences: [kafka], caSecretRef: {name: login, key: ca.crt}}}",
            _ => "authentication: {type: custom, config: {sasl.enabled.mechanisms: PLAIN, plain.sasl.jaas.config: "
                + "'org.apache.kafka.common.security.plain.PlainLoginModule required "
                + "user_courier=\"${env:PASSWORD}\" user_stranger=\"${env:PASSWORD}\";'}}",
        };

    private IEnumerable<(string, string)> Users()
    {
        foreach (var listener in Listeners.Where(listener => listener is Feature.Mtls or Feature.Scram))
        {
            yield return Child(
                "KafkaUser",
                $"{Courier}-{NameOf(listener)}",
                Authentication(listener),
                If(Feature.Authorization, Acls)
            );
            yield return Child("KafkaUser", $"{Stranger}-{NameOf(listener)}", Authentication(listener));
        }

        if (Has(Feature.Authorization) && (Has(Feature.OAuth) || Has(Feature.Custom)))
            yield return Child("KafkaUser", Courier, $"principal: 'User:{Courier}'", Acls);
    }

    private IEnumerable<(string, string)> Connect()
    {
        var hasUser = ConnectListener != Feature.Anonymous;
        if (hasUser)
            yield return Child(
                "KafkaUser",
                "archivist",
                Authentication(ConnectListener),
                If(Feature.Authorization, Acls)
            );
        yield return Child(
            "KafkaConnect",
            "archive",
            hasUser ? "userRef: {name: archivist}" : "",
            "restApi: {protection: networkPolicy}",
            Plugin("file"),
            Size,
            "config: {offset.storage.partitions: 1, status.storage.partitions: 1, plugin.discovery: service_load}"
        );
        var config = Map(
            $"topics: cards, file: {ConnectManifests.OutputFile}",
            "value.converter: org.apache.kafka.connect.storage.StringConverter"
        );
        yield return Document(
            "KafkaConnector",
            "archive",
            Map(
                "connectRef: {name: archive}",
                "class: org.apache.kafka.connect.file.FileStreamSinkConnector",
                $"config: {config}"
            )
        );
    }

    private (string, string) Child(string kind, string name, params string[] fields) =>
        Document(kind, name, Map([$"clusterRef: {{name: {Cluster}}}", .. fields]));

    private (string, string) Document(string kind, string name, string spec, string annotations = "") =>
        (
            $"{kind.ToLowerInvariant()}/{name}",
            $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{kind}}
            metadata: {name: {{name}}, namespace: {{Namespace}}, annotations: {{Map(annotations)}} }
            spec: {{spec}}
            """
        );
}
