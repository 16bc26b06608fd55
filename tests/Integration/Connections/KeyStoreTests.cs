using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Adapters.Kafka.Connections;
using GitOpsKafka.Platform.Connections;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Integration.Connections;

/// <summary>Reads the keystores and truststores that Java's keytool writes.</summary>
public sealed class KeyStoreTests
{
    [SkippableTheory]
    [InlineData("JKS", "crayon")]
    [InlineData("PKCS12", "pencil")]
    public async Task Stores_of_keytool_are_read_with_the_correct_passwords(string type, string keyPassword)
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        using var folder = new TempFolder("keystores");
        using var ca = new CertificateAuthority("orders");
        await File.WriteAllTextAsync(folder.File("ca.crt"), ca.CertificatePem);
        await KeytoolAsync($"-genkeypair -keystore keys -keyalg EC -dname CN=anna -keypass {keyPassword}");
        await KeytoolAsync("-importcert -keystore trust -file ca.crt -noprompt");
        var properties = new Dictionary<string, string>
        {
            ["security.protocol"] = "SSL",
            ["ssl.truststore.location"] = folder.File("trust"),
            ["ssl.truststore.password"] = "pencil",
            ["ssl.keystore.location"] = folder.File("keys"),
            ["ssl.keystore.password"] = "pencil",
            ["ssl.key.password"] = keyPassword,
        };

        var tls = ClientPropertiesResolver.Resolve(properties, "kafka:9093").Tls!;

        using var certificate = X509Certificate2.CreateFromPem(tls.CertificatePem, tls.KeyPem!.Reveal());
        Assert.Equal((ca.CertificatePem, "CN=anna"), (tls.CaPem, certificate.Subject));
        properties["ssl.keystore.password"] = "wrong";
        var failure = Assert.Throws<ConnectionException>(() =>
            ClientPropertiesResolver.Resolve(properties, "kafka:9093")
        );
        Assert.Contains("check ssl.keystore.password", failure.Message, StringComparison.Ordinal);

        async Task KeytoolAsync(string arguments)
        {
            var command =
                $"-m java.base/sun.security.tools.keytool.Main {arguments} -storetype {type} -storepass pencil";
            var java = TestDependencies.Current.Kafka().Java;
            (await ToolRun.RunAsync(java, command.Split(' '), default, folder: folder.Path)).EnsureSuccess();
        }
    }
}
