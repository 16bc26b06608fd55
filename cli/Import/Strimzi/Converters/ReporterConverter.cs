using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Configures Strimzi's metrics reporter as a plugin, so that every metric keeps its name. Source: Strimzi's
/// configuration builders, and the default allow lists of Strimzi 1.2.
/// </summary>
internal static class ReporterConverter
{
    private const string Package = "io.strimzi.kafka.metrics.prometheus";
    private const string Prefix = "prometheus.metrics.reporter";
    private const string Reporters = "metric.reporters";

    private const string NodeMetrics =
        "kafka_cluster_partition.*,kafka_controller_kafkacontroller.*,"
        + "kafka_controller_controllerstats_uncleanleaderelectionspersec,kafka_log_log_size,"
        + "kafka_network_requestmetrics.*,kafka_network_socketserver_networkprocessoravgidlepercent,"
        + "kafka_server_(app_info|brokertopicmetrics|raft|replicamanager|socket_server).*,"
        + "kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent,"
        + "kafka_server_kafkaserver_(brokerstate|clusterid|linux.*),kafka_server_request_queue_size";

    private const string WorkerMetrics =
        "kafka_admin_client_admin_client_metrics_connection_count,"
        + "kafka_connect_(connect_coordinator|connector|connector_task|connect_worker|task_error)_metrics.*,"
        + "kafka_connect_connect_worker_rebalance.*,kafka_connect_mirror_mirror(checkpoint|source)connector.*,"
        + "kafka_consumer_consumer_(coordinator_|fetch_manager_)?metrics.*,"
        + "kafka_producer_producer_(metrics.*|node_metrics_incoming_byte|topic.*)";

    public static bool IsKept(Conversion conversion, InputField metrics) =>
        metrics["type"].Text == "strimziMetricsReporter" && conversion.Options.PluginImage is not null;

    /// <param name="source">The field <c>spec.kafka</c> of a Kafka.</param>
    public static void AddToCluster(Conversion conversion, JsonObject spec, InputField source)
    {
        if (Add(conversion, spec, source["metricsConfig"], [""], NodeMetrics) is not { } config)
            return;
        ConfigConverter.Append(config, Reporters, $"{Package}.ServerKafkaMetricsReporter", source["config"]);
        ConfigConverter.Append(
            config,
            "kafka.metrics.reporters",
            $"{Package}.ServerYammerMetricsReporter",
            source["config"]
        );
    }

    /// <summary>Connect does not pass its reporters to the clients of connectors, so each gets its own.</summary>
    public static void AddToWorkers(Conversion conversion, JsonObject spec, InputField metrics, InputField sourceConfig)
    {
        string[] clients = ["", "admin.", "producer.", "consumer."];
        if (Add(conversion, spec, metrics, clients, WorkerMetrics) is not { } config)
            return;
        foreach (var client in clients)
            ConfigConverter.Append(config, client + Reporters, $"{Package}.ClientMetricsReporter", sourceConfig);
    }

    /// <summary>MirrorMaker has its own reporters, whose metrics appear on the listener of the workers.</summary>
    public static void AddToMirror(JsonObject config, InputField sourceConfig)
    {
        ConfigConverter.Append(config, Reporters, $"{Package}.ClientMetricsReporter", sourceConfig);
        config[$"{Prefix}.listener.enable"] ??= false;
    }

    /// <returns>The <c>config</c> of the spec, or null if the reporter is not kept.</returns>
    private static JsonObject? Add(
        Conversion conversion,
        JsonObject spec,
        InputField metrics,
        string[] clients,
        string defaultAllowList
    )
    {
        if (!IsKept(conversion, metrics))
            return null;
        StrimziLibraries.AddPlugin(conversion, spec, StrimziLibraries.Metrics);
        var config = (spec["config"] ??= new JsonObject()).AsObject();
        foreach (var client in clients)
        {
            config[$"{client}{Prefix}.listener"] = "http://:9404";
            var allowList = metrics["values"]["allowList"];
            config[$"{client}{Prefix}.allowlist"] = ConfigConverter.ConvertValue(allowList) ?? defaultAllowList;
        }

        return config;
    }
}
