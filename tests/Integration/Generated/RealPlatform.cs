using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Tests.Integration.Generated.Kafka;
using GitOpsKafka.Tests.Integration.Generated.Kubernetes;
using GitOpsKafka.Tests.Integration.Generated.Services;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// Runs one history with the product's processes on real servers. It has only the servers that the history needs. Not
/// thread-safe.
/// </summary>
internal sealed class RealPlatform : IGeneratedPlatform, IAsyncDisposable
{
    /// <summary>Covers one resync of the reconciler, one scan and one health check.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(2.5);

    /// <summary>Covers one check of the internal topics.</summary>
    private static readonly TimeSpan InternalTopicDelay = TimeSpan.FromSeconds(40);

    private readonly LoopbackAddresses _addresses = new();
    private readonly Dictionary<ResourceKey, string> _clusters = [];
    private readonly List<PodBrokers> _pods = [];
    private readonly List<RealKafka> _managed = [];
    private readonly List<EventEnvelope> _envelopes = [];
    private readonly List<PlatformWrite> _writes = [];

    /// <summary>The number of writes that have been read from each server.</summary>
    private readonly Dictionary<IRealServer, int> _servers = [];

    private RealKubernetes _kubernetes = null!;
    private ReplayProcesses? _processes;
    private DateTimeOffset _started;

    /// <summary>Returns whether the platform has reached the state in which it is expected to rest.</summary>
    public Func<Task<bool>> IsAsExpected { get; set; } = () => Task.FromResult(false);

    public TimeSpan Elapsed => TimeProvider.System.GetUtcNow() - _started;

    public string? Head => _processes!.Head;

    public string Logs => _processes?.Logs ?? "";

    /// <summary>Changes with every event, and with every write by any client.</summary>
    public int Version => _kubernetes.Version + Envelopes.Count + Writes.Count;

    public IReadOnlyList<EventEnvelope> Envelopes
    {
        get
        {
            foreach (var envelope in _processes!.Events.Skip(_envelopes.Count))
            {
                var text = _addresses.ToGenerated(Encoding.UTF8.GetString(EventCodec.Encode(envelope)));
                _envelopes.Add(((DecodedEvent.Known)EventCodec.Decode(Encoding.UTF8.GetBytes(text))).Envelope);
            }

            return _envelopes;
        }
    }

    public IReadOnlyList<PlatformEvent> Events => [.. Envelopes.Select(envelope => envelope.Data)];

    public IReadOnlyList<PlatformWrite> Writes
    {
        get
        {
            List<PlatformWrite> added = [];
            foreach (var (server, count) in _servers.ToList())
            {
                var writes = server.ReadWrites().Skip(count).ToList();
                _servers[server] += writes.Count;
                added.AddRange(
                    writes.Select(write => new PlatformWrite(
                        write.Time - _started,
                        server.Prefix + write.Target,
                        write.Verb,
                        write.Detail,
                        write.HadEffect
                    ))
                );
            }

            _writes.AddRange(added.OrderBy(write => write.Time));
            return _writes;
        }
    }

    private IEnumerable<RealKafka> Kafkas => _servers.Keys.OfType<RealKafka>();

    /// <summary>
    /// Resets the shared servers that the history needs, and prepares the nodes of its KafkaClusters.
    /// </summary>
    public async Task StartAsync(ReplayServers shared, RequiredServers required)
    {
        Assert.Empty(required.Obstacles);
        var git = shared.GetGitAsync();
        var eventBroker = shared.GetEventBrokerAsync();
        var external = Task.WhenAll(required.Hosts.Select(host => ResetAsync(shared, host, required.ExternalBrokers)));
        _kubernetes = await shared.GetKubernetesAsync();
        await _kubernetes.ResetAsync();
        foreach (var (key, (nodes, version)) in required.Clusters)
            await AddClusterAsync(key, nodes, version);
        foreach (var (host, server, address) in await external)
        {
            _addresses.Add(RequiredServers.Addresses[host], address);
            _servers[server] = server.ReadWrites().Count();
        }

        _servers[_kubernetes] = _kubernetes.ReadWrites().Count();
        _processes = new ReplayProcesses(_kubernetes.Plane, await git, await eventBroker, _clusters);
        _started = TimeProvider.System.GetUtcNow();
    }

