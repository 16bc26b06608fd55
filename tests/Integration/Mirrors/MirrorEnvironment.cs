using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Integration.Connect;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Mirrors;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>
/// A real Connect worker for the mirror <c>legacy</c> between two real brokers. The resources are in a simulated API
/// server. The test decides when the monitor runs and when the kubelet updates the mounted Secret.
/// </summary>
internal sealed class MirrorEnvironment : IKafkaAdminProvider, IEventPublisher, IAsyncDisposable
{
    /// <summary>The in-cluster address of the target, which is replaced with the address of its broker.</summary>
    private const string TargetAddress = "payments-bootstrap.streaming.svc:9092";

    private static readonly ResourceKey Connect = ResourceKey.Of(KafkaConnect.KindName, "streaming", "mover");
    private static readonly ObjectKey Mirror = new(MirrorKind.Instance.Type, "streaming", "legacy");
    private static readonly ApplyOptions Kubectl = new("kubectl");

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly CancellationTokenSource _stop = new();
    private readonly ConnectPod _pod = new();
    private readonly KafkaBroker _target;
    private readonly KafkaAdmin _sourceAdmin;
    private readonly KafkaAdmin _targetAdmin;
    private readonly ConnectApis _connectApis;
    private readonly LocalizedConnect _connect;
    private readonly ServiceProvider _worker;
    private readonly Task _nodes;
    private MirrorMonitor? _monitor;

    /// <param name="source">The caller disposes of both brokers.</param>
    public MirrorEnvironment(KafkaBroker source, KafkaBroker target)
    {
        _target = target;
        var timeout = TimeSpan.FromSeconds(15);
        _sourceAdmin = new KafkaAdmin(source.BootstrapServers, timeout);
        _targetAdmin = new KafkaAdmin(target.BootstrapServers, timeout);
        var options = new KafkaAdminOptions();
        options.Bootstrap[$"{Connect}"] = _pod.Url;
        _connectApis = new ConnectApis(Options.Create(options));
        _connect = new LocalizedConnect(_connectApis.For(Connect), _pod.Localize(ConnectSettings.SecretsFolder));
        var timing = new NodeTiming(TimeSpan.FromMilliseconds(50), TimeSpan.FromMilliseconds(50), TimeSpan.Zero);
        _nodes = new SimulatedNodes(_api, TimeProvider.System, new Random(2), timing).RunAsync(_stop.Token);
        _worker = TestWorkerServices
            .Create(_api, this, TimeProvider.System)
            .AddSingleton<IConnectApiProvider>(_connect)
            .AddSingleton<IEventPublisher>(this)
            .BuildServiceProvider();
    }

    public IKafkaAdmin SourceAdmin => _sourceAdmin;

    public IKafkaAdmin TargetAdmin => _targetAdmin;

    public IConnectApi ConnectApi => _connect;

    public ConcurrentQueue<PlatformEvent> Events { get; } = new();

    /// <summary>Returns a Kafka installation, or skips the test if there is none that includes MirrorMaker.</summary>
    public static KafkaDistribution RequireKafka(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        var kafka = TestDependencies.Current.Kafka(version);
        Skip.IfNot(
            Directory.EnumerateFiles(Path.Combine(kafka.Home, "libs"), "connect-mirror-*.jar").Any(),
            $"The installation of Kafka {version} does not include MirrorMaker."
        );
        return kafka;
    }

