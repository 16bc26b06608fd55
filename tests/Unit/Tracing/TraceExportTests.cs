using System.Diagnostics;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Tests.Support.Tracing;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Tests.Unit.Tracing;

[Collection(ProcessTelemetryCollection.Name)]
public sealed class TraceExportTests : TracingTestBase
{
    [Theory]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT=")]
    [InlineData("OTEL_TRACES_EXPORTER=none")]
    [InlineData("OTEL_SDK_DISABLED=true")]
    public async Task No_span_is_created_while_tracing_is_off(string variable)
    {
        using var export = await StartExportAsync(variable);

        Assert.Null(Spans.Start("push"));
        Assert.Empty(Log.Lines);
    }

    [Theory]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT=COLLECTOR/s3cret")]
    [InlineData("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=http://ada:s3cret@COLLECTOR")]
    [InlineData("OTEL_EXPORTER_OTLP_PROTOCOL=http/json")]
    [InlineData("OTEL_EXPORTER_OTLP_HEADERS=Bearer s3cret")]
    [InlineData("OTEL_EXPORTER_OTLP_HEADERS=Bearer s3cret==")]
    [InlineData("OTEL_EXPORTER_OTLP_HEADERS=a=s3cret,a=s3cret")]
    [InlineData("OTEL_EXPORTER_OTLP_TIMEOUT=10s")]
    [InlineData("OTEL_TRACES_EXPORTER=zipkin")]
    public async Task Invalid_variable_is_logged_without_its_value(string variable)
    {
        var address = new Uri(Collector.Url).Authority;
        using var export = await StartExportAsync(variable.Replace("COLLECTOR", address, StringComparison.Ordinal));

        Assert.Null(Spans.Start("push"));
        var line = Assert.Single(Log.Lines);
        Assert.Contains($"{variable.Split('=')[0]} must", line, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", line, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://collector.invalid", null, true)]
    [InlineData("http://collector.invalid", null, false)]
    [InlineData("http://collector.invalid", "false", false)]
    [InlineData("http://collector.invalid", "true", true)]
    public void Headers_need_TLS_unless_the_endpoint_is_declared_insecure(string url, string? insecure, bool isSent)
    {
        using var configuration = new ConfigurationManager
        {
            ["OTEL_EXPORTER_OTLP_ENDPOINT"] = url,
            ["OTEL_EXPORTER_OTLP_HEADERS"] = "authorization=s3cret",
            ["OTEL_EXPORTER_OTLP_INSECURE"] = insecure,
        };

        var failure = Record.Exception(() => OtlpSettings.Read(configuration));

        Assert.Equal(isSent ? null : typeof(FormatException), failure?.GetType());
    }

    [Fact]
    public async Task Variables_for_traces_override_the_general_ones()
    {
        using var export = await StartExportAsync(
            $"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT={Collector.Url}/spans",
            "OTEL_EXPORTER_OTLP_HEADERS=authorization=Bearer%20general",
            "OTEL_EXPORTER_OTLP_TRACES_HEADERS=authorization=Bearer%20traces\n",
            "OTEL_SERVICE_NAME=renamed"
        );

        await FlushAsync();

        var request = Assert.Single(Collector.Requests);
        Assert.Equal(("/spans", "Bearer traces"), (request.Path, request.Authorization));
        Assert.Equal("renamed", Assert.Single(Collector.Spans).Service);
    }

    [Theory]
    [InlineData("", "/v1/traces")]
    [InlineData("grpc", "/opentelemetry.proto.collector.trace.v1.TraceService/Export")]
    public async Task Both_protocols_deliver_spans(string protocol, string path)
    {
        await using var collector = await OtlpReceiver.StartAsync(isGrpc: protocol == "grpc");
        using var export = await StartExportAsync(
            $"OTEL_EXPORTER_OTLP_ENDPOINT={collector.Url}",
            $"OTEL_EXPORTER_OTLP_PROTOCOL={protocol}"
        );

        Spans.Start("push")!.Dispose();

        Assert.Equal("gitopskafka-test", (await collector.WaitForAsync(span => span.Name == "push")).Service);
        Assert.Equal(path, Assert.Single(collector.Requests).Path);
    }

    [Fact]
    public async Task Sampler_decides_at_the_root_and_later_spans_follow()
    {
        using var export = await StartExportAsync(
            "OTEL_TRACES_SAMPLER=parentbased_traceidratio",
            "OTEL_TRACES_SAMPLER_ARG=0"
        );
        var sampled = ActivityContext.Parse("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", null);

        Spans.Start("dropped")?.Dispose();
        Spans.Start("continued", parent: sampled)!.Dispose();

        await Collector.WaitForAsync(span => span.Name == "continued");
        Assert.Single(Collector.Spans);
    }

    [Fact]
    public async Task Collector_that_hangs_blocks_neither_spans_nor_the_shutdown()
    {
        Collector.Respond = context => Task.Delay(Timeout.Infinite, context.RequestAborted);
        using var export = await StartExportAsync("OTEL_EXPORTER_OTLP_TIMEOUT=600000", "OTEL_BSP_MAX_QUEUE_SIZE=100");
        await FlushAsync();

        for (var i = 0; i < 1000; i++)
            Spans.Start("push")!.Dispose();
        var started = Stopwatch.GetTimestamp();
        export.Dispose();

        // The SDK alone would wait for 5 seconds.
        Assert.InRange(Stopwatch.GetElapsedTime(started).TotalSeconds, 0, 4.5);
    }

    [Fact]
    public async Task Shutdown_sends_the_queued_spans()
    {
        // The shutdown waits for only a second, which JIT compilation of the first export could use up.
        using (await StartExportAsync())
            await FlushAsync();

        using (await StartExportAsync("OTEL_BSP_SCHEDULE_DELAY=600000"))
            Spans.Start("push")!.Dispose();

        await Collector.WaitForAsync(span => span.Name == "push");
        Assert.Single(Collector.Spans, span => span.Name == "push");
    }

    [Fact]
    public async Task Failing_export_is_logged_once()
    {
        Collector.Respond = context => Task.FromResult(context.Response.StatusCode = 503);
        using var export = await StartExportAsync($"OTEL_EXPORTER_OTLP_ENDPOINT={Collector.Url}/s3cret");

        for (var i = 0; i < 3; i++)
            await FlushAsync();

        var line = Assert.Single(Log.Lines);
        Assert.Contains($"Failed to export spans to {Collector.Url},", line, StringComparison.Ordinal);
    }
}