    public async Task CreateAsync(string prerequisites)
    {
        var objects = RequiredServers.Parse(prerequisites).ToLookup(json => json.TextAt("kind") == "Namespace");
        foreach (var @namespace in objects[true])
            await _kubernetes.UseNamespaceAsync(@namespace.TextAt("metadata", "name")!);
        await UseNamespacesAsync(objects[false]);
        if (objects[false].Any())
            await _kubernetes.ApplyAsync(string.Concat(objects[false].Select(json => $"---\n{json}\n")));
    }

    public async Task<PlanPreview> PlanAsync(ImmutableSortedDictionary<string, string> files)
    {
        var cli = LiveServices.Create();
        var routes = new ServerRoutes(
            _clusters.ToDictionary(cluster => $"{cluster.Key}", cluster => cluster.Value),
            null
        );
        using var access = ConnectCli();
        var preview = await CliReports.PlanAsync(
            ToReal(files),
            () => ConnectCli().Api,
            () => cli.Kafka(access.Api, routes),
            () => cli.Connects(access.Api, routes),
            TimeProvider.System
        );
        return preview with
        {
            Rejections = ToGenerated(preview.Rejections),
            Warnings = ToGenerated(preview.Warnings),
            Unchecked = ToGenerated(preview.Unchecked),
        };
    }

    public async Task<string> PushAsync(HistoryStep step)
    {
        await UseNamespacesAsync(RequiredServers.Parse(step.Files));
        return await _processes!.PushAsync(ToReal(step.Files), step.Description);
    }

    public async Task CauseAsync(Incident incident)
    {
        string[] arguments = incident switch
        {
            Incident.ResourceDeleted(var key) => ["delete", .. Select(key), "--wait=false"],
            Incident.ResourceAnnotated(var key, var name, var value) =>
            [
                "annotate",
                .. Select(key),
                "--overwrite",
                value is null ? $"{name}-" : $"{name}={value}",
            ],
            _ => throw new NotSupportedException($"{incident} cannot happen on real servers."),
        };
        // As in the simulator, the resource may be missing and the webhook may deny the request.
        var run = await _kubernetes.Plane.Kubectl.RunAsync(default, arguments);
        Assert.True(
            run.ExitCode == 0
                || run.Error.Contains("NotFound", StringComparison.Ordinal)
                || run.Error.Contains("denied the request", StringComparison.Ordinal),
            run.Error
        );

        static string[] Select(ResourceKey key) =>
            [$"{ResourceKinds.Get(key.Kind).Type.Plural}.{ResourceKinds.Group}/{key.Name}", "-n", key.Namespace];
    }

    public Task<bool> SettleAsync() => new RestDetector(this).WaitAsync(IsAsExpected);

    /// <summary>Returns whether a Kafka node is starting or catching up. Fails if a process has exited.</summary>
    public async Task<bool> IsBusyAsync()
    {
        _processes!.AssertRunning();
        var busy = await Task.WhenAll(_pods.Select(pods => pods.IsBusyAsync()));
        return busy.Contains(true) || Kafkas.Any(kafka => kafka.IsRunning && !kafka.IsInSync);
    }

    public Task WaitAsync(TimeSpan duration) => Task.Delay(duration < MaxWait ? duration : MaxWait);

    public async Task UseTopicsAsync()
    {
        await Task.WhenAll(Kafkas.Select(kafka => kafka.UseTopicsAsync()));
        foreach (var (cluster, kafka) in _clusters.Keys.Zip(_managed))
        {
            if (kafka.IsRunning && await RealKafka.RetryAsync(kafka.ListGroupsAsync) is [_, ..])
                await WaitForOffsetsTopicAsync(cluster);
        }
    }

