using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Runner;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Integration.Configuration;

/// <summary>
/// Tests the worker with a real broker and a simulated Kubernetes, for values that only Kafka can reject.
/// </summary>
public sealed class RejectedSettingTests
{
    private const string MissingReporter = "com.example.MissingReporter";

    private static readonly ObjectKey ConfigMap = new(ResourceType.ConfigMaps, "streaming", "orders-brokers-config");

    private static readonly Commit Commit = new(
        ResourceKey.Of("GitSource", "gitopskafka", "platform"),
        "https://git.example.com/platform.git",
        "main",
        new string('a', 40),
        "Ada <ada@example.com>",
        "Ada <ada@example.com>",
        "Tune",
        DateTimeOffset.UnixEpoch,
        7
    );

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly OutcomeRecorder _outcomes = new();

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Value_that_a_broker_rejects_never_stays_in_the_ConfigMap(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var broker = await KafkaBroker.StartNewAsync(default, TestDependencies.Current.Kafka(version));
        var timeout = TimeSpan.FromSeconds(15);
        using var admin = new KafkaAdmin(broker.BootstrapServers, timeout);
        var clusterId = ClusterRenderer.ClusterId((KafkaCluster)Cluster(version).Value, "")!;
        await using var worker = TestWorkerServices
            .Create(_api, new AdoptedBroker(admin, clusterId), TimeProvider.System)
            .AddSingleton<IEventPublisher>(_outcomes)
            .BuildServiceProvider();
        using var stop = new CancellationTokenSource();
        var timing = new NodeTiming(TimeSpan.FromMilliseconds(10), TimeSpan.FromMilliseconds(10), TimeSpan.Zero);
        var nodes = new SimulatedNodes(_api, TimeProvider.System, new Random(1), timing).RunAsync(stop.Token);
        try
        {
            var created = await ApplyAsync(worker, Cluster(version), ChangeOperation.Create);
            Assert.IsType<PlatformEvent.ChangeApplied>(created);
            await RejectsBeforeTheWriteAsync(worker, version);
            await RevertsAnEarlierWriteAsync(worker, version);
            await AppliesAValidValueAsync(worker, version, admin);
        }
        finally
        {
            await stop.CancelAsync();
            await nodes;
        }
    }

    private async Task RejectsBeforeTheWriteAsync(IServiceProvider worker, string version)
    {
        var before = await ReadPropertiesAsync();
        var desired = Cluster(version, ("metric.reporters", MissingReporter));

        var failed = Assert.IsType<PlatformEvent.ChangeFailed>(await ApplyAsync(worker, desired));

        Assert.Equal(("RefusedByKafka", false), (failed.Reason, failed.IsRetried));
        Assert.Contains("validate broker configuration: Invalid", failed.Message, StringComparison.Ordinal);
        Assert.Contains(MissingReporter, failed.Message, StringComparison.Ordinal);
        Assert.Equal(before, await ReadPropertiesAsync());
        var observed = await worker
            .GetRequiredService<ClusterReader>()
            .ObserveClusterAsync(desired.Manifest.Key, default);
        var work = worker.GetRequiredService<WorkTracker>().Get(desired.Key);
        var status = ClusterStatus.Of(observed.Find(desired.Manifest.Key)!, observed, work, DateTimeOffset.UnixEpoch);
        var stalled = status.Conditions.Single(condition => condition is { Type: "Stalled", Status: "True" });
        Assert.Equal((failed.Reason, failed.Message), (stalled.Reason, stalled.Message));
    }

