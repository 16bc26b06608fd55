using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Support.Tracing;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Tests.Unit.Tracing;

/// <summary>Provides the product's exporter and a collector on loopback.</summary>
public abstract class TracingTestBase : IAsyncLifetime
{
    private protected OtlpReceiver Collector { get; private set; } = null!;

    private protected MemoryLog<TraceExport> Log { get; } = new();

    public async Task InitializeAsync() => Collector = await OtlpReceiver.StartAsync();

    public async Task DisposeAsync() => await Collector.DisposeAsync();

    /// <param name="variables">Entries of the form <c>NAME=VALUE</c>, which override the endpoint of the collector.</param>
    private protected async Task<TraceExport> StartExportAsync(params string[] variables)
    {
        string[] defaults = [$"OTEL_EXPORTER_OTLP_ENDPOINT={Collector.Url}", "OTEL_BSP_SCHEDULE_DELAY=10"];
        var configuration = new ConfigurationBuilder().AddCommandLine([.. defaults, .. variables]).Build();
        var export = new TraceExport("gitopskafka-test", configuration, Log);
        await export.StartAsync(CancellationToken.None);
        return export;
    }

    /// <summary>Waits until all spans that have ended so far have arrived.</summary>
    private protected async Task FlushAsync()
    {
        var name = Guid.NewGuid().ToString();
        Spans.Start(name)!.Dispose();
        await Collector.WaitForAsync(span => span.Name == name);
    }
}
