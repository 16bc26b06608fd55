using GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;
using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts a Kafka and its node pools to a new KafkaCluster in KRaft mode.</summary>
internal sealed class ClusterConverter(Conversion conversion, StrimziResource kafka)
{
    private InputField Spec => kafka.Spec["kafka"];

    public void Convert()
    {
        var nodes = new NodeConverter(conversion, kafka);
        if (nodes.ConvertBrokers() is not { } brokers)
        {
            throw new CommandException(
                $"{kafka.LocationOf(kafka.Root)}{kafka} has no brokers; add its KafkaNodePools, which have the label "
                    + $"strimzi.io/cluster: {kafka.Name}, to the input"
            );
        }

        var version = ChooseVersion();
        var listeners = ConvertListeners(nodes);
        // An OAuth listener also counts if its settings were not converted, because the user will add them.
        var hasForeignNames =
            Spec["listeners"].Items().Any(OAuthListenerConverter.AcceptsTokens)
            || listeners.Any(listener => $"{listener?["authentication"]?["type"]}" == "custom");
        if (hasForeignNames)
        {
            conversion.Note(
                $"In the new cluster of {kafka}, a certificate and a token or custom login with the same name are the "
                    + "same user. Make sure that no such client has the name of a KafkaUser of the type tls."
            );
        }

        var spec = Json.Object(
            ("version", version.Text == Spec["version"].Text ? Spec["version"].Copy() : version.Text),
            ("deletionDelay", DeletionDelays.Recommended),
            ("controllers", nodes.ConvertControllers()),
            ("brokers", brokers),
            ("brokerPools", nodes.ConvertBrokerPools()),
            ("rack", ConvertRack(Spec["rack"])),
            // Strimzi encrypts and authenticates the traffic between nodes by default.
            ("internalTls", true),
            ("listeners", listeners),
            ("authorization", new AuthorizationConverter(conversion, kafka, hasForeignNames).Convert()),
            ("config", ConvertConfig(version)),
            ("tieredStorage", ConvertTieredStorage(Spec["tieredStorage"])),
            ("quotas", ConvertQuotas(Spec["quotas"])),
            ("rebalance", RebalanceConverter.ConvertPolicy(conversion, kafka)),
            ("monitoring", Json.Object(("consumerLag", ConvertExporter(kafka.Spec["kafkaExporter"])))),
            ("metrics", MetricsConverter.Convert(conversion, kafka.Namespace, Spec["metricsConfig"]))
        )!;
        StrimziLibraries.AddReferenced(conversion, spec, Spec["config"]);
        ReporterConverter.AddToCluster(conversion, spec, Spec);
        kafka.Spec["entityOperator"].Drop("the worker manages topics and users, so no other operator is needed");
        conversion.Note(
            "New clusters keep the defaults of GitOpsKafka for automatic topics, the shutdown time, the probes, the "
                + "rebalance throttle and the lifetime of CAs; see 'gitopskafka docs guides/migration.md#defaults'."
        );
        conversion.Add(KafkaCluster.KindName, kafka.Namespace, conversion.NameOf(kafka.Name), spec, kafka);
    }

    private KafkaVersion ChooseVersion()
    {
        var text = Spec["version"].Or(kafka.Status["kafkaVersion"]).Text;
        if (KafkaVersions.Find(text) is { } supported)
            return supported;

        // The oldest catalog accepts the old clients and configuration keys that Kafka 4 no longer supports.
        var version = text is null && !kafka.Spec["zookeeper"].Exists ? KafkaVersions.Newest : KafkaVersions.All[0];
        Spec["version"].Drop($"GitOpsKafka runs Kafka {KafkaVersions.Oldest} or later");
        conversion.Note($"{kafka} has no supported Kafka version, so the new cluster runs {version.Text}.");
        return version;
    }

    private JsonArray ConvertListeners(NodeConverter nodes) =>
        Json.List(
            Spec["listeners"]
                .Items()
                .Select(listener => new ListenerConverter(conversion, kafka, listener, nodes).Convert())
        )
        ?? throw new CommandException(
            $"{kafka.LocationOf(kafka.Root)}{kafka} has no list in spec.kafka.listeners; add its listeners"
        );

    private static JsonObject? ConvertRack(InputField rack) => rack["type"].CarryTo(Json.Copy(rack, "topologyKey"));

