using System.Net;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Unit.Clients.PortForwarding;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Runs <c>audit</c> without bootstrap servers, so that it reads them from the installation.</summary>
public sealed class AuditDiscoveryTests : IDisposable
{
    private readonly CliHarness _harness = new();
    private readonly Installation _cluster = new();
    private EventTopicTarget? _target;
    private ForwardingApiServer? _pods;

    public AuditDiscoveryTests() => _harness.Environment.Clear();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("list")]
    [InlineData("verify")]
    [InlineData("export")]
    public async Task External_Kafka_is_read_with_the_credentials_of_the_worker(string command)
    {
        InstallExternal();

        var result = await RunAsync("audit", command);

        Assert.Equal(command == "verify" ? 3 : 0, result.Code);
        Assert.DoesNotContain("warning", result.Error, StringComparison.Ordinal);
        Assert.Equal(("orders.streaming.svc:9093", "audit"), (_target!.Bootstrap, _target.Topic));
        Assert.Equal(
            new Dictionary<string, string>
            {
                ["security.protocol"] = "SASL_SSL",
                ["sasl.password"] = "hunter2",
                ["ssl.ca.pem"] = "the CA\n",
            },
            _target.ClientProperties
        );
    }

    [Fact]
    public async Task Flags_override_the_installation()
    {
        InstallExternal();
        _harness.Write("client.properties", "sasl.password=mine\nssl.ca.location=/home/ada/ca.crt");

        await RunAsync("--context", "prod", "audit", "list", "--topic", "old", "--kafka-config", "client.properties");

        Assert.Equal("old", _target!.Topic);
        Assert.Equal(
            new Dictionary<string, string>
            {
                ["security.protocol"] = "SASL_SSL",
                ["sasl.password"] = "mine",
                ["ssl.ca.location"] = "/home/ada/ca.crt",
            },
            _target.ClientProperties
        );
    }

    [Fact]
    public async Task File_of_a_Java_client_replaces_the_credentials_of_the_installation()
    {
        InstallExternal();
        _harness.Write("client.properties", "key.serializer=a.B\nsasl.jaas.config=a.B required \\\n  username='ada';");

        await RunAsync("audit", "list", "--kafka-config", "client.properties");

        Assert.Equal(
            KeyValuePair.Create("sasl.jaas.config", "a.B required username='ada';"),
            Assert.Single(_target!.ClientProperties)
        );
    }

    [Fact]
    public async Task Own_AWS_identity_is_used_only_on_request()
    {
        _cluster.Install(
            "gitopskafka",
            ("Bus__BootstrapServers", "kafka:9098"),
            ("Bus__Kafka__sasl.mechanism", "AWS_MSK_IAM")
        );
        _harness.Write("client.properties", "sasl.mechanism=AWS_MSK_IAM");

        var result = await RunAsync("audit", "list");
        Assert.Contains("to use your own AWS identity", result.Error, StringComparison.Ordinal);
        Assert.Null(_target);

        Assert.Equal(0, (await RunAsync("audit", "list", "--kafka-config", "client.properties")).Code);
    }

    [Fact]
    public async Task Properties_that_use_local_programs_or_files_are_not_copied()
    {
        _cluster.Install(
            "gitopskafka",
            ("Bus__BootstrapServers", "kafka:9092"),
            ("Bus__Kafka__plugin.library.paths", "monitoring"),
            ("Bus__Kafka__sasl.kerberos.kinit.cmd", "kinit"),
            ("Bus__Kafka__ssl.key.location", "/not/mounted.key")
        );

        var result = await RunAsync("audit", "list");

        Assert.Empty(_target!.ClientProperties);
        Assert.Contains("sasl.kerberos.kinit.cmd is not used on this machine", result.Error, StringComparison.Ordinal);
        Assert.Contains("ssl.key.location is not used on this machine", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forbidden_Secret_of_an_external_Kafka_is_a_warning()
    {
        InstallExternal();
        _cluster.ForbidsSecrets = true;

        var result = await RunAsync("audit", "list");

        Assert.Equal(0, result.Code);
        Assert.Contains(
            "you may not get the Secret gitopskafka/gitopskafka-bus",
            result.Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Managed_cluster_is_read_as_its_reader_in_any_namespace()
    {
        _cluster.Install("platform");
        _cluster.AddSecret(
            "platform",
            "gitopskafka-events-reader",
            ("ca.crt", "CA"),
            ("user.crt", "C"),
            ("user.key", "K")
        );

        var result = await RunAsync("audit", "verify");

        Assert.Equal(3, result.Code);
        Assert.Equal("gitopskafka-events-bootstrap.platform.svc:9093", _target!.Bootstrap);
        Assert.Equal("gitopskafka.changes", _target.Topic);
        Assert.Equal("K", _target.ClientProperties["ssl.key.pem"]);
    }

    [Theory]
    [InlineData(false, "has no credentials for readers yet")]
    [InlineData(true, "you need the RBAC permission to get this Secret")]
    public async Task Unavailable_reader_credentials_are_an_error(bool isForbidden, string expected)
    {
        _cluster.Install("gitopskafka");
        _cluster.ForbidsSecrets = isForbidden;

        var result = await RunAsync("audit", "verify");

        Assert.Equal(2, result.Code);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_of_several_installations_must_be_selected()
    {
        _cluster.Install("blue", ("Bus__BootstrapServers", "blue:9092"));
        _cluster.Install("green", ("Bus__BootstrapServers", "green:9092"));

        var ambiguous = await RunAsync("audit", "list");
        var missing = await RunAsync("audit", "list", "--install-namespace", "red");
        await RunAsync("audit", "list", "--install-namespace", "green");

        Assert.Equal(
            "error: GitOpsKafka is installed in the namespaces blue, green; select one with --install-namespace\n",
            ambiguous.Error
        );
        Assert.EndsWith("is not installed in the namespace red\n", missing.Error, StringComparison.Ordinal);
        Assert.Equal("green:9092", _target!.Bootstrap);
    }

    [Fact]
    public async Task Bootstrap_servers_skip_the_discovery()
    {
        InstallExternal();

        await RunAsync("audit", "list", "--bootstrap-servers", "kafka:9092");

        Assert.Equal(("kafka:9092", "gitopskafka.changes"), (_target!.Bootstrap, _target.Topic));
        Assert.Empty(_target.ClientProperties);
    }

    [Theory]
    [InlineData("auto", 2)]
    [InlineData("never", 3)]
    public async Task Forbidden_port_forwarding_is_reported_before_the_read(string mode, int code)
    {
        InstallExternal();
        await using var pods = _pods = await ForwardingApiServer.StartAsync();
        pods.AddService("orders", 9093);
        pods.AddPod("orders-0", localPort: null);
        pods.ForbidsForwarding = true;

        var result = await RunAsync("audit", "verify", "--port-forward", mode);

        Assert.Equal(code, result.Code);
        Assert.Equal(
            code == 2,
            result.Error.StartsWith("error: port forwarding is forbidden", StringComparison.Ordinal)
        );
    }

    private void InstallExternal()
    {
        _cluster.Install(
            "gitopskafka",
            ("Bus__BootstrapServers", "orders.streaming.svc:9093"),
            ("Bus__Topic", "audit"),
            ("Bus__Kafka__security.protocol", "SASL_SSL"),
            ("Bus__Kafka__ssl.ca.location", "/etc/gitopskafka/bus/ca.crt"),
            ("Bus__Kafka__linger.ms", "5")
        );
        _cluster.AddSecret(
            "gitopskafka",
            "gitopskafka-bus",
            ("Bus__Kafka__sasl.password", "hunter2\n"),
            ("ca.crt", "the CA\n")
        );
    }

    private async Task<CliResult> RunAsync(params string[] args)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var error = new StringWriter { NewLine = "\n" };
        var services = _harness.CreateServices(new CliConsole(output, error)) with
        {
            Kubernetes = _ => new KubernetesAccess(_cluster, () => "default"),
            Forwarder = (_, mode) => mode == PortForwardMode.Never ? null : _pods?.CreateForwarder(mode),
            AuditLog = target =>
            {
                _target = target;
                return new AuditLogSourceFake([]);
            },
        };
        var code = await CommandRunner.InvokeAsync(args, services, CancellationToken.None);
        return new CliResult(code, output.ToString(), error.ToString());
    }

    /// <summary>An API server with the objects from which a worker gets its configuration.</summary>
    private sealed class Installation : KubernetesApiStub
    {
        private const string Worker = """
            {"template": {"spec": {
              "containers": [{
                "name": "worker",
                "args": ["/app/GitOpsKafka.Worker.dll", "--urls", "http://*:8080"],
                "envFrom": [{"configMapRef": {"name": "gitopskafka-settings-5c7h2"}}],
                "env": [
                  {"name": "SettingsDirectory", "value": "/etc/gitopskafka/bus"},
                  {"name": "EventCluster__Namespace", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}}
                ],
                "volumeMounts": [
                  {"name": "tmp", "mountPath": "/tmp"},
                  {"name": "bus", "mountPath": "/etc/gitopskafka/bus"}
                ]
              }],
              "volumes": [{"name": "tmp", "emptyDir": {}}, {"name": "bus", "secret": {"secretName": "gitopskafka-bus"}}]
            }}}
            """;

        private readonly List<KubeObject> _objects = [];

        public bool ForbidsSecrets { get; set; }

        public void Install(string @namespace, params (string Name, string Value)[] settings)
        {
            Add(new(ResourceType.StatefulSets, @namespace, "gitopskafka-worker"), "spec", JsonNode.Parse(Worker)!);
            Add(new(ResourceType.ConfigMaps, @namespace, "gitopskafka-settings-5c7h2"), "data", ToJson(settings));
        }

        public void AddSecret(string @namespace, string name, params (string Name, string Value)[] files)
        {
            var data = files.Select(file => (file.Name, Convert.ToBase64String(Encoding.UTF8.GetBytes(file.Value))));
            Add(new(ResourceType.Secrets, @namespace, name), "data", ToJson(data));
        }

        public override Task<ObjectList> ListAsync(
            ResourceType type,
            string? @namespace,
            string? labelSelector,
            CancellationToken cancellationToken
        )
        {
            var items = _objects.Where(live =>
                live.Key.Type == type && (@namespace ?? live.Key.Namespace) == live.Key.Namespace
            );
            return Task.FromResult(new ObjectList([.. items], "1"));
        }

        public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
            ForbidsSecrets && key.Type == ResourceType.Secrets
                ? throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", $"{key} is forbidden")
                : Task.FromResult(_objects.Find(live => live.Key == key));

        private static JsonObject ToJson(IEnumerable<(string Name, string Value)> entries) =>
            new(entries.Select(entry => KeyValuePair.Create(entry.Name, (JsonNode?)entry.Value)));

        private void Add(ObjectKey key, string field, JsonNode value)
        {
            var metadata = new JsonObject { ["name"] = key.Name, ["namespace"] = key.Namespace };
            _objects.Add(KubeObject.Of(key.Type, new JsonObject { ["metadata"] = metadata, [field] = value }));
        }
    }
}
