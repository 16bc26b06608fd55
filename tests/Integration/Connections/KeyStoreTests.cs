using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Import.Live;
using GitOpsKafka.Clients.Kafka.Connections;

namespace GitOpsKafka.Tests.Integration.Connections;

/// <summary>Reads the keystores and truststores that Java's keytool writes.</summary>
public sealed class KeyStoreTests
{
    [SkippableTheory]
    [InlineData("JKS", "crayon")]
    [InlineData("PKCS12", "pencil")]
    [Trait("Category", "Soak")]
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
        var rejected = await RunSecretCommandAsync(folder.File("trust"), type, "crayon");
        var created = await RunSecretCommandAsync(folder.File("trust"), type, "pencil");
        Assert.Equal((1, ""), (rejected.ExitCode, rejected.Output));
        Assert.Contains("password was incorrect", rejected.Error, StringComparison.Ordinal);
        Assert.Contains("BEGIN CERTIFICATE", created.EnsureSuccess().Output, StringComparison.Ordinal);

        async Task KeytoolAsync(string arguments)
        {
            var command =
                $"-m java.base/sun.security.tools.keytool.Main {arguments} -storetype {type} -storepass pencil";
            var java = TestDependencies.Current.Kafka().Java;
            (await ToolRun.RunAsync(java, command.Split(' '), default, folder: folder.Path)).EnsureSuccess();
        }
    }

    /// <summary>Runs the command that an import prints for a truststore, with kubectl replaced by cat.</summary>
    private static Task<ToolRun> RunSecretCommandAsync(string truststore, string type, string password)
    {
        var steps = new List<NextStep>();
        var format = Enum.Parse<PkiFile.FileFormat>(type, ignoreCase: true);
        new SecretSteps("streaming", steps).AddCa("legacy-ca", "the brokers", new PkiFile(truststore, format));
        var java = SecretSteps.Quote(TestDependencies.Current.Kafka().Java);
        var script = $$"""
            kubectl() { cat; }
            keytool() { {{java}} -m java.base/sun.security.tools.keytool.Main "$@"; }
            {{steps[0].Command}}
            """;
        return ToolRun.RunAsync("bash", ["-c", script], default, input: password + "\n");
    }
}
