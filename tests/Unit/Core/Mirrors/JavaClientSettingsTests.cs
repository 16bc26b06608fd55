using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Mirrors;

public sealed class JavaClientSettingsTests
{
    private static readonly KafkaCluster Cluster = (KafkaCluster)
        World
            .Manifest(
                "KafkaCluster",
                "old",
                """
                "version":"4.2.1","controllers":{"replicas":3},"brokers":{"replicas":3},
                "listeners":[{"name":"login","port":9093,"tls":true,"authentication":{"type":"scram-sha-512"}}]
                """
            )
            .Value;

    private static readonly KafkaUser User = (KafkaUser)
        World
            .Manifest(
                "KafkaUser",
                "reader",
                """ "clusterRef":{"name":"old"},"authentication":{"type":"scram-sha-512"} """
            )
            .Value;

    [Fact]
    public void Credentials_stay_text_in_the_JAAS_entry()
    {
        var login = new SaslSettings.UserPassword(
            SaslSettings.ScramSha256,
            "a\" x=\"",
            new SensitiveText("\\${e:f}\n")
        );

        var settings = JavaClientSettings.Of(
            new ResolvedConnection("kafka.example.com:9093", new TlsSettings(), login)
        );

        Assert.Equal(
            """org.apache.kafka.common.security.scram.ScramLoginModule required username="a\" x=\"" password="\\\044{e:f}\n";""",
            settings["sasl.jaas.config"]
        );
        Assert.Equal("SASL_SSL", settings["security.protocol"]);
        Assert.False(settings.ContainsKey("ssl.truststore.type"));
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData("kafka.example.com", " ")]
    public void Host_name_is_verified_unless_a_server_name_is_expected(string? serverName, string? algorithm)
    {
        var connection = new ResolvedConnection("10.0.0.1:9093", new TlsSettings { ServerName = serverName });

        Assert.Equal(
            algorithm,
            JavaClientSettings.Of(connection).GetValueOrDefault("ssl.endpoint.identification.algorithm")
        );
    }

    [Fact]
    public void KafkaCluster_is_reached_with_the_properties_of_its_user()
    {
        var secret = Secret(
            "login.properties",
            "bootstrap.servers=old:9093\nssl.truststore.certificates=a\\nb=\\\\\\u00e4\n"
        );

        var settings = JavaClientSettings.Of(Cluster, User, secret, Parse);

        Assert.Equal("old:9093", settings["bootstrap.servers"]);
        Assert.Equal("a\nb=\\ä", settings["ssl.truststore.certificates"]);
    }

    [Fact]
    public void KafkaCluster_that_requires_authentication_needs_a_user() =>
        Assert.Contains(
            "reference a KafkaUser",
            Assert.Throws<ConnectionException>(() => JavaClientSettings.Of(Cluster, null, null, Parse)).Message,
            StringComparison.Ordinal
        );

    private static IReadOnlyDictionary<string, string> Parse(string text) => ClientPropertiesFile.Parse(text, "Secret");

    private static KubeObject Secret(string key, string text) =>
        KubeObject.Of(
            ResourceType.Secrets,
            new JsonObject
            {
                ["metadata"] = new JsonObject { ["name"] = "reader", ["namespace"] = "streaming" },
                ["data"] = new JsonObject { [key] = Convert.ToBase64String(Encoding.UTF8.GetBytes(text)) },
            }
        );
}
