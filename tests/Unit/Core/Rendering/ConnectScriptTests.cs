using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Runs the rendered start script of Connect workers in a real shell.</summary>
public sealed class ConnectScriptTests
{
    private const string PropertiesPath = "/run/kafka/connect.properties";

    [Fact]
    public async Task Worker_and_connector_clients_use_the_same_bootstrap_servers()
    {
        using var worker = new StubContainer("shop-connect-1", Connects.Files(Connects.Shop, Connects.WithCluster));

        Assert.Equal(0, await worker.RunAsync());

        Assert.Equal(["connect-distributed.sh /run/kafka/connect.properties"], worker.Calls);
        var settings = worker.Read(PropertiesPath);
        Assert.Contains(
            "rest.advertised.host.name=shop-connect-1.shop-connect.streaming.svc\n",
            settings,
            StringComparison.Ordinal
        );
        Assert.All((string[])["", "producer.", "consumer.", "admin."], prefix =>
            Assert.Contains(
                $"\n{prefix}bootstrap.servers=orders-bootstrap.streaming.svc:9092\n",
                settings,
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task Worker_with_a_user_uses_the_client_properties_from_its_Secret()
    {
        using var worker = new StubContainer("shop-connect-0", Connects.Files(Connects.Full, Connects.WithUser));
        worker.Write(
            "/etc/kafka-certs/client.properties",
            "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\n"
        );

        Assert.Equal(0, await worker.RunAsync());

        Assert.Contains(
            "\nconsumer.security.protocol=SASL_PLAINTEXT\nconsumer.sasl.mechanism=SCRAM-SHA-512\n",
            worker.Read(PropertiesPath),
            StringComparison.Ordinal
        );
    }

    /// <summary>The integration tests read more passwords back with Java and Kafka's JAAS parser.</summary>
    [Theory]
    [InlineData("a|&", @"\u0061\u007c\u0026")]
    [InlineData("\"\\", @"\u005c\u0022\u005c\u005c")]
    [InlineData("ü€\n", @"\u00fc\u20ac")]
    [InlineData("😀", @"\ud83d\ude00")]
    public async Task Password_is_written_as_Unicode_escapes(string password, string written)
    {
        using var worker = new StubContainer(
            "shop-connect-0",
            Connects.Files(Connects.ExternalKafka, Connects.NoDependencies)
        );
        worker.Write("/etc/kafka-certs/password", password);

        Assert.Equal(0, await worker.RunAsync());

        Assert.Contains($" password=\"{written}\";\n", worker.Read(PropertiesPath), StringComparison.Ordinal);
    }

    /// <summary>
    /// Vault writes both values without a trailing line break. If they were joined as they are, Kafka would not find
    /// the key.
    /// </summary>
    [Theory]
    [InlineData("key\n", "certificate\n")]
    [InlineData("key", "certificate")]
    public async Task Key_and_certificate_are_joined_into_one_PEM_file(string key, string certificate)
    {
        using var worker = new StubContainer(
            "shop-connect-0",
            Connects.Files(Connects.ExternalKafka, Connects.NoDependencies)
        );
        worker.Write("/etc/kafka-certs/user.key", key);
        worker.Write("/etc/kafka-certs/user.crt", certificate);

        Assert.Equal(0, await worker.RunAsync());

        Assert.Equal(
            ["key", "certificate"],
            worker.Read("/run/kafka/user.pem").Split('\n', StringSplitOptions.RemoveEmptyEntries)
        );
    }
}
