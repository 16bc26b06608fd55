using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Metrics;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>
/// Adds the operational endpoints of a process: <c>/healthz</c>, <c>/readyz</c> and, for Prometheus, <c>/metrics</c>.
/// </summary>
public static class Operations
{
    /// <summary>
    /// The maximum number of series of one metric since the process started, including those of deleted resources. The
    /// SDK's default of 2,000 is enough for only 166 clusters. Source:
    /// https://github.com/open-telemetry/opentelemetry-dotnet/tree/main/docs/metrics#cardinality-limits.
    /// </summary>
    private const int MaxSeriesPerMetric = 10_000;

    public static IServiceCollection AddOperations(this IServiceCollection services)
    {
        // Probes and scrapes arrive every few seconds, and ASP.NET Core would log six lines for each.
        services.AddLogging(logging => logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning));
        services
            .AddOpenTelemetry()
            .WithMetrics(metrics =>
                metrics
                    .AddMeter("GitOpsKafka.*")
                    .AddView(
                        "gitopskafka.cluster.*",
                        new MetricStreamConfiguration { CardinalityLimit = MaxSeriesPerMetric }
                    )
                    .AddView(
                        "gitopskafka.certificate.*",
                        new MetricStreamConfiguration { CardinalityLimit = MaxSeriesPerMetric }
                    )
                    .AddPrometheusExporter()
            );
        return services;
    }

    public static void MapOperations(this WebApplication application)
    {
        application.MapGet("/healthz", static () => Results.Text("ok"));
        application.MapGet("/readyz", static (IEnumerable<ReadinessCheck> checks) =>
            checks
                .Select(check => (check.Name, Failure: check.GetFailure()))
                .Where(check => check.Failure is not null)
                .ToList()
                is { Count: > 0 } failing
                ? Results.Text(
                    string.Join('\n', failing.Select(check => $"{check.Name}: {check.Failure}")),
                    statusCode: StatusCodes.Status503ServiceUnavailable
                )
                : Results.Text("ok")
        );
        application.MapPrometheusScrapingEndpoint();
    }
}
