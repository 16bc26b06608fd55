using System.IO.Compression;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// Adds the series of each <see cref="IGaugeSource"/> to the response of OpenTelemetry's Prometheus exporter. Gauges
/// have the same syntax in the Prometheus text format and in OpenMetrics. They come first, because an OpenMetrics
/// response ends with a marker. Source: https://prometheus.io/docs/instrumenting/exposition_formats/.
/// </summary>
internal static class GaugeExposition
{
    private const int ChunkLength = 32 * 1024;

    /// <summary>The middleware in front of the exporter.</summary>
    public static async Task InvokeAsync(HttpContext context, RequestDelegate exporter)
    {
        var samples = context
            .RequestServices.GetServices<IGaugeSource>()
            .SelectMany(source => source.Collect())
            .ToList();
        if (samples.Count == 0)
        {
            await exporter(context);
            return;
        }

        var acceptsGzip = context
            .Request.GetTypedHeaders()
            .AcceptEncoding.Any(encoding => encoding.Value == "gzip" && encoding.Quality is not 0);
        var exported = await CaptureAsync(context, exporter);
        var response = context.Response;
        if (response.StatusCode != StatusCodes.Status200OK)
            return;

        response.ContentLength = null;
        response.ContentType ??= "text/plain; version=0.0.4; charset=utf-8";
        if (!acceptsGzip)
        {
            await WriteAsync(response.Body, samples, exported, context.RequestAborted);
            return;
        }

        response.Headers.ContentEncoding = "gzip";
        await using var gzip = new GZipStream(response.Body, CompressionLevel.Fastest, leaveOpen: true);
        await WriteAsync(gzip, samples, exported, context.RequestAborted);
    }

    /// <summary>Runs the exporter, and returns its uncompressed output instead of sending it.</summary>
    private static async Task<byte[]> CaptureAsync(HttpContext context, RequestDelegate exporter)
    {
        context.Request.Headers.Remove("Accept-Encoding");
        var body = context.Response.Body;
        using var buffer = new MemoryStream();
        context.Response.Body = buffer;
        try
        {
            await exporter(context);
            return buffer.ToArray();
        }
        finally
        {
            context.Response.Body = body;
        }
    }

    private static async Task WriteAsync(
        Stream stream,
        List<GaugeSample> samples,
        byte[] exported,
        CancellationToken cancellationToken
    )
    {
        await using var text = new StreamWriter(stream, new UTF8Encoding(), ChunkLength, leaveOpen: true);
        foreach (var family in samples.GroupBy(sample => sample.Family.Name, StringComparer.Ordinal))
        {
            await text.WriteAsync($"# TYPE {family.Key} gauge\n", cancellationToken);
            await text.WriteAsync($"# HELP {family.Key} {family.First().Family.Help}\n", cancellationToken);
            foreach (var sample in family)
                await text.WriteAsync(Format(sample), cancellationToken);
        }

        await text.FlushAsync(cancellationToken);
        await stream.WriteAsync(exported, cancellationToken);
    }

    private static string Format(GaugeSample sample)
    {
        var pairs = sample.Family.Labels.Zip(sample.LabelValues, (name, value) => $"{name}=\"{Escape(value)}\"");
        var labels = string.Join(',', pairs);
        return string.Create(CultureInfo.InvariantCulture, $"{sample.Family.Name}{{{labels}}} {sample.Value}\n");
    }

    private static string Escape(string value) =>
        value
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal);
}
