using System.Diagnostics;
using OpenTelemetry;
using OpenTelemetry.Exporter;

namespace GitOpsKafka.Clients.Tracing;

/// <summary>
/// Logs when the export starts to fail and when it recovers. The SDK reports failures only to an event source. Not
/// thread-safe; the batch processor exports from one thread.
/// </summary>
internal sealed class LoggingTraceExporter(OtlpExporterOptions options, ILogger logger) : OtlpTraceExporter(options)
{
    /// <summary>The path and the query are omitted, because they can contain a token.</summary>
    private readonly string _collector = options.Endpoint.GetLeftPart(UriPartial.Authority);
    private bool _isFailing;

    public override ExportResult Export(in Batch<Activity> activityBatch)
    {
        var result = base.Export(activityBatch);
        var hasFailed = result != ExportResult.Success;
        if (hasFailed && !_isFailing)
            logger.TraceExportFailed(_collector);
        else if (!hasFailed && _isFailing)
            logger.TraceExportRecovered(_collector);
        _isFailing = hasFailed;
        return result;
    }
}
