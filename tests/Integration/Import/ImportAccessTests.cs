using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>Tests an import with each kind of authentication, and with few permissions.</summary>
[Trait("Category", "Soak")]
public sealed class ImportAccessTests : IDisposable
{
    private const string StorePassword = "store pa$$word";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly TempFolder _folder = new("import-access");

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    public async Task Printed_commands_create_Secrets_with_which_the_imported_cluster_connects()
    {
        var skipReason = TestDependencies.Current.ControllersSkipReason ?? TestDependencies.Current.KafkaSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var kafka = await SecuredKafka.StartAsync();
        await using var plane = await ControlPlane.StartAsync(default, TestDependencies.Current);
        var options = Options.Create(new KubernetesApiOptions { Kubeconfig = plane.KubeconfigPath });
        using var api = new KubernetesHttpApi(options, TimeProvider.System, new Random(1));
        var password = SecuredKafka.PasswordOf(SecuredKafka.Admin);
        (string Properties, string Secret)[] clients =
        [
            .. Enum.GetValues<SecuredListener>().Select(listener => (kafka.WriteJavaProperties(listener), password)),
            (await WriteStoresAsync(kafka, "PKCS12"), StorePassword),
            (await WriteStoresAsync(kafka, "JKS"), StorePassword),
        ];

        foreach (var (index, (properties, secret)) in clients.Index())
        {
            var name = $"team-{index}";
            var import = await ImportAsync(name, properties, "--namespace", name, "--exclude", "*");
            await ImportCli.FollowStepsAsync(import.EnsureSuccess(), plane.KubeconfigPath, secret + "\n");

            var file = await File.ReadAllBytesAsync(_folder.File($"{name}/clusters/external.yaml"));
            var cluster = (ExternalKafkaCluster)
                ManifestParser.Parse(name, file, ManifestLimits.Default).Resources[0].Value;
            var connection = await new ConnectionResolver(api, new KafkaAdminOptions()).ResolveAsync(
                name,
                cluster.Spec.Connection,
                default
            );
            using var admin = new KafkaAdmin(connection, Timeout);
            Assert.Equal(cluster.Spec.ClusterId, (await admin.DescribeClusterAsync(default)).ClusterId);
            Assert.DoesNotContain(secret, import.Output);
            Assert.DoesNotContain("PRIVATE KEY", import.Output);
        }
    }

    [SkippableTheory]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public async Task Principal_with_few_permissions_imports_what_it_can_read(string version)
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var kafka = await SecuredKafka.StartAsync(version);
        using var admin = new KafkaAdmin(kafka.Broker.BootstrapServers, Timeout);
        await admin.AddAclsAsync(
            SecuredKafka.Limited,
            [
                UnusualCluster.Acl(AclResourceType.Topic, "orders", AclOperation.Describe),
                UnusualCluster.Acl(AclResourceType.Topic, "orders", AclOperation.DescribeConfigs),
                UnusualCluster.Acl(AclResourceType.Topic, "payments", AclOperation.Describe),
            ],
            default
        );
        foreach (var topic in new[] { "orders", "payments", "payroll" })
            await admin.CreateTopicAsync(topic, 1, 1, new Dictionary<string, string>(), default);
        var properties = kafka.WriteJavaProperties(SecuredListener.ScramSha256, SecuredKafka.Limited);

        var everything = await ImportAsync("everything", properties);
        var readable = await ImportAsync("readable", properties, "--include", "topic/orders");

        Assert.Empty(everything.Error);
        Assert.Equal((1, 0), (everything.ExitCode, readable.ExitCode));
        Assert.Equal(["all ACLs", "all quotas", "topic \"payments\""], ImportCli.OmissionsOf(everything));
        Assert.Equal(["orders.yaml"], Directory.GetFiles(_folder.File("everything/topics")).Select(Path.GetFileName));
    }

    private Task<ToolRun> ImportAsync(string directory, string properties, params string[] options) =>
        ImportCli.RunAsync(["import", _folder.File(directory), "--kafka-config", properties, "-o", "json", .. options]);

    /// <summary>Creates a keystore and a truststore with Java's keytool, and returns the path of their properties.</summary>
    private async Task<string> WriteStoresAsync(SecuredKafka kafka, string type)
    {
        var tls = kafka.Connection(SecuredListener.Mtls).Tls!;
        var folder = _folder.CreateFolder($"it's {type}");
        await File.WriteAllTextAsync(Path.Combine(folder, "ca.crt"), kafka.CaPem);
        await File.WriteAllTextAsync(Path.Combine(folder, "client.pem"), tls.KeyPem!.Reveal() + tls.CertificatePem);
        var script = $"""
            openssl pkcs12 -export -in client.pem -out client.p12 -passout env:PASSWORD
            keytool -importkeystore -srckeystore client.p12 -srcstorepass:env PASSWORD \
              -destkeystore keystore -deststoretype {type} -deststorepass:env PASSWORD
            keytool -importcert -noprompt -file ca.crt -keystore truststore -storetype {type} -storepass:env PASSWORD
            """;
        var environment = new Dictionary<string, string?> { ["PASSWORD"] = StorePassword };
        (await ToolRun.RunAsync("bash", ["-ec", script], default, environment, folder)).EnsureSuccess();
        var path = Path.Combine(folder, "client.properties");
        await File.WriteAllTextAsync(
            path,
            $"""
            bootstrap.servers={kafka.Address(SecuredListener.Mtls)}
            security.protocol=SSL
            ssl.keystore.location={folder}/keystore
            ssl.keystore.password={StorePassword}
            ssl.truststore.location={folder}/truststore
            ssl.truststore.password={StorePassword}
            """
        );
        return path;
    }
}
