using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using OpenTelemetry.Metrics;

namespace GitOpsKafka.Clients.Hosting;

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

    private static readonly string[] MetricsPerResource =
    [
        "gitopskafka.cluster.*",
        "gitopskafka.certificate.*",
        "gitopskafka.source.*",
    ];

    public static IServiceCollection AddOperations(this IServiceCollection services)
    {
        // Probes and scrapes arrive every few seconds, and ASP.NET Core would log six lines for each.
        services.AddLogging(logging => logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning));
        services
            .AddOpenTelemetry()
            .WithMetrics(metrics =>
            {
                metrics.AddMeter("GitOpsKafka.*");
                foreach (var name in MetricsPerResource)
                    metrics.AddView(name, new MetricStreamConfiguration { CardinalityLimit = MaxSeriesPerMetric });
                metrics.AddPrometheusExporter();
            });
        return services;
    }

    /// <summary>Adds a <see cref="ReadinessCheck"/> that queries a registered service.</summary>
    public static IServiceCollection AddReadinessCheck<TService>(
        this IServiceCollection services,
        string name,
        Func<TService, string?> getFailure
    )
        where TService : notnull =>
        services.AddSingleton(provider => new ReadinessCheck(name, () =>
            getFailure(provider.GetRequiredService<TService>())
        ));

    public static void MapOperations(this IEndpointRouteBuilder endpoints)
    {
        endpoints.MapGet("/healthz", static () => Results.Text("ok"));
        endpoints.MapGet("/readyz", CheckReadiness);
        endpoints.MapPrometheusScrapingEndpoint(
            path: null,
            meterProvider: null,
            configureBranchedPipeline: pipeline => pipeline.Use(GaugeExposition.InvokeAsync),
            optionsName: null
        );
    }

    /// <summary>Runs the readiness checks.</summary>
    /// <param name="exclude">The name of a check to skip, as in the API server's <c>/readyz</c>.</param>
    private static IResult CheckReadiness(IEnumerable<ReadinessCheck> checks, string? exclude)
    {
        var failures = new List<string>();
        foreach (var check in checks.Where(check => check.Name != exclude))
        {
            if (check.GetFailure() is { } failure)
                failures.Add($"{check.Name}: {failure}");
        }

        return failures.Count == 0
            ? Results.Text("ok")
            : Results.Text(string.Join('\n', failures), statusCode: StatusCodes.Status503ServiceUnavailable);
    }
}
