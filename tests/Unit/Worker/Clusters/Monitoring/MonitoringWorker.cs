using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Applying;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Monitoring;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Monitoring;

/// <summary>
/// The real services of a worker, whose canary reports what the <see cref="MonitoredCluster"/> prescribes.
/// </summary>
internal sealed class MonitoringWorker : IAsyncDisposable
{
    private readonly MonitoredCluster _cluster;
    private readonly ServiceProvider _services;
    private readonly ChangeHandler _handler;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _loops;
    private bool _isDisposed;

    public MonitoringWorker(MonitoredCluster cluster, string name)
    {
        _cluster = cluster;
        var platform = cluster.Platform;
        var api = new InterceptingKubernetesApi(
            platform.Api,
            write => BeforeWrite?.Invoke(write),
            write => AfterWrite?.Invoke(write)
        );
        var caches = platform.CreateCaches(api);
        _services = platform
            .WorkerServices(api)
            .AddMetrics()
            .AddSingleton(caches)
            .AddSingleton(Assignment)
            .AddSingleton(new WorkerName(name))
            .AddSingleton<IEventPublisher>(cluster.Bus)
            .BuildServiceProvider();
        _handler = _services.GetRequiredService<ChangeHandler>();
        Sink = _services.GetRequiredService<IProbeSink>();
        _loops = Task.WhenAll(
            caches.RunAsync(_stop.Token),
            _services.RunLoopAsync<ClusterStatusLoop>(_stop.Token),
            _services.RunLoopAsync<HealthLoop>(_stop.Token),
            _services.RunLoopAsync<SlaHistoryLoop>(_stop.Token),
            ProbeAsync()
        );
    }

    public WorkerAssignment Assignment { get; } = new();

    public IProbeSink Sink { get; }

    public Action<string>? BeforeWrite { get; set; }

    public Action<string>? AfterWrite { get; set; }

    /// <summary>The number of results that the canary has reported.</summary>
    public int ProbeCount { get; private set; }

    /// <summary>Applies a change, and returns the event of its outcome.</summary>
    public async Task<PlatformEvent> ApplyAsync(
        DesiredResource desired,
        string? changeId = null,
        FieldDelta[]? deltas = null,
        DateTimeOffset? publishedAt = null,
        CancellationToken superseded = default
    )
    {
        var request = ChangeRequests.Of(desired, changeId) with
        {
            Deltas = [.. deltas ?? []],
            PublishedAt = publishedAt,
        };
        await _handler.HandleAsync(request, 1, superseded, _stop.Token);
        return _cluster.Bus.RecordsOf(desired.Key)[^1].Event;
    }

    /// <summary>
    /// Returns the SLA metrics by name and the values of the labels after the namespace and the cluster.
    /// </summary>
    public Dictionary<string, double> ReadMetrics()
    {
        using var recorder = new MetricRecorder(_services.GetRequiredService<IMeterFactory>(), instrument =>
            instrument.Meter.Name == SlaMetrics.Name
        );
        return recorder
            .Collect()
            .ToDictionary(
                series => series.Instrument.Name + string.Concat(series.Tags.Skip(2).Select(tag => $" {tag.Value}")),
                series => series.Value
            );
    }

    /// <summary>Stops the worker as SIGTERM does.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_isDisposed)
            return;
        _isDisposed = true;
#pragma warning disable VSTHRD103 // CancelAsync would leave the simulation's thread.
        _stop.Cancel();
#pragma warning restore VSTHRD103
#pragma warning disable VSTHRD003 // The constructor started the loops.
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _loops);
#pragma warning restore VSTHRD003
        await _services.DisposeAsync();
        _stop.Dispose();
    }

    private async Task ProbeAsync()
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), _cluster.Platform.Clock, _stop.Token);
            if (!_cluster.IsCanaryRunning || !Assignment.Owns(World.OrdersCluster))
                continue;
            var now = _cluster.Platform.Clock.GetUtcNow();
            for (var broker = 0; broker < MonitoredCluster.Brokers; broker++, ProbeCount++)
            {
                Sink.Record(
                    World.OrdersCluster,
                    _cluster.Failing.Contains(broker)
                        ? new ProbeResult(now, broker, ProbeOutcome.ProduceFailed, null, null)
                        : new ProbeResult(now, broker, ProbeOutcome.Succeeded, _cluster.Latency, _cluster.Latency)
                );
            }
        }
    }
}
