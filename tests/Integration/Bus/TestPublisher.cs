using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>Runs the product's event publisher in the test process, with its own spool.</summary>
internal sealed class TestPublisher : IAsyncDisposable
{
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    private readonly TempFolder _spool = new("spool");
    private readonly ServiceProvider _services;
    private readonly BusOptions _options;
    private readonly KafkaEventPublisher _publisher;
    private int _published;

    public TestPublisher(BusOptions options)
    {
        _options = options;
        options.SpoolDirectory = _spool.Path;
        _services = new ServiceCollection()
            .AddMetrics()
            .AddLogging(logging => logging.AddProvider(Log))
            .BuildServiceProvider();
        _publisher = new KafkaEventPublisher(
            options,
            new PublisherName("reconciler", "/reconciler"),
            TimeProvider.System,
            new BusMetrics(_services.GetRequiredService<IMeterFactory>()),
            _services.GetRequiredService<ILoggerFactory>()
        );
    }

    public RecordedLog Log { get; } = new();

    public int Published => _published;

    public int PendingCount => _publisher.PendingCount;

    public Task StartAsync() => _publisher.StartAsync(CancellationToken.None);

    public async Task ConnectAsync()
    {
        await StartAsync();
        await Eventually.TrueAsync(() => Task.FromResult(_publisher.IsConnected), "the publisher to connect", Timeout);
    }

    /// <summary>Publishes one event about a KafkaTopic.</summary>
    /// <param name="padding">Number of random characters to add. They hardly compress.</param>
    public async Task PublishAsync(string resource, int padding = 0)
    {
        var key = ResourceKey.Of("KafkaTopic", "streaming", resource);
        var message = Convert.ToBase64String(RandomNumberGenerator.GetBytes(padding * 3 / 4));
        var failed = new PlatformEvent.ChangeFailed($"change-{_published}", key, "Unreachable", message, true, 1);
        await _publisher.PublishAsync([failed], CancellationToken.None);
        Interlocked.Increment(ref _published);
    }

    public Task FlushAsync() => _publisher.FlushAsync(CancellationToken.None).WaitAsync(Timeout);

    /// <summary>Waits for an empty spool, then asserts that the topic has every event, in order.</summary>
    public async Task<AuditLogReport> AssertAllDeliveredAsync()
    {
        await FlushAsync();
        var records = await new TestAuditLog(_options.BootstrapServers, _options.Topic).ReadRecordsAsync();
        var report = AuditLogVerifier.Verify(records, [_publisher.Head]);
        Assert.True(report.IsIntact, string.Join('\n', report.Findings.Select(finding => finding.Describe())));
        Assert.Equal(Published, Assert.Single(report.Chains).Count);
        return report;
    }

    public async ValueTask DisposeAsync()
    {
        await _publisher.StopAsync(CancellationToken.None);
        _publisher.Dispose();
        await _services.DisposeAsync();
        Log.Dispose();
        _spool.Dispose();
    }
}