    public IKafkaAdmin For(ResourceKey cluster) => cluster.Kind == KafkaCluster.KindName ? _targetAdmin : _sourceAdmin;

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        foreach (var data in events)
            Events.Enqueue(data);
        return Task.CompletedTask;
    }

    /// <summary>Discards what the monitor keeps in memory, as a restart of the worker does.</summary>
    public void RestartMonitor() => _monitor = null;

    /// <summary>Sets an approval, and passes it to the worker as the reconciler does.</summary>
    public Task ApproveAsync(string value)
    {
        var granted = new GrantedApproval(value, "user ada");
        _worker.GetRequiredService<ReceivedApprovals>().Set(ResourceKinds.ResourceOf(Mirror), granted);
        var patch = new JsonObject
        {
            ["apiVersion"] = Mirror.Type.ApiVersion,
            ["kind"] = Mirror.Type.Kind,
            ["metadata"] = new JsonObject
            {
                ["name"] = Mirror.Name,
                ["namespace"] = Mirror.Namespace,
                ["annotations"] = new JsonObject { [MetadataKeys.Approve] = value },
            },
        };
        return _api.ApplyAsync(KubeObject.Of(Mirror.Type, patch), Kubectl, default);
    }

    /// <summary>Creates the target cluster and the KafkaConnect, and starts the Connect worker.</summary>
    public async Task StartConnectAsync(string javaOptions = "")
    {
        var version = _target.Distribution.Version;
        await ApplyAsync(
            KafkaCluster.KindName,
            "payments",
            OpenCluster.Complete(
                $$"""{"version": "{{version}}", "controllers": {"replicas": 1}, "brokers": {"replicas": 1} }"""
            )
        );
        await _worker.CommitAsync(
            KafkaConnect.KindName,
            Connect.Name,
            $$"""
            {"clusterRef": {"name": "payments"}, "jvm": {"heap": "256Mi"}, "secrets": [{"name": "legacy-mirror"}],
             "config": {"offset.flush.interval.ms": 500, "offset.storage.partitions": 1, "status.storage.partitions": 1},
             "template": {"extraEnv": [{"name": "JAVA_TOOL_OPTIONS", "value": "{{javaOptions}}"}]} }
            """
        );
        var files = (await GetAsync(new ObjectKey(ResourceType.ConfigMaps, "streaming", "mover-connect-config"))).Json;
        Directory.CreateDirectory(_pod.Localize(ConnectSettings.SecretsFolder));
        await _pod.StartAsync(
            _target.Distribution,
            KubeObject.Of(ResourceType.ConfigMaps, JsonNode.Parse(ToLoopback(files.GetRawText()))!),
            await GetAsync(ConnectRenderer.StatefulSetKeyOf(Connect))
        );
    }

    /// <summary>Writes the ExternalKafkaCluster, and reports that it is ready and has the cluster ID.</summary>
    public async Task SetSourceAsync(KafkaConnectionSpec connection, string id = "legacy-cluster")
    {
        var spec = new ExternalKafkaClusterSpec { Mode = ManagementMode.Observe, Connection = connection };
        var source = await ApplyAsync(
            ExternalKafkaCluster.KindName,
            "legacy",
            JsonSerializer.Serialize(spec, ResourceJson.Options)
        );
        var ready = JsonNode.Parse(
            $$"""
            {"observedGeneration": {{source.Generation}}, "clusterId": "{{id}}",
             "conditions": [{"type": "Ready", "status": "True", "reason": "Connected", "message": "connected"}]}
            """
        );
        await _api.ApplyStatusAsync(
            source.ToApplyPatch("status", ready!.AsObject()),
            new ApplyOptions("checker"),
            default
        );
    }

    /// <summary>Writes the Secret that the ExternalKafkaCluster references.</summary>
    public Task SetLoginAsync(Dictionary<string, string> data)
    {
        var secret = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Secret",
            ["metadata"] = new JsonObject { ["name"] = LegacyKafka.SecretName, ["namespace"] = "streaming" },
            ["data"] = JsonSerializer.SerializeToNode(
                data.ToDictionary(entry => entry.Key, entry => Encoding.UTF8.GetBytes(entry.Value))
            ),
        };
        return _api.ApplyAsync(KubeObject.Of(ResourceType.Secrets, secret), Kubectl, default);
    }

    /// <summary>Lets the worker apply the mirror, and fails the test if the change is not applied.</summary>
    public async Task CommitMirrorAsync(string spec)
    {
        var outcome = await _worker.TryCommitAsync(KafkaMirror.KindName, "legacy", spec);
        if (outcome is not Outcome.Applied)
            Assert.Fail($"{outcome}\n{await ReadDiagnosticsAsync()}");
    }

    /// <summary>Runs the monitor until the status satisfies a condition.</summary>
    public async Task<KafkaMirrorStatus> MonitorUntilAsync(Func<KafkaMirrorStatus, bool> condition, string description)
    {
        try
        {
            return await Eventually.GetAsync(
                async () =>
                {
                    if (await _api.GetAsync(Mirror, default) is not { } live)
                        return null;
                    _monitor ??= _worker.GetRequiredService<MirrorMonitor>();
                    await _monitor.ReconcileAsync(live, ObservedState.Unknown, default);
                    var status = MirrorStatus.Read(await GetAsync(Mirror));
                    return condition(status) ? status : null;
                },
                description
            );
        }
        catch (Xunit.Sdk.XunitException timeout)
        {
            throw new TimeoutException($"{timeout.Message}\n{await ReadDiagnosticsAsync()}", timeout);
        }
    }

    /// <summary>Updates the mounted files as the kubelet does. The file of the revision appears last.</summary>
    public async Task MountSecretAsync()
    {
        var secret = await GetSecretAsync();
        var keys = secret.At("data")!.Value.EnumerateObject().Select(entry => entry.Name);
        foreach (var key in keys.OrderBy(key => key.StartsWith("revision-", StringComparison.Ordinal)))
            _pod.MountSecret(secret.Key.Name, key, ToLoopback(SecretText.Read(secret, key)!));
    }

    public Task<KubeObject> GetSecretAsync() => GetAsync(MirrorSecret.KeyOf("streaming", "legacy"));

    /// <summary>Returns the resource, the connector configurations and the log of the Connect worker.</summary>
    public async Task<string> ReadPublishedTextAsync()
    {
        var views = await _connect.DescribeConnectorsAsync(default);
        var values = views.Values.SelectMany(view => view.Config.Values);
        return (await GetAsync(Mirror)).Json + string.Concat(values) + await File.ReadAllTextAsync(_pod.LogFile);
    }

    /// <summary>Deletes the mirror, and runs its teardown.</summary>
    public async Task DeleteMirrorAsync()
    {
        await _api.DeleteConfirmedAsync(Mirror);
        using var scope = WriteScope.Begin(ResourceKinds.ResourceOf(Mirror));
        var live = await GetAsync(Mirror);
        var remover = _worker.GetRequiredService<MirrorRemovalLoop>();
        await Eventually.TrueAsync(() => remover.RemoveAsync(live, Connect, default), "the teardown");
        Assert.Null(await _api.GetAsync(Mirror, default));
    }

    public async ValueTask DisposeAsync()
    {
        await _pod.DisposeAsync();
        await _stop.CancelAsync();
        await _nodes;
        await _worker.DisposeAsync();
        _connectApis.Dispose();
        _sourceAdmin.Dispose();
        _targetAdmin.Dispose();
        _stop.Dispose();
    }

    /// <summary>Returns the last errors of the Connect worker, and the status of the mirror.</summary>
    private async Task<string> ReadDiagnosticsAsync()
    {
        var errors = (await File.ReadAllLinesAsync(_pod.LogFile)).Where(line =>
            line.Contains("ERROR", StringComparison.Ordinal) || line.Contains("Exception", StringComparison.Ordinal)
        );
        return $"{string.Join('\n', errors.TakeLast(20))}\n{(await GetAsync(Mirror)).At("status")}";
    }

    private string ToLoopback(string text) =>
        text.Replace(TargetAddress, _target.BootstrapServers, StringComparison.Ordinal);

    private async Task<KubeObject> GetAsync(ObjectKey key) => (await _api.GetAsync(key, default))!;

    private Task<KubeObject> ApplyAsync(string kind, string name, string spec) =>
        _api.ApplyAsync(Commits.Desired(kind, name, spec).Manifest, Kubectl, default);
}