    /// <summary>The value is in the ConfigMap as if it had been written while Kafka was unavailable.</summary>
    private async Task RevertsAnEarlierWriteAsync(IServiceProvider worker, string version)
    {
        var before = await ReadPropertiesAsync();
        var desired = Cluster(version, ("metric.reporters", MissingReporter));
        var live = await _api.GetAsync(desired.Manifest.Key, default);
        var identity = new ClusterIdentity((KafkaCluster)desired.Value, live!.Uid);
        await _api.ApplyAsync(ConfigMapRenderer.Render(identity.Brokers), new(MetadataKeys.FieldManager), default);
        Assert.Contains(MissingReporter, await ReadPropertiesAsync(), StringComparison.Ordinal);

        var failed = Assert.IsType<PlatformEvent.ChangeFailed>(await ApplyAsync(worker, desired));

        Assert.Equal("RefusedByKafka", failed.Reason);
        Assert.Equal(before, await ReadPropertiesAsync());
    }

    private async Task AppliesAValidValueAsync(IServiceProvider worker, string version, KafkaAdmin admin)
    {
        await admin.ValidateBrokerConfigAsync(new Dictionary<string, string?> { ["max.connections"] = "500" }, default);

        var outcome = await ApplyAsync(worker, Cluster(version, ("message.max.bytes", "2000000")));

        var applied = Assert.IsType<PlatformEvent.ChangeApplied>(outcome);
        Assert.Contains("message.max.bytes=2000000", await ReadPropertiesAsync(), StringComparison.Ordinal);
        var settings = (await admin.DescribeBrokerConfigsAsync(default)).Brokers[1];
        Assert.Equal("2000000", settings["message.max.bytes"].ClusterWide);
        // If the validation had set the value, the broker would have it, or the worker would have removed it.
        Assert.DoesNotContain("max.connections", settings.Keys);
        Assert.DoesNotContain(applied.Effects, effect => effect.Contains("max.connections", StringComparison.Ordinal));
    }

    private async Task<PlatformEvent?> ApplyAsync(
        IServiceProvider worker,
        DesiredResource desired,
        ChangeOperation operation = ChangeOperation.Update
    )
    {
        var cause = CauseData.Of(new Cause.FromCommit(Commit));
        var request = new PlatformEvent.ChangeRequested(
            $"change-{desired.Hash[..8]}",
            "plan-1",
            operation,
            desired.Key,
            cause,
            [],
            [],
            desired.Manifest.Json
        );
        await worker.GetRequiredService<ChangeHandler>().HandleAsync(request, 1, default, default);
        return _outcomes.Last;
    }

    private async Task<string> ReadPropertiesAsync() =>
        (await _api.GetAsync(ConfigMap, default))!.At("data", ConfigMapRenderer.PropertiesFile)!.Value.GetString()!;

    private static DesiredResource Cluster(string version, params (string Name, string Value)[] changes)
    {
        // The dynamic settings that the test broker starts with.
        var config = new Dictionary<string, string>
        {
            ["num.io.threads"] = "4",
            ["num.network.threads"] = "2",
            ["log.cleaner.dedupe.buffer.size"] = "4194304",
        };
        foreach (var (name, value) in changes)
            config[name] = value;
        var manifest = JsonSerializer.SerializeToElement(
            new
            {
                apiVersion = ResourceKinds.ApiVersion,
                kind = KafkaCluster.KindName,
                metadata = new { name = "orders", @namespace = "streaming" },
                spec = new
                {
                    version,
                    brokers = new { replicas = 1 },
                    config,
                },
            }
        );
        return DesiredResource.FromManifest(KubeObject.Of(ResourceKinds.Get(KafkaCluster.KindName).Type, manifest));
    }

    /// <summary>Keeps the last published event, which is the outcome of a finished change.</summary>
    private sealed class OutcomeRecorder : IEventPublisher
    {
        public PlatformEvent? Last { get; private set; }

        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
        {
            Last = events[^1];
            return Task.CompletedTask;
        }
    }

    /// <summary>The test broker, which reports its configuration with the cluster id of the KafkaCluster.</summary>
    private sealed class AdoptedBroker(IKafkaAdmin inner, string clusterId) : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => this;

        public override async Task<ClusterSettingsView> DescribeBrokerConfigsAsync(
            CancellationToken cancellationToken
        ) => await inner.DescribeBrokerConfigsAsync(cancellationToken) with { ClusterId = clusterId };

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(inner);
    }
}