    public async Task<PlatformSnapshot> SnapshotAsync()
    {
        var objects = ImmutableSortedDictionary.CreateBuilder<string, JsonElement>(StringComparer.Ordinal);
        foreach (var server in _servers.Keys)
        {
            foreach (var (name, json) in await server.ReadObjectsAsync())
                objects[server.Prefix + name] = JsonElement.Parse(_addresses.ToGenerated(json.ToJsonString()));
        }

        return new PlatformSnapshot(objects.ToImmutable());
    }

    public async Task<ImmutableArray<string>> FindProblemsAsync()
    {
        using var access = ConnectCli();
        return ToGenerated(await CliReports.FindProblemsAsync(access.Api, TimeProvider.System));
    }

    public async ValueTask DisposeAsync()
    {
        if (_processes is not null)
            await _processes.DisposeAsync();
        foreach (var owned in _pods.Concat<IAsyncDisposable>(_managed))
            await owned.DisposeAsync();
    }

    private static async Task<(string Host, IRealServer Server, string Address)> ResetAsync(
        ReplayServers shared,
        string host,
        int brokers
    )
    {
        if (host is ExternalHosts.Connect or ExternalHosts.Registry)
        {
            RealService service =
                host == ExternalHosts.Connect ? await shared.GetConnectAsync() : await shared.GetRegistryAsync();
            await service.ResetAsync();
            return (host, service, $"{service.Url}");
        }

        var kafka = await shared.GetKafkaAsync(host, brokers);
        await ExternalKafka.ResetAsync(kafka, host);
        return (host, kafka, kafka.Brokers.Nodes[0].BootstrapServers);
    }

    private async Task AddClusterAsync(ResourceKey key, int nodes, string version)
    {
        var cluster = new KafkaCluster
        {
            Metadata = new ResourceMetadata { Name = key.Name, Namespace = key.Namespace },
        };
        var clusterId = ClusterRenderer.ClusterId(cluster, uid: "")!;
        var brokers = await KafkaBrokers.FormatForPodsAsync(
            nodes,
            TestDependencies.Current.Kafka(version),
            clusterId,
            default
        );
        var kafka = new RealKafka($"{key.Namespace}.{key.Name}", brokers);
        _managed.Add(kafka);
        _servers[kafka] = 0;
        _clusters[key] = brokers.BootstrapServers;
        _pods.Add(new PodBrokers(_kubernetes, key, brokers));
    }

    /// <summary>
    /// The test's first group makes Kafka create this topic. The worker reports it at its next check, which must not
    /// count as a write at rest. A cluster that the worker cannot reach never reports it.
    /// </summary>
    private async Task WaitForOffsetsTopicAsync(ResourceKey cluster)
    {
        using var access = ConnectCli();
        var key = new ObjectKey(ResourceKinds.Clusters, cluster.Namespace, cluster.Name);
        var deadline = Elapsed + InternalTopicDelay;
        while (
            Elapsed < deadline
            && await access.Api.GetAsync(key, default) is { } live
            && !live.Json.GetRawText().Contains("\"__consumer_offsets\"", StringComparison.Ordinal)
        )
            await Task.Delay(TimeSpan.FromMilliseconds(250));
    }

    private KubernetesAccess ConnectCli() =>
        LiveServices.Create().Kubernetes(new KubernetesTarget(_kubernetes.Plane.KubeconfigPath, null));

    private ImmutableSortedDictionary<string, string> ToReal(ImmutableSortedDictionary<string, string> files) =>
        files.SetItems(files.Select(file => KeyValuePair.Create(file.Key, _addresses.ToReal(file.Value))));

    private ImmutableArray<string> ToGenerated(ImmutableArray<string> lines) =>
        [.. lines.Select(_addresses.ToGenerated)];

    private async Task UseNamespacesAsync(IEnumerable<JsonElement> objects)
    {
        foreach (var name in objects.Select(json => json.TextAt("metadata", "namespace")).OfType<string>().Distinct())
            await _kubernetes.UseNamespaceAsync(name);
    }
}
