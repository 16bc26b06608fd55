using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.TestCluster;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

[Collection(ProcessTelemetryCollection.Name)]
public sealed class OperationsTests
{
    /// <summary>The conditions alone produce a dozen series for each cluster.</summary>
    [Fact]
    public async Task Metrics_endpoint_exports_the_series_of_hundreds_of_clusters()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddOperations();
        await using var process = builder.Build();
        process.MapOperations();
        await process.StartAsync();
        process
            .Services.GetRequiredService<IMeterFactory>()
            .Create("GitOpsKafka.OperationsTests")
            .CreateObservableGauge("gitopskafka.cluster.sample", () =>
                Enumerable
                    .Range(0, 5_000)
                    .Select(number => new Measurement<int>(
                        1,
                        new KeyValuePair<string, object?>("cluster", $"preview-{number}")
                    ))
            );

        using var client = new HttpClient();
        var metrics = PrometheusText.Parse(
            await client.GetStringAsync(new Uri(new Uri(process.Urls.First()), "/metrics"))
        );

        Assert.Equal(5_000, metrics.Families["gitopskafka_cluster_sample"].Samples.Count);
    }
}
