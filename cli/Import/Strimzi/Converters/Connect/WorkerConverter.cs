using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>Converts the workers of a KafkaConnect or KafkaMirrorMaker2 to a KafkaConnect.</summary>
/// <param name="cluster">
/// The object with the group, the storage topics and the worker configuration: the <c>spec</c> of a KafkaConnect, or
/// the target cluster of a KafkaMirrorMaker2.
/// </param>
internal sealed class WorkerConverter(Conversion conversion, StrimziResource source, InputField cluster)
{
    private const string Providers = "config.providers";

    public ConnectSecrets Secrets { get; } = new(conversion, source.Namespace, cluster["config"]);

    public string Name => conversion.NameOf(source.Name);

    private InputField Spec => source.Spec;

    /// <summary>Adds the KafkaConnect. Call it after the connectors are converted, because they add Secrets.</summary>
    /// <param name="connection">The fields that select the Kafka cluster.</param>
    public void Convert(JsonObject connection)
    {
        // These are Strimzi's defaults. With other names, the new workers would not find the stored offsets.
        var group = source.Kind == StrimziKinds.Connect ? "connect-cluster" : "mirrormaker2-cluster";
        var heap = HeapConverter.Connect.Convert(conversion, source, Spec["jvmOptions"], Spec["resources"]);
        var spec = connection.With(
            ("version", ConvertVersion()),
            ("replicas", ConvertReplicas()),
            ("groupId", ConvertName("groupId", "group.id") ?? group),
            ("configStorageTopic", ConvertName("configStorageTopic", "config.storage.topic") ?? $"{group}-configs"),
            ("offsetStorageTopic", ConvertName("offsetStorageTopic", "offset.storage.topic") ?? $"{group}-offsets"),
            ("statusStorageTopic", ConvertName("statusStorageTopic", "status.storage.topic") ?? $"{group}-status"),
            ("restApi", new JsonObject { ["protection"] = "networkPolicy" }),
            ("plugins", PluginConverter.Convert(Spec)),
            ("pluginImages", Json.List(Spec["plugins"].Items().Select(PluginConverter.ConvertImage))),
            ("config", ConvertConfig()),
            ("resources", PodConverter.ConvertResources(Spec["resources"])),
            ("jvm", PodConverter.ConvertJvm(Spec["jvmOptions"], heap)),
            ("metrics", MetricsConverter.Convert(conversion, source.Namespace, Spec["metricsConfig"])),
            ("logging", LoggingConverter.Convert(conversion, source.Namespace, Spec["logging"])),
            ("template", PodConverter.WithProbes(ConvertTemplate(), Spec)),
            ("secrets", Secrets.ToJson())
        );
        ReporterConverter.AddToWorkers(conversion, spec, Spec["metricsConfig"], cluster["config"]);
        source.Metadata["annotations"]["strimzi.io/use-connector-resources"].CarryTo(spec);
        conversion.Add(KafkaConnect.KindName, source.Namespace, Name, spec, source);
    }

    private JsonNode? ConvertVersion() =>
        KafkaVersions.Find(Spec["version"].Text) is null
            ? Spec["version"].Drop($"GitOpsKafka runs Kafka {KafkaVersions.Oldest} or later")
            : Spec["version"].Copy();

    /// <summary>
    /// Starts no worker, because the connectors would run twice or join the group of Strimzi's workers.
    /// </summary>
    private JsonNode? ConvertReplicas()
    {
        var replicas = Spec["replicas"];
        if (replicas.Integer == 0)
            return replicas.Copy();
        replicas.Drop("the new KafkaConnect has 0 replicas, so that the connectors do not run twice");
        conversion.AddStep(
            $"At the cutover, scale {source} to 0, and then set spec.replicas of KafkaConnect {Name} to "
                + $"{replicas.Integer ?? 3}."
        );
        return 0;
    }

    /// <summary>Converts a name that is a field in <c>v1</c> and a configuration key in <c>v1beta2</c>.</summary>
    private JsonNode? ConvertName(string field, string key) => cluster[field].Or(cluster["config"][key]).Copy();

    /// <summary>Strimzi keeps Kafka's rebalance delay, and a KafkaConnect shortens it by default.</summary>
    private JsonObject ConvertConfig()
    {
        var config = Json.Map(cluster["config"].Entries(), ConvertSetting) ?? [];
        config["scheduled.rebalance.max.delay.ms"] ??= 300_000;
        return config;
    }

    private JsonNode? ConvertSetting(InputField entry)
    {
        if (entry.Name == Providers)
            return ConvertProviders(entry);
        if (entry.Name.Split('.') is ["config", "providers", var alias, ..] && Secrets.IsSecretProvider(alias))
            return entry.Drop("the Secrets in spec.secrets replace this provider");
        if (entry.Text == "io.strimzi.kafka.EnvVarConfigProvider")
            return entry.As("org.apache.kafka.common.config.provider.EnvVarConfigProvider");
        if (ManagedWorkerSettings.IsManaged(entry.Name))
            return entry.Drop(ConfigConverter.ManagedReason);
        if (entry.Text?.Contains("io.strimzi.", StringComparison.Ordinal) == true)
            return entry.Drop(ConfigConverter.StrimziLibraryReason);
        return Secrets.ConvertSetting(entry, Name);
    }

    /// <summary>Keeps the aliases of the providers that Kafka or a plugin contains.</summary>
    private JsonNode? ConvertProviders(InputField entry)
    {
        var aliases = (entry.Text ?? "")
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Where(alias =>
                !Secrets.IsSecretProvider(alias)
                && cluster["config"][$"{Providers}.{alias}.class"].Text
                    != "io.strimzi.kafka.KubernetesConfigMapConfigProvider"
            )
            .ToList();
        return aliases.Count > 0
            ? entry.As(string.Join(',', aliases))
            : entry.Drop(ConfigConverter.StrimziLibraryReason);
    }

    /// <summary>Adds the deprecated <c>externalConfiguration</c> with the paths at which Strimzi mounts it.</summary>
    private JsonObject? ConvertTemplate()
    {
        var template = PodConverter.ConvertTemplate(Spec["template"]["pod"], Spec["template"]["connectContainer"])
            ?? [];
        foreach (var variable in Spec["externalConfiguration"]["env"].Items())
            Append(template, "extraEnv", PodConverter.ConvertVariable(variable));
        foreach (var volume in Spec["externalConfiguration"]["volumes"].Items())
        {
            var name = volume["name"].Text;
            Append(template, "extraVolumes", volume.Copy());
            Append(
                template,
                "extraVolumeMounts",
                Json.Object(("name", name), ("mountPath", $"/opt/kafka/external-configuration/{name}"))
            );
        }

        return template.Count > 0 ? template : null;
    }

    private static void Append(JsonObject template, string list, JsonNode? item)
    {
        if (item is not null)
            (template[list] ??= new JsonArray()).AsArray().Add(item);
    }
}
