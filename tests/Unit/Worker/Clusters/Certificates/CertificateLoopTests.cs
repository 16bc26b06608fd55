using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;

public sealed class CertificateLoopTests : IAsyncLifetime
{
    private readonly CertificateFixture _fixture = new();
    private readonly CancellationTokenSource _stop = new();
    private ServiceProvider _worker = null!;
    private Task _watching = Task.CompletedTask;

    public async Task InitializeAsync()
    {
        await _fixture.ApplyClusterAsync();
        _worker = _fixture.CreateWorker();
        var caches = _worker.GetRequiredService<WatchCaches>();
        _watching = caches.RunAsync(_stop.Token);
        await caches.WaitForSyncAsync(default);
    }

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watching;
        _fixture.Dispose();
        _stop.Dispose();
    }

    [Fact]
    public async Task Loop_waits_for_unresponsive_brokers_without_requesting_a_reload()
    {
        Assert.True(await ReconcileAsync());
        Assert.Empty(_fixture.Reloads);

        await _fixture.LoadCertificatesAsync();

        Assert.False(await ReconcileAsync());
    }

    [Fact]
    public async Task Loop_requests_reloads_until_every_broker_serves_its_renewed_certificate()
    {
        await ReconcileAsync();
        await _fixture.LoadCertificatesAsync();
        _fixture.Clock.Advance(TimeSpan.FromDays(244));
        _fixture.UnresponsiveBrokers.Add(0);

        Assert.True(await ReconcileAsync());
        Assert.True(await ReconcileAsync());
        Assert.Equal([1, 1], _fixture.Reloads);
        _fixture.UnresponsiveBrokers.Clear();
        Assert.True(await ReconcileAsync());
        await _fixture.LoadCertificatesAsync();

        Assert.False(await ReconcileAsync());
        Assert.Equal([1, 1, 0, 1], _fixture.Reloads);
    }

    [Fact]
    public async Task CA_rotation_advances_only_after_the_brokers_load_each_phase()
    {
        await ReconcileAsync();
        await _fixture.LoadCertificatesAsync();
        await _fixture.ApplyClusterAsync("""{"gitopskafka.io/rotate-ca": "cluster"}""");
        await WaitUntilAsync(() =>
            _worker
                .GetRequiredService<WatchCaches>()
                .Of(ClusterType)
                .Snapshot.Values.Single()
                .Annotation(RotationRequests.Annotation)
                is not null
        );

        Assert.True(await ReconcileAsync());
        Assert.True(await ReconcileAsync());
        Assert.NotNull((await _fixture.GetSecretAsync("orders-cluster-ca-key"))!.At("data", "next.key"));
        for (var round = 0; round < 3; round++)
        {
            await _fixture.LoadCertificatesAsync();
            await ReconcileAsync();
        }

        Assert.Null((await _fixture.GetSecretAsync("orders-cluster-ca-key"))!.At("data", "next.key"));
        Assert.Equal(
            "CN=orders cluster CA v2",
            Certificate.ReadAll(await _fixture.ReadSecretTextAsync("orders-cluster-ca", "ca.crt")).Single().Subject
        );
        await _fixture.LoadCertificatesAsync();
        Assert.False(await ReconcileAsync());
    }

    [Fact]
    public async Task CA_whose_key_was_deleted_is_replaced_after_a_grace_period_for_clients()
    {
        await ReconcileAsync();
        await _fixture.LoadCertificatesAsync();
        await _fixture.Api.DeleteAsync(
            new ObjectKey(ResourceType.Secrets, "streaming", "orders-cluster-ca-key"),
            null,
            default
        );
        var before = await _fixture.ReadSecretTextAsync("orders-brokers-certs", "orders-brokers-0.pem");

        Assert.False(await ReconcileAsync());
        Assert.Equal(before, await _fixture.ReadSecretTextAsync("orders-brokers-certs", "orders-brokers-0.pem"));
        Assert.Equal(
            2,
            Certificate.ReadAll(await _fixture.ReadSecretTextAsync("orders-brokers-certs", "cluster-ca.crt")).Length
        );
        _fixture.Clock.Advance(TimeSpan.FromDays(7));
        for (var round = 0; round < 3; round++)
        {
            await ReconcileAsync();
            await _fixture.LoadCertificatesAsync();
        }

        Assert.False(await ReconcileAsync());
        Assert.Null((await _fixture.GetSecretAsync("orders-cluster-ca-key"))!.At("data", "next.key"));
        Assert.Equal(
            "CN=orders cluster CA v2",
            Certificate.ReadAll(await _fixture.ReadSecretTextAsync("orders-cluster-ca", "ca.crt")).Single().Subject
        );
    }

    [Fact]
    public async Task Expiry_metric_reports_the_remaining_seconds()
    {
        using var recorder = new MetricRecorder(_worker.GetRequiredService<IMeterFactory>(), instrument =>
            instrument is { Name: "gitopskafka.certificate.expiry", Unit: "s" }
        );
        await ReconcileAsync();
        _fixture.Clock.Advance(TimeSpan.FromDays(1));

        var measured = recorder
            .Collect()
            .Where(series => series.Tags.Contains(new("cluster", "orders")))
            .ToDictionary(series => $"{series.Tags[2].Value}", series => series.Value);

        Assert.Equal(TimeSpan.FromDays(364).TotalSeconds, measured["orders-brokers-0"]);
        Assert.Equal(
            ["clients-ca", "cluster-ca", "orders-brokers-0", "orders-brokers-1"],
            measured.Keys.Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Metrics_are_removed_when_a_cluster_stops_using_TLS()
    {
        var (metrics, cluster) = (_worker.GetRequiredService<CertificateMetrics>(), CertificateFixture.Cluster().Key);
        await ReconcileAsync();
        Assert.NotNull(metrics.Get(cluster));

        await _fixture.Api.EditAsync(
            new ObjectKey(ClusterType, "streaming", "orders"),
            """{"spec": {"listeners": [{"name": "plain", "port": 9092}]}}""",
            "kubectl"
        );
        await WaitUntilAsync(() =>
            _worker
                .GetRequiredService<WatchCaches>()
                .Of(ClusterType)
                .Snapshot.Values.Single()
                .At("spec", "listeners")!
                .Value[0]
                .GetProperty("name")
                .ValueEquals("plain")
        );
        await ReconcileAsync();

        Assert.Null(metrics.Get(cluster));
    }

    [Fact]
    public async Task Expiry_and_problem_warnings_are_recorded_once_a_day()
    {
        await ReconcileAsync();
        await _fixture.LoadCertificatesAsync();
        await ReconcileAsync();
        await CorruptCaKeyAsync();
        _fixture.Clock.Advance(TimeSpan.FromDays(336));

        await ReconcileAsync();
        await ReconcileAsync();
        Assert.Equal(3, (await GetWarningsAsync()).Count);
        _fixture.Clock.Advance(TimeSpan.FromDays(1));
        await ReconcileAsync();

        var warnings = await GetWarningsAsync();
        Assert.Equal(6, warnings.Count);
        Assert.Contains(
            "Warning CertificateExpires: certificate orders-brokers-0 expires at 2027-03-01T12:00:00Z and "
                + "was not renewed",
            warnings
        );
        Assert.Contains(warnings, warning =>
            warning.StartsWith(
                "Warning CertificateProblem: Secret orders-cluster-ca-key has no usable key for the cluster "
                    + "CA (CERT-002): restore it from a backup",
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task Broker_that_does_not_load_its_certificate_causes_a_warning_after_ten_minutes()
    {
        await ReconcileAsync();
        _fixture.Clock.Advance(TimeSpan.FromMinutes(9));
        await ReconcileAsync();
        Assert.Empty(await GetWarningsAsync());
        _fixture.Clock.Advance(TimeSpan.FromMinutes(1));

        await ReconcileAsync();

        Assert.Equal(
            [
                "Warning CertificateNotLoaded: orders-brokers-0 has not loaded its new certificate after "
                    + "several minutes; check its log for the cause, or restart it",
                "Warning CertificateNotLoaded: orders-brokers-1 has not loaded its new certificate after "
                    + "several minutes; check its log for the cause, or restart it",
            ],
            (await GetWarningsAsync()).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Only_the_worker_assigned_to_the_cluster_records_warnings()
    {
        _worker.GetRequiredService<WorkerAssignment>().Update([], 12);
        await ReconcileAsync();
        _fixture.Clock.Advance(TimeSpan.FromMinutes(10));

        await ReconcileAsync();

        Assert.Empty(await GetWarningsAsync());
    }

    [Fact]
    public async Task Nodes_with_internal_TLS_are_marked_for_restart_after_a_renewal()
    {
        string[] pods = ["orders-brokers-0", "orders-brokers-1", "orders-controllers-0"];
        await _fixture.ApplyClusterAsync(hasInternalTls: true);
        await WaitUntilAsync(() =>
            _worker
                .GetRequiredService<WatchCaches>()
                .Of(ClusterType)
                .Snapshot.Values.Single()
                .At("spec", "internalTls")!
                .Value.GetBoolean()
        );
        await ReconcileAsync();
        foreach (var pod in pods)
        {
            await _fixture.StartPodAsync(pod);
            await _fixture.LoadCertificatesAsync(pod);
        }

        await WaitForPodCacheAsync();
        _fixture.Clock.Advance(TimeSpan.FromDays(244));
        await ReconcileAsync();
        await _fixture.LoadCertificatesAsync();
        await ReconcileAsync();
        Assert.Empty(await GetPodsMarkedForRestartAsync());
        _fixture.Clock.Advance(TimeSpan.FromMinutes(3));

        await ReconcileAsync();
        Assert.Equal(pods, await GetPodsMarkedForRestartAsync());
        foreach (var pod in pods)
        {
            await _fixture.StartPodAsync(pod);
            await _fixture.LoadCertificatesAsync(pod);
        }

        await WaitForPodCacheAsync();
        Assert.False(await ReconcileAsync());
        Assert.Empty(await GetPodsMarkedForRestartAsync());
    }

    private static ResourceType ClusterType { get; } = ResourceKinds.Get("KafkaCluster").Type;

    /// <summary>Waits until the worker's cache has the current version of every pod.</summary>
    private async Task WaitForPodCacheAsync()
    {
        var liveVersions = (await _fixture.Api.ListAsync(ResourceType.Pods, null, null, default))
            .Items.Select(pod => pod.ResourceVersion)
            .Order(StringComparer.Ordinal)
            .ToList();
        await WaitUntilAsync(() =>
            CachedPods
                .Values.Select(pod => pod.ResourceVersion)
                .Order(StringComparer.Ordinal)
                .SequenceEqual(liveVersions)
        );
    }

    private static async Task WaitUntilAsync(Func<bool> condition)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(10));
        while (!condition())
            await Task.Delay(5, timeout.Token);
    }

    private System.Collections.Immutable.ImmutableDictionary<ObjectKey, KubeObject> CachedPods =>
        _worker.GetRequiredService<WatchCaches>().Of(ResourceType.Pods).Snapshot;

    private async Task<List<string>> GetPodsMarkedForRestartAsync() =>
        [
            .. (await _fixture.Api.ListAsync(ResourceType.Pods, null, null, default))
                .Items.Where(pod => pod.Annotation("gitopskafka.io/restart-for") is not null)
                .Select(pod => pod.Key.Name)
                .Order(StringComparer.Ordinal),
        ];

    private async Task<bool> ReconcileAsync() => await _worker.ReconcileOnceAsync<CertificateLoop>() != LoopResult.Done;

    private Task<KubeObject> CorruptCaKeyAsync() =>
        _fixture.Api.PatchAsync(
            new ObjectKey(ResourceType.Secrets, "streaming", "orders-cluster-ca-key"),
            new() { ["data"] = new System.Text.Json.Nodes.JsonObject { ["ca.key"] = "aGVsbG8=" } },
            "kubectl",
            default
        );

    private async Task<List<string>> GetWarningsAsync() =>
        [
            .. (await _fixture.GetKubernetesEventsAsync()).Where(text =>
                text.StartsWith("Warning", StringComparison.Ordinal)
            ),
        ];
}
