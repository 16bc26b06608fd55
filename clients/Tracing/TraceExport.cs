using System.Reflection;
using System.Security.Cryptography;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using OpenTelemetry;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace GitOpsKafka.Clients.Tracing;

/// <summary>
/// Exports the spans of this process over OTLP if the configuration enables it. A background thread sends them from a
/// bounded queue, so no change waits for the collector. Not thread-safe.
/// </summary>
/// <param name="serviceName">The default for <c>OTEL_SERVICE_NAME</c>.</param>
internal sealed class TraceExport(string serviceName, IConfiguration configuration, ILogger<TraceExport> logger)
    : IHostedService,
        IDisposable
{
    /// <summary>The time to send the last spans. The SDK would delay the shutdown by 5 seconds.</summary>
    private const int FlushTimeoutMs = 1000;

    private TracerProvider? _provider;

    /// <summary>Starts the export. An invalid variable does not stop the process, as the specification requires.</summary>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (OtlpSettings.Read(configuration) is { } options)
                _provider = CreateProvider(new LoggingTraceExporter(options, logger));
        }
        catch (Exception invalid)
            when (invalid
                    is FormatException
                        or IOException
                        or UnauthorizedAccessException
                        or InvalidOperationException
                        or CryptographicException
            )
        {
            logger.TracingMisconfigured(invalid.Message);
        }

        return Task.CompletedTask;
    }

    /// <summary>Does nothing, because the other services can end spans until the host is disposed.</summary>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
        _provider?.Shutdown(FlushTimeoutMs);
        _provider?.Dispose();
        _provider = null;
    }

    private static BatchActivityExportProcessor CreateProcessor(IServiceProvider sdk, LoggingTraceExporter exporter)
    {
        var batch = sdk.GetRequiredService<IOptions<BatchExportActivityProcessorOptions>>().Value;
        var queueSize = Math.Max(batch.MaxQueueSize, 1);
        return new BatchActivityExportProcessor(
            exporter,
            queueSize,
            Math.Max(batch.ScheduledDelayMilliseconds, 1),
            Math.Max(batch.ExporterTimeoutMilliseconds, 0),
            Math.Clamp(batch.MaxExportBatchSize, 1, queueSize)
        );
    }

    private TracerProvider CreateProvider(LoggingTraceExporter exporter)
    {
        var version = typeof(TraceExport).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>();
        return Sdk.CreateTracerProviderBuilder()
            .ConfigureServices(services => services.AddSingleton(configuration))
            .ConfigureResource(resource =>
                resource
                    .AddService(
                        serviceName,
                        serviceVersion: version?.InformationalVersion,
                        serviceInstanceId: Environment.MachineName
                    )
                    .AddEnvironmentVariableDetector()
            )
            // The spans of HttpClient are not included, because they contain URLs and follow every watch.
            .AddSource("GitOpsKafka.*")
            .AddProcessor(sdk => CreateProcessor(sdk, exporter))
            .Build();
    }
}
