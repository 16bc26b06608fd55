using GitOpsKafka.Cli.Import;

namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>Tests the settings that need custom authentication or a library of Strimzi.</summary>
public sealed class StrimziPluginTests
{
    private const string Image = "registry.test/strimzi-plugins:1";

    private const string Keycloak = """
        {"listeners": [{"name": "sso", "port": 9093, "type": "internal", "tls": true,
          "authentication": {"type": "custom", "sasl": true, "listenerConfig": {
            "sasl.enabled.mechanisms": "OAUTHBEARER",
            "oauthbearer.sasl.server.callback.handler.class": "io.strimzi.kafka.oauth.server.Validator",
            "oauthbearer.sasl.jaas.config": "a.LoginModule required oauth.client.secret=\"${strimzienv:SSO}\";"}}}],
         "authorization": {"type": "custom", "authorizerClass": "io.strimzi.kafka.oauth.server.Authorizer"},
         "config": {"principal.builder.class": "io.strimzi.kafka.oauth.server.Builder",
           "strimzi.authorization.client.id": "kafka", "metric.reporters": "com.example.Billing"},
         "metricsConfig": {"type": "strimziMetricsReporter",
           "values": {"allowList": ["kafka_log.*", "kafka_server.*"]}}}
        """;

    [Fact]
    public void Plugin_image_keeps_the_validator_the_authorizer_and_the_reporter()
    {
        var result = ConvertCluster(Keycloak, Image);

        var cluster = SpecOf(result, "KafkaCluster");
        var config = cluster["config"]!;
        Assert.Empty(OmissionsAbout(result, "listeners", "authorization", "kafka.config", "metricsConfig"));
        Assert.Equal(
            ["strimzi-oauth", "strimzi-metrics"],
            cluster["pluginImages"]!.AsArray().Select(plugin => $"{plugin!["name"]}")
        );
        Assert.Equal("io.strimzi.kafka.oauth.server.Builder", $"{cluster["authorization"]!["principalBuilderClass"]}");
        Assert.Equal("strimzienv", $"{config["config.providers"]}");
        Assert.StartsWith("com.example.Billing,io.strimzi.", $"{config["metric.reporters"]}");
        Assert.Equal("kafka_log.*,kafka_server.*", $"{config["prometheus.metrics.reporter.allowlist"]}");
    }

    [Fact]
    public void Without_a_plugin_image_no_class_of_Strimzi_is_written_and_the_report_names_the_option()
    {
        var result = ConvertCluster(Keycloak, pluginImage: null);

        Assert.DoesNotContain("io.strimzi", SpecOf(result, "KafkaCluster").ToJsonString());
        foreach (var field in (string[])["authentication", "authorizerClass", "metricsConfig"])
            Assert.Contains(OmissionsAbout(result, field), omission => omission.Contains("--plugin-image"));
    }

    [Theory]
    [InlineData(
        true,
        """{"sasl.enabled.mechanisms": "PLAIN", "plain.sasl.jaas.config": "a.LoginModule required;"}""",
        "custom"
    )]
    [InlineData(false, """{"ssl.client.auth": "required", "ssl.truststore.location": "/mnt/ca.jks"}""", "custom")]
    [InlineData(false, """{"ssl.client.auth": "requested"}""", "scram-sha-512")]
    [InlineData(false, """{"sasl.enabled.mechanisms": "PLAIN", "ssl.client.auth": "required"}""", "scram-sha-512")]
    [InlineData(
        true,
        """{"sasl.enabled.mechanisms": "PLAIN", "plain.sasl.jaas.config": "a.LoginModule required user_a=hunter2;"}""",
        "scram-sha-512"
    )]
    public void Custom_listener_keeps_all_its_settings_or_none(bool sasl, string settings, string type)
    {
        var authentication = new JsonObject
        {
            ["type"] = "custom",
            ["sasl"] = sasl,
            ["listenerConfig"] = JsonNode.Parse(settings),
        };
        var listener =
            $$"""{"name": "a", "port": 9093, "type": "internal", "tls": true, "authentication": {{authentication}} }""";

        var cluster = SpecOf(ConvertCluster($$"""{"listeners": [{{listener}}]}""", null), "KafkaCluster");

        Assert.Equal(type, $"{cluster["listeners"]![0]!["authentication"]!["type"]}");
        Assert.DoesNotContain(StrimziSamples.Secret, cluster.ToJsonString());
    }

