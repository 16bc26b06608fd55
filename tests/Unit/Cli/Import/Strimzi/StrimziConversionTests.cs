using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>Tests the conversions on which the safety of a migration depends.</summary>
public sealed class StrimziConversionTests
{
    [Fact]
    public void Users_of_an_external_cluster_have_strimzis_principal_and_no_credential()
    {
        var users = Convert("kraft", "external").Manifests.FindAll(manifest => manifest.Kind == "KafkaUser");

        Assert.Equal(
            ["User:checkout", "User:billing", "User:CN=search", "User:CN=partner"],
            users.Select(user => (string?)user.Spec["principal"])
        );
        Assert.All(users, user => Assert.False(user.Spec.ContainsKey("authentication")));
    }

    [Fact]
    public void Scram_user_of_a_new_cluster_reads_its_password_from_strimzis_secret_and_writes_another()
    {
        var user = SpecOf(Convert("kraft", "new"), "checkout");

        Assert.Equal("kafka-checkout", (string?)user["authentication"]!["password"]!["secretKeyRef"]!["name"]);
        Assert.Equal("checkout-orders-new", (string?)user["secret"]!["name"]);
    }

    [Fact]
    public void User_does_not_become_a_super_user_because_another_principal_has_its_name()
    {
        var superUsers = SpecOf(Convert("kraft", "new"), "orders-new")["authorization"]!["superUsers"]!.AsArray();

        Assert.Equal(["admin", "operations"], superUsers.Select(user => (string?)user));
    }

    [Fact]
    public void Unsupported_authentication_and_authorization_leave_the_new_cluster_closed()
    {
        var cluster = SpecOf(Convert("listeners", "new"), "gateway-new");

        Assert.Equal("simple", (string?)cluster["authorization"]!["type"]);
        Assert.All(cluster["listeners"]!.AsArray(), listener => Assert.NotNull(listener!["authentication"]));
    }

    [Fact]
    public void Connect_that_sends_its_password_without_TLS_says_so_in_its_manifest()
    {
        var objects = StrimziSamples.ReadObjects("connect");
        var withTls = ConvertAuthentication();
        objects.Single(json => (string?)json["metadata"]!["name"] == "archive")["spec"]!.AsObject().Remove("tls");

        Assert.Null(withTls["allowCleartext"]);
        Assert.True((bool?)ConvertAuthentication()["allowCleartext"]);

        JsonNode ConvertAuthentication() =>
            StrimziSamples
                .Convert(objects, "new")
                .Manifests.Select(manifest => manifest.Spec["authentication"])
                .Single(authentication => (string?)authentication?["username"] == "archive")!;
    }

    [Fact]
    public void Oauth_listener_with_a_claim_check_does_not_accept_all_tokens()
    {
        var listeners = SpecOf(Convert("listeners", "new"), "gateway-new")["listeners"]!.AsArray();

        var listener = listeners.Single(item => (string?)item!["name"] == "shop")!;
        Assert.Equal("scram-sha-512", (string?)listener["authentication"]!["type"]);
    }

    [Theory]
    [InlineData("azure.servicebus.sas.key", StrimziSamples.Secret)]
    [InlineData("headers", $"X-Api-Key: {StrimziSamples.Secret}")]
    [InlineData("http.url", $"https://example.com/hook?sig={StrimziSamples.Secret}")]
    public void Connector_setting_that_may_be_a_secret_is_not_written(string key, string value)
    {
        var objects = StrimziSamples.ReadObjects("connect");
        objects.First(json => (string?)json["kind"] == "KafkaConnector")["spec"]!["config"]![key] = value;

        var result = StrimziSamples.Convert(objects, "new");

        Assert.All(result.Manifests, manifest =>
            Assert.DoesNotContain(StrimziSamples.Secret, manifest.Spec.ToJsonString())
        );
        Assert.Contains(result.Omissions, omission => omission.Field?.Contains(key, StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData("-new", "kafka-{id}-new.eu1.example.com", null)]
    [InlineData("", "kafka-{id}.eu1.example.com", 32000)]
    public void Hosts_and_node_ports_are_kept_only_without_a_suffix(string suffix, string host, int? nodePort)
    {
        var result = StrimziSamples.Convert(StrimziSamples.ReadObjects("listeners"), "new", suffix);

        var listeners = SpecOf(result, $"gateway{suffix}")["listeners"]!;
        Assert.Equal(host, (string?)listeners[0]!["external"]!["brokerHost"]);
        Assert.Equal(nodePort, (int?)listeners[1]!["external"]!["brokerNodePort"]);
    }

    [Fact]
    public void Connect_starts_no_worker_and_keeps_strimzis_default_group_and_its_tls()
    {
        var connect = SpecOf(Convert("connect", "new"), "archive-new");

        Assert.Equal(0, (int?)connect["replicas"]);
        Assert.Equal("connect-cluster", (string?)connect["groupId"]);
        Assert.NotNull(connect["trustedCertificates"]);
    }

    [Theory]
    [InlineData(".*", "*")]
    [InlineData(@"orders\..*|payments", "orders.* payments")]
    [InlineData("^clicks$, audit-.*-v1", "clicks audit-*-v1")]
    [InlineData(@"orders\.*", null)]
    [InlineData("(a|b)-events", null)]
    [InlineData("orders-[0-9]+", null)]
    [InlineData("orders{1,2}", null)]
    public void Mirror_patterns_are_converted_only_if_an_asterisk_can_express_them(string regex, string? patterns) =>
        Assert.Equal(patterns, MirrorPatterns.Convert(regex) is { } converted ? string.Join(' ', converted) : null);

    private static ImportResult Convert(string sample, string target) =>
        StrimziSamples.Convert(StrimziSamples.ReadObjects(sample), target);

    private static JsonObject SpecOf(ImportResult result, string name) =>
        result.Manifests.Single(manifest => manifest.Name == name).Spec;
}
