namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class PodSettingTests
{
    [Fact]
    public void JVM_options_stay_text_and_probe_settings_keep_the_other_defaults() =>
        OperatedCluster.Run(
            """
            brokers: {replicas: 3, jvm: {options: ["-XX:+UseZGC", "-Dnote=$(POD_NAME)"]},
                template: {probes: {liveness: {timeoutSeconds: 9}}}}
            """,
            cluster =>
            {
                var container = cluster.Pod("brokers-0")!.At("spec", "containers").Items().First();
                var options = container
                    .At("env")
                    .Items()
                    .Single(variable => variable.Text("name") == "GITOPSKAFKA_JVM_OPTIONS");

                Assert.Equal("-XX:-UseG1GC -XX:+UseZGC -Dnote=$$(POD_NAME)", options.Text("value"));
                Assert.Equal(9, container.At("livenessProbe", "timeoutSeconds")?.GetInt32());
                Assert.Equal(30, container.At("livenessProbe", "failureThreshold")?.GetInt32());
                return Task.CompletedTask;
            }
        );

    [Fact]
    public void Tiered_storage_has_its_plugin_only_on_brokers_and_outside_the_class_path() =>
        OperatedCluster.Run(
            """
            controllers: {replicas: 3}, brokers: {replicas: 3}, internalTls: true,
            pluginImages: [{name: tiered, image: "tiered:1", path: /plugin}, {name: audit, image: "audit:1", delivery: ImageVolume}],
            tieredStorage: {className: com.example.Remote, plugin: tiered, config: {bucket: "@POD@"}}
            """,
            cluster =>
            {
                var files = cluster.Find(ResourceType.ConfigMaps, "orders-brokers-config")!.At("data")!.Value;

                Assert.Contains("class.path=/opt/kafka/plugins/tiered/*\n", files.Text("server.properties"));
                Assert.Contains(
                    "client.ssl.keystore.location=/etc/kafka-certs/@POD@.pem\n",
                    files.Text("server.properties")
                );
                Assert.DoesNotContain("rsm.config.bucket=@POD@", files.Text("server.properties"));
                Assert.Contains("$CLASSPATH:}/opt/kafka/plugins/audit/*\"\n", files.Text("start.sh"));
                Assert.Single(cluster.Pod("brokers-0")!.At("spec", "initContainers").Items());
                Assert.Null(cluster.Pod("controllers-0")!.At("spec", "initContainers"));
                return Task.CompletedTask;
            }
        );

    [Fact]
    public void Reporter_plugin_gets_the_metrics_port_without_the_exporter() =>
        OperatedCluster.Run(
            """
            brokers: {replicas: 3}, zookeeper: {replicas: 3}, version: 3.9.2, metrics: {reporterPlugin: reporter},
            pluginImages: [{name: reporter, image: "reporter:1", path: /plugin}], config: {metric.reporters: a.Reporter}
            """,
            cluster =>
            {
                var script = cluster.Find(ResourceType.ConfigMaps, "orders-brokers-config")!.At("data", "start.sh");

                Assert.Equal("9404", cluster.Pod("brokers-0")!.Annotation("prometheus.io/port"));
                Assert.Contains("9404", $"{cluster.Pod("brokers-0")!.At("spec", "containers")}");
                Assert.DoesNotContain("9404", $"{cluster.Pod("zookeeper-0")!.Json}");
                Assert.DoesNotContain("javaagent", $"{script}");
                return Task.CompletedTask;
            }
        );
}
