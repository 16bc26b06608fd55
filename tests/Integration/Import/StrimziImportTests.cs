namespace GitOpsKafka.Tests.Integration.Import;

/// <summary>Tests <c>import --from strimzi</c> against a real API server.</summary>
public sealed class StrimziImportTests : IDisposable
{
    private const string Resources = """
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, namespace: default}
        spec:
          kafka:
            version: 3.9.2
            replicas: 3
            listeners: [{name: scram, port: 9092, type: internal, tls: true, authentication: {type: scram-sha-512}}]
            storage: {type: persistent-claim, size: 100Gi}
            jmxOptions: {}
          zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: clicks, namespace: default, labels: {strimzi.io/cluster: orders}}
        spec: {partitions: 6, replicas: 3, config: {retention.ms: 604800000}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaBridge
        metadata: {name: http, namespace: kube-public}
        spec: {replicas: 1}
        """;

    private readonly TempFolder _folder = new("strimzi-import");

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Resources_on_a_server_convert_like_their_files()
    {
        var skipReason = TestDependencies.Current.ControlPlaneSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var server = await ControlPlane.StartAsync(default);
        var kubeconfig = $"--kubeconfig={server.KubeconfigPath}";
        var withoutStrimzi = await ImportAsync("none", kubeconfig);

        await StrimziCrds.InstallAsync(server.Kubectl, ["KafkaTopic", "KafkaBridge"], Resources, "Kafka");
        await File.WriteAllTextAsync(_folder.File("strimzi.yaml"), Resources);
        (await server.Kubectl.RunAsync(default, "create", "serviceaccount", "guest", "-n", "default")).EnsureSuccess();

        var fromServer = await ImportAsync("server", kubeconfig, "--all-namespaces");
        var fromNamespace = await ImportAsync("namespace", kubeconfig, "--namespace=default");
        await ImportAsync("file", "--file=strimzi.yaml");
        var guest = await ImportAsync(
            "none",
            $"--kubeconfig={await server.WriteKubeconfigAsync("default", "guest", default)}"
        );

        Assert.Contains("does not serve kafka.strimzi.io", withoutStrimzi.Error, StringComparison.Ordinal);
        Assert.Contains("request the list permission", guest.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_folder.File("none")));
        Assert.Equal(["clusters/orders-new.yaml", "topics/clicks.yaml"], FilesIn("server").Select(file => file.Path));
        Assert.Equal(FilesIn("file"), FilesIn("server"));
        Assert.Equal(FilesIn("file"), FilesIn("namespace"));
        Assert.Contains("default/orders: spec.kafka.jmxOptions: ", fromServer.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("metadata.", fromServer.Output, StringComparison.Ordinal);
        Assert.Contains("KafkaBridge kube-public/http: ", fromServer.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("KafkaBridge", fromNamespace.Output, StringComparison.Ordinal);
        (await RunAsync("validate", "server")).EnsureSuccess();
    }

    public void Dispose() => _folder.Dispose();

    private List<(string Path, string Text)> FilesIn(string folder) =>
        [
            .. Directory
                .GetFiles(_folder.File(folder), "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(file => (Path.GetRelativePath(_folder.File(folder), file), File.ReadAllText(file))),
        ];

    private Task<ToolRun> ImportAsync(string folder, params string[] arguments) =>
        RunAsync(["import", folder, "--from=strimzi", .. arguments]);

    private Task<ToolRun> RunAsync(params string[] arguments) =>
        ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), .. arguments], default, folder: _folder.Path);
}