    private JsonObject? ConvertConfig(KafkaVersion version) =>
        Json.Map(Spec["config"].Entries(), entry => ConvertSetting(version, entry));

    private JsonNode? ConvertSetting(KafkaVersion version, InputField entry)
    {
        if (
            entry.Name is "inter.broker.protocol.version" or "log.message.format.version"
            || entry.Name.StartsWith("zookeeper.", StringComparison.Ordinal)
        )
            return entry.Drop("the key applies only to clusters that use ZooKeeper");
        if (StrimziLibraries.FindMissing(conversion.Options, entry) is { } library)
            return entry.Drop(library);
        if (entry.Text?.Contains("${strimzi", StringComparison.Ordinal) == true)
            return entry.Drop("it uses a config provider that Strimzi adds by default; declare your own provider");
        var setting = ClassifiedSetting.Classify(version, entry.Name, entry.Text ?? "");
        return setting.Class switch
        {
            SettingClass.Managed when entry.Outputs.Count > 0 => null,
            SettingClass.Managed => entry.Drop(ConfigConverter.ManagedReason),
            SettingClass.Removed => entry.Drop($"Kafka {version.Minor} no longer has this key"),
            _ when SecretSettings.ContainsLiteralSecret(entry.Name, setting.Definition, setting.Text) => entry.Drop(
                InputField.SecretReason
            ),
            _ => ConfigConverter.ConvertValue(entry),
        };
    }

    private JsonObject? ConvertTieredStorage(InputField tieredStorage)
    {
        if (!tieredStorage.Exists)
            return null;
        conversion.Note(
            $"{kafka} uses tiered storage. Add the plugin to spec.pluginImages or spec.image of the new cluster, and "
                + "change spec.tieredStorage.config so that the two clusters do not share a location."
        );
        var manager = tieredStorage["remoteStorageManager"];
        var json = Json.Object(
            ("className", manager["className"].Copy()),
            ("classPath", manager["classPath"].Copy()),
            ("config", Json.Map(manager["config"].Entries(), ConfigConverter.ConvertValue))
        );
        return tieredStorage["type"].CarryTo(json);
    }

    /// <summary>Strimzi applies the quotas of the type <c>kafka</c> to the default user.</summary>
    private static JsonArray? ConvertQuotas(InputField quotas)
    {
        if (quotas["type"].Text != "kafka")
        {
            quotas.Drop("Strimzi's quota plugin is not supported; set default quotas in spec.quotas");
            return null;
        }

        return Json.List(UserConverter.ConvertQuotas(quotas)?.With(("user", quotas["type"].As(ClientQuota.Default))));
    }

    private JsonObject? ConvertExporter(InputField exporter)
    {
        if (!exporter.Exists)
            return null;
        conversion.Note(
            "The worker exports consumer lag under its own metric names; "
                + "see 'gitopskafka docs guides/monitoring.md#consumer-lag'."
        );
        exporter.Drop("the worker polls the consumer groups, so no exporter runs");
        return exporter.CarryTo(
            new JsonObject().With(("enabled", true), ("groups", Select("group")), ("topics", Select("topic")))
        );

        JsonObject? Select(string type) =>
            Json.Object(
                ("include", ConvertPatterns(exporter[$"{type}Regex"])),
                ("exclude", ConvertPatterns(exporter[$"{type}ExcludeRegex"]))
            );
    }

    /// <summary>
    /// The exporter searches for its expression anywhere in a name, unless the expression is anchored.
    /// </summary>
    private static JsonNode? ConvertPatterns(InputField regex)
    {
        if (regex.Text is not { } text)
            return null;
        var alternatives = text.Split('|')
            .Select(part =>
                (part.StartsWith('^') || part.StartsWith(".*", StringComparison.Ordinal) ? "" : ".*")
                + part
                + (part.EndsWith('$') || part.EndsWith(".*", StringComparison.Ordinal) ? "" : ".*")
            );
        return MirrorPatterns.Convert(string.Join('|', alternatives)) is { } patterns
            ? regex.CarryTo(Json.List(patterns.Select(JsonNode? (pattern) => pattern)))
            : regex.Drop("a pattern has only the wildcard *; set it in spec.monitoring.consumerLag");
    }
}
