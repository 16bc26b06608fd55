using System.Diagnostics.Metrics;
using System.Net;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

/// <summary>Tests <c>/metrics</c> with a gauge source and one counter of the OpenTelemetry SDK.</summary>
[Collection(ProcessTelemetryCollection.Name)]
public sealed class GaugeExpositionTests : IAsyncLifetime, IGaugeSource
{
    /// <summary>The first choice of Prometheus 3, which permits dots in names.</summary>
    private const string OpenMetrics = "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8";

    private static readonly GaugeFamily Lag = new("kafka_consumergroup_lag", "Unread records", ["consumergroup"]);

    private readonly WebApplication _process;
    private volatile string[] _groups = [];

    public GaugeExpositionTests()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddOperations().AddSingleton<IGaugeSource>(this);
        _process = builder.Build();
        _process.MapOperations();
    }

    public async Task InitializeAsync()
    {
        await _process.StartAsync();
        var meter = _process.Services.GetRequiredService<IMeterFactory>().Create("GitOpsKafka.GaugeExpositionTests");
        meter.CreateCounter<long>("gitopskafka.sample.wait", "s").Add(1);
    }

    public async Task DisposeAsync() => await _process.DisposeAsync();

    IEnumerable<GaugeSample> IGaugeSource.Collect() => _groups.Select(id => new GaugeSample(Lag, 9_007_199_254, [id]));

    [Theory]
    [InlineData(DecompressionMethods.None)]
    [InlineData(DecompressionMethods.GZip)]
    public async Task Series_follow_the_source_without_a_limit_or_scope_labels(DecompressionMethods compression)
    {
        foreach (var generation in new[] { "first", "second" })
        {
            _groups = [.. Enumerable.Range(0, 3000).Select(number => $"{generation}-{number}")];

            var metrics = PrometheusText.Parse(await ScrapeAsync("text/plain", compression));

            var samples = metrics.Families[Lag.Name].Samples;
            Assert.Equal(_groups, samples.Select(sample => Assert.Single(sample.Labels).Value));
            Assert.All(samples, sample => Assert.Equal(9_007_199_254, sample.Value));
            Assert.Contains("gitopskafka_sample_wait_seconds_total", metrics.Families.Keys);
        }

        _groups = [];
        Assert.DoesNotContain(Lag.Name, await ScrapeAsync("text/plain", compression), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Label_value_stays_text()
    {
        _groups = ["a\"} 1\nup{job=\"x\\", "grüße 🙂", ""];

        var metrics = PrometheusText.Parse(await ScrapeAsync("text/plain", DecompressionMethods.None));

        Assert.Equal(_groups, metrics.Families[Lag.Name].Samples.Select(sample => sample.Labels["consumergroup"]));
    }

    [Fact]
    public async Task OpenMetrics_response_has_the_same_names_and_ends_with_its_marker()
    {
        _groups = ["billing"];

        var text = await ScrapeAsync(OpenMetrics, DecompressionMethods.GZip);

        Assert.Contains(
            "\nkafka_consumergroup_lag{consumergroup=\"billing\"} 9007199254\n",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains("\ngitopskafka_sample_wait_seconds_total{", text, StringComparison.Ordinal);
        Assert.DoesNotContain("\n\n", text, StringComparison.Ordinal);
        Assert.EndsWith("\n# EOF\n", text, StringComparison.Ordinal);
    }

    private async Task<string> ScrapeAsync(string accept, DecompressionMethods compression)
    {
        using var client = new HttpClient(
            new SocketsHttpHandler { AutomaticDecompression = compression, UseProxy = false }
        );
        client.DefaultRequestHeaders.Accept.ParseAdd(accept);
        return await client.GetStringAsync(new Uri(new Uri(_process.Urls.First()), "/metrics"));
    }
}