    [Fact]
    public void Certificate_of_a_super_user_does_not_promote_a_custom_login_with_its_name()
    {
        const string Plain = """
            {"listeners": [{"name": "own", "port": 9093, "type": "internal", "tls": true,
              "authentication": {"type": "custom", "sasl": true, "listenerConfig": {
                "sasl.enabled.mechanisms": "PLAIN", "plain.sasl.jaas.config": "a.LoginModule required;"}}}],
             "config": {"principal.builder.class": "com.example.Builder"}}
            """;

        var authorization = SpecOf(ConvertCluster(Plain, null), "KafkaCluster")["authorization"]!;

        Assert.Equal("""["operations"]""", authorization["superUsers"]!.ToJsonString());
        Assert.Equal("com.example.Builder", $"{authorization["principalBuilderClass"]}");
    }

    [Fact]
    public void Kafkas_validator_is_not_combined_with_the_principal_builder_of_Strimzi()
    {
        var options = "oauth.valid.issuer.uri=\\\"https://a\\\" oauth.jwks.endpoint.uri=\\\"https://a/keys\\\"";
        var withSecret = Keycloak.Replace("${strimzienv:SSO}\\\"", $"hunter2\\\" {options}");

        var cluster = SpecOf(ConvertCluster(withSecret, Image), "KafkaCluster");

        Assert.Equal("scram-sha-512", $"{cluster["listeners"]![0]!["authentication"]!["type"]}");
    }

    [Fact]
    public void Mirror_keeps_its_reporter_and_writes_only_checkpoints_if_it_did_before()
    {
        var objects = StrimziSamples.ReadObjects("mirror")[..2];
        objects[1]["spec"]!["metricsConfig"] = new JsonObject { ["type"] = "strimziMetricsReporter" };
        objects[1]["spec"]!["mirrors"]![0]!["checkpointConnector"] = new JsonObject();

        var result = StrimziSamples.Convert(objects, "new", pluginImage: Image);

        var (mirror, workers) = (SpecOf(result, "KafkaMirror"), SpecOf(result, "KafkaConnect"));
        Assert.Equal("""["checkout-*","billing"]""", mirror["groups"]!["include"]!.ToJsonString());
        Assert.False((bool)mirror["config"]!["sync.group.offsets.enabled"]!);
        Assert.EndsWith("ClientMetricsReporter", $"{mirror["config"]!["metric.reporters"]}");
        Assert.Equal("http://:9404", $"{workers["config"]!["consumer.prometheus.metrics.reporter.listener"]}");
    }

    [Theory]
    [InlineData("""{"default.goals": "a.RackAwareGoal, a.DiskCapacityGoal,", "goals": "a.CpuCapacityGoal"}""", 0)]
    [InlineData("""{"goals": "a.RackAwareGoal, a.CpuCapacityGoal"}""", 1)]
    public void Only_the_goals_without_an_equivalent_are_reported(string config, int omissions)
    {
        var objects = StrimziSamples.ReadObjects("kraft");
        objects[0]["spec"]!["cruiseControl"]!["config"] = JsonNode.Parse(config);

        Assert.Equal(omissions, OmissionsAbout(StrimziSamples.Convert(objects, "new"), "cruiseControl").Count);
    }

    private static ImportResult ConvertCluster(string fields, string? pluginImage)
    {
        var objects = StrimziSamples.ReadObjects("kraft");
        foreach (var (name, value) in JsonNode.Parse(fields)!.AsObject())
            objects[0]["spec"]!["kafka"]![name] = value!.DeepClone();
        return StrimziSamples.Convert(objects, "new", pluginImage: pluginImage);
    }

    private static List<string> OmissionsAbout(ImportResult result, params string[] fields) =>
        [
            .. from omission in result.Omissions
            where
                omission.Subject.Contains("Kafka streaming/orders")
                && fields.Any(field => omission.Field?.Contains(field) == true)
            select $"{omission}",
        ];

    private static JsonObject SpecOf(ImportResult result, string kind) =>
        result.Manifests.First(manifest => manifest.Kind == kind).Spec;
}
