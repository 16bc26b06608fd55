using System.Diagnostics;
using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests a Connect pod that downloads a plugin and the JMX exporter through a proxy, from a server with a private CA,
/// and runs a connector from that plugin.
/// </summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ConnectTests(RealPlatform platform, ITestOutputHelper output) : IAsyncLifetime, IDisposable
{
    private const string Namespace = "streaming";

    private const string Version = "4.3.1";

    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);

    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly CertificateAuthority _ca = new("company");
    private FileServer? _server;
    private TunnelProxy? _proxy;
    private string _pluginSha512 = "";
    private string _exporterSha256 = "";

    public async Task InitializeAsync()
    {
        if (platform.SkipReason is not null || !platform.Cluster.IsLocal)
            return;
        if (TestDependencies.Current.JmxExporterJar is not { } jar)
            return;
        await ProductImage.LoadAsync(platform.Cluster);
        var libs = Path.Combine(TestDependencies.Current.Kafka(Version).Home, "libs");
        var plugin = await File.ReadAllBytesAsync(Path.Combine(libs, $"connect-file-{Version}.jar"), None);
        var exporter = await File.ReadAllBytesAsync(jar, None);
        _server = new FileServer(plugin, platform.Cluster.Host, _ca.IssueServerCertificate(ConnectManifests.FileHost));
        _server.Files["/exporter.jar"] = exporter;
        _proxy = new TunnelProxy(_server.Url.Port, platform.Cluster.Host);
        _pluginSha512 = Convert.ToHexStringLower(SHA512.HashData(plugin));
        _exporterSha256 = Convert.ToHexStringLower(SHA256.HashData(exporter));
    }

    public async Task DisposeAsync()
    {
        if (_proxy is not null)
            await _proxy.DisposeAsync();
        if (_server is not null)
            await _server.DisposeAsync();
    }

    public void Dispose() => _ca.Dispose();

    [SkippableFact]
    public async Task Plugin_and_exporter_load_through_a_proxy_after_its_password_is_corrected()
    {
        SkipUnlessLocal();
        await platform.EnsureOrdersClusterAsync();
        await SetProxyAsync(_proxy!.Url.Replace("@", "-old@", StringComparison.Ordinal));
        var manifests = new[] { OrdersManifests.Topic("archived.v1"), Archive("orders", user: null, "archived.v1") };

        await RunAsync(manifests, "kafkaconnect/archive", async () =>
        {
            await AssertProxyFailureIsReportedAsync();
            await SetProxyAsync(_proxy.Url);
            await WaitForReadyAsync("kafkatopic/archived.v1", "kafkaconnect/archive", "kafkaconnector/archive");
            await AssertRecordsAreCopiedAsync(
                new ClientConfig { BootstrapServers = "orders-bootstrap.streaming.svc:9092" },
                "archived.v1"
            );
            var metrics = await platform.Cluster.Kubectl.GetAsync(
                None,
                "get",
                "--raw",
                $"/api/v1/namespaces/{Namespace}/pods/{ConnectManifests.Pod}:9404/proxy/metrics"
            );
            Assert.Contains("\nkafka_connect_", metrics, StringComparison.Ordinal);
            Assert.Equal(Enumerable.Repeat($"{ConnectManifests.FileHost}:443", 2), _proxy.Tunnels);
        });
    }

    /// <summary>The registry and its schema are left out, because the nodes lack the registry's image.</summary>
    [SkippableFact]
    public async Task Market_sample_becomes_ready_and_its_records_flow_through_a_connector()
    {
        SkipUnlessLocal();
        await SetProxyAsync(_proxy!.Url);
        var sample = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "manifests", "samples", "market.yaml"));
        string[] manifests =
        [
            .. sample.Split("---\n").Where(text => !text.Contains("\nkind: Schema", StringComparison.Ordinal)),
            ConnectManifests.MarketUser,
            Archive("market", "archivist", "sales.v1"),
        ];

        await RunAsync(manifests, "kafkacluster/market", async () =>
        {
            await WaitForReadyAsync(
                "kafkacluster/market",
                "kafkatopic/sales.v1",
                "kafkauser/till",
                "kafkauser/market-schemas",
                "kafkauser/archivist",
                "kafkaconnect/archive",
                "kafkaconnector/archive"
            );
            await AssertRecordsAreCopiedAsync(await ReadTillConfigAsync(), "sales.v1");
        });
    }

    private void SkipUnlessLocal()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.IfNot(platform.Cluster.IsLocal, $"The pods of {NodeCluster.KubeconfigVariable} cannot reach the plugin.");
        Skip.If(_server is null, TestDependencies.Current.JmxExporterSkipReason);
    }

    private string Archive(string cluster, string? user, string topic) =>
        ConnectManifests.Archive(cluster, user, topic, _pluginSha512, _exporterSha256);

    private async Task SetProxyAsync(string url)
    {
        var secret = $$"""
            apiVersion: v1
            kind: Secret
            metadata: {name: {{ConnectManifests.EgressSecret}}, namespace: {{Namespace}} }
            stringData: {proxy: "{{url}}", ca.crt: "{{_ca.CertificatePem.ReplaceLineEndings("\\n")}}"}
            """;
        (await platform.Cluster.Kubectl.ApplyAsync(secret, None)).EnsureSuccess();
    }

    private async Task AssertProxyFailureIsReportedAsync()
    {
        const string Cause = $"{ConnectManifests.Pod} cannot download plugin file from {ConnectManifests.FileHost}";
        var connect = await Eventually.GetAsync(
            async () =>
            {
                var json = $"{await platform.FindAsync("kafkaconnect/archive", Namespace)}";
                return json.Contains(Cause, StringComparison.Ordinal) ? json : null;
            },
            "the status to name the failed download",
            WaitTimeout
        );
        var log = await platform.Cluster.Kubectl.GetAsync(
            None,
            "logs",
            $"--namespace={Namespace}",
            ConnectManifests.Pod,
            "--container=gitopskafka-download"
        );

        output.WriteLine(log);
        Assert.Contains("407", connect[connect.IndexOf(Cause, StringComparison.Ordinal)..], StringComparison.Ordinal);
        Assert.DoesNotContain(TunnelProxy.Password, connect + log, StringComparison.Ordinal);
        LogStep("the wrong password of the proxy is reported");
    }

    /// <summary>
    /// Pushes the manifests in one commit, runs the scenario and removes them. It then waits until their pods are gone,
    /// because other tests count the pods of the namespace.
    /// </summary>
    /// <param name="deletedLast">The resource that the others depend on.</param>
    private async Task RunAsync(string[] manifests, string deletedLast, Func<Task> scenario)
    {
        var previousPods = (await platform.Pods.GetUidsAsync()).Keys;
        await platform.PushAsync("archive.yaml", string.Join("---\n", manifests));
        try
        {
            await scenario();
        }
        catch (Exception)
        {
            await PrintDiagnosticsAsync();
            throw;
        }
        finally
        {
            await platform.RemoveAsync("archive.yaml");
        }

        if (deletedLast.StartsWith("kafkacluster/", StringComparison.Ordinal))
            await platform.ApproveDeletionAsync(deletedLast, Namespace);
        await Eventually.TrueAsync(
            async () =>
                await platform.FindAsync(deletedLast, Namespace) is null
                && !(await platform.Pods.GetUidsAsync()).Keys.Except(previousPods).Any(),
            $"{deletedLast} and its pods to be deleted",
            WaitTimeout
        );
        LogStep("everything deleted");
    }

    private async Task WaitForReadyAsync(params string[] resources)
    {
        foreach (var resource in resources)
        {
            await platform.WaitForConditionAsync(resource, "True", WaitTimeout, Namespace);
            LogStep($"{resource} ready");
        }
    }

    private async Task AssertRecordsAreCopiedAsync(ClientConfig client, string topic)
    {
        var records = Enumerable.Range(0, 100).Select(number => $"record {number:000}").ToList();
        var producer = new Kcat(client, topic, platform.Cluster);
        await producer.WaitForTopicAsync();
        await producer.WriteAsync(records);

        var copied = await Eventually.GetAsync(
            async () => await ReadOutputFileAsync() is var lines && lines.Length >= records.Count ? lines : null,
            "the connector to copy all records"
        );

        Assert.Equal(records, copied.Order(StringComparer.Ordinal));
        Assert.Equal(0, await platform.Pods.GetRestartCountAsync(ConnectManifests.Pod));
        LogStep($"{copied.Length} records copied");
    }

    private async Task<string[]> ReadOutputFileAsync()
    {
        var text = await platform.Pods.ExecAsync(ConnectManifests.Pod, null, "cat", ConnectManifests.OutputFile);
        return text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Returns the configuration of the producing service, from the Secret of its KafkaUser.</summary>
    private async Task<ClientConfig> ReadTillConfigAsync()
    {
        var secret = (await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync("till", Namespace)).Data;
        return new ClientConfig
        {
            BootstrapServers = "market-bootstrap.streaming.svc:9093",
            SecurityProtocol = SecurityProtocol.Ssl,
            SslCaPem = Encoding.UTF8.GetString(secret["ca.crt"]),
            SslCertificatePem = Encoding.UTF8.GetString(secret["user.crt"]),
            SslKeyPem = Encoding.UTF8.GetString(secret["user.key"]),
        };
    }

    private async Task PrintDiagnosticsAsync()
    {
        string[][] commands =
        [
            ["get", "pods,kafkaclusters,kafkatopics,kafkausers,kafkaconnects,kafkaconnectors", "--output=wide"],
            ["describe", "pod", ConnectManifests.Pod],
            ["logs", ConnectManifests.Pod, "--all-containers", "--tail=100"],
        ];
        foreach (var command in commands)
        {
            var run = await platform.Cluster.Kubectl.RunAsync(None, [.. command, "--namespace", Namespace]);
            output.WriteLine(run.Output + run.Error);
        }

        output.WriteLine(platform.Reconciler.LogTail());
        output.WriteLine(platform.Worker.LogTail());
    }

    private void LogStep(string step) =>
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Stopwatch.GetElapsedTime(_started).TotalSeconds, 6:0.0} s  {step}"
            )
        );
}
