using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Tests.Integration.Bus;
using GitOpsKafka.Worker;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.Connections;

/// <summary>Runs the publisher and the pump as a worker configures them, with a settings directory.</summary>
internal sealed class EventTopicHost : IAsyncDisposable
{
    private readonly TempFolder _folder = new("event-topic");
    private readonly ConcurrentDictionary<string, bool> _handled = new();
    private readonly string _secret;
    private IHost? _host;
    private int _published;

    public EventTopicHost() => _secret = _folder.CreateFolder("secret");

    public string CredentialsInterval { get; init; } = "200ms";

    public RecordedLog Log { get; } = new();

    public int Published => _published;

    public int Handled => _handled.Count;

    private KafkaEventPublisher Publisher => _host!.Services.GetRequiredService<KafkaEventPublisher>();

    /// <summary>Replaces an entry of the mounted Secret atomically, and returns its path.</summary>
    public string WriteFile(string name, string text)
    {
        File.WriteAllText(_folder.File("next"), text);
        File.Move(_folder.File("next"), Path.Combine(_secret, name), overwrite: true);
        return Path.Combine(_secret, name);
    }

    public void SetProperty(string name, string value) => WriteFile($"Bus__Kafka__{name}", value);

    public async Task StartAsync(string bootstrapServers, string topic)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        string[] arguments =
        [
            $"--SettingsDirectory={_secret}",
            $"--Bus:BootstrapServers={bootstrapServers}",
            $"--Bus:Topic={topic}",
            $"--Bus:SpoolDirectory={_folder.CreateFolder("spool")}",
            "--Bus:Partitions=2",
            $"--Bus:CredentialsInterval={CredentialsInterval}",
            $"--Pump:GroupId={topic}",
        ];
        builder.Configuration.AddProcessSettings(arguments, WorkerSwitches.Table);
        builder.Logging.AddProvider(Log);
        builder
            .Services.AddBus(builder.Configuration.GetSection("Bus"))
            .AddEventPublisher(new PublisherName("worker", "/worker"))
            .AddEventPump(builder.Configuration.GetSection("Pump"), _ => HandleAsync)
            .Configure<PumpOptions>(pump => pump.EventTypes = [Event(0).EventType]);
        _host = builder.Build();
        await _host.StartAsync();
    }

    public Task PublishAsync() => Publisher.PublishAsync([Event(Interlocked.Increment(ref _published))], default);

    /// <summary>Asserts that the pump has handled every event, and that the audit log has each event once.</summary>
    public async Task AssertAllDeliveredAsync()
    {
        await Publisher.FlushAsync(default).WaitAsync(TestPublisher.Timeout);
        await Eventually.TrueAsync(
            () => Task.FromResult(_handled.Count == _published),
            "the pump to handle all events"
        );
        var reader = _host!.Services.GetRequiredService<AuditLogReader>();
        var records = await reader.ReadAsync(new AuditLogStart.Beginning(), follow: false, default).ToListAsync();
        Assert.Empty(AuditLogVerifier.Verify(records, [Publisher.Head]).Findings);
        Assert.Equal(_published, records.Count);
        // Another client reads the id, and must understand the same properties.
        using var offsets = reader.OpenOffsets();
        Assert.NotNull((await offsets.ReadTopicIdAsync(default)).Id);
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is not null)
            await _host.StopAsync();
        _host?.Dispose();
        _folder.Dispose();
    }

    private static PlatformEvent.ChangeFailed Event(int number) =>
        new(
            $"change-{number}",
            ResourceKey.Of("KafkaTopic", "streaming", $"orders-{number}"),
            "Unreachable",
            "",
            true,
            1
        );

    private Task HandleAsync(ChangeDelivery delivery, CancellationToken cancellationToken)
    {
        _handled[delivery.Envelope.Id] = true;
        return Task.CompletedTask;
    }
}
