using System.Diagnostics.Metrics;
using System.Text.RegularExpressions;
using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Applying;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Webhook.Certificates;
using GitOpsKafka.Webhook.Serving;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Lag;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Mirrors;
using GitOpsKafka.Worker.Scheduling;
using GitOpsKafka.Worker.Sla;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Install;

/// <summary>
/// Checks the metric and loop names that alerts and docs use. The promtool tests in <c>manifests/monitoring</c> cover
/// the behavior of the alerts.
/// </summary>
public sealed partial class AlertTests
{
    private const string Rules = "manifests/monitoring/rules.yaml";

    /// <summary>An alert on a metric that no process exports never fires.</summary>
    [Theory]
    [InlineData(Rules)]
    [InlineData("docs/guides/audit-log.md")]
    [InlineData("docs/guides/monitoring.md")]
    [InlineData("docs/troubleshooting.md")]
    [InlineData("docs/guides/production.md")]
    public async Task Every_referenced_metric_is_exported(string file)
    {
        await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = services.GetRequiredService<IMeterFactory>();
        var exported = LagGauges.All.Select(gauge => gauge.Name).ToHashSet(StringComparer.Ordinal);
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == meters)
                exported.Add(PrometheusName(instrument));
        };
        listener.Start();
        _ = new BusMetrics(meters);
        _ = new LoopSupervisor(meters, TimeProvider.System, NullLogger<LoopSupervisor>.Instance);
        _ = new MirrorMetrics(meters);
        _ = new WorkQueueMetrics(meters, TimeProvider.System);
        _ = new HealthMetrics(
            meters,
            new WatchCaches([], api: null!, TimeProvider.System, new Random(1), NullLoggerFactory.Instance)
        );
        _ = new SlaMetrics(meters, new ProbeRecorder(TimeProvider.System));
        _ = new CertificateMetrics(meters, TimeProvider.System);
        _ = new AdmissionMetrics(
            meters,
            new ServingCertificate(TimeProvider.System),
            new AdmissionAuditQueue(NullLogger<AdmissionAuditQueue>.Instance)
        );
        _ = new StatusRejectionReporter(
            new KubernetesEventAuthor("reconciler", "reconciler-0"),
            meters,
            TimeProvider.System,
            NullLogger<StatusRejectionReporter>.Instance
        );
        SourceMetrics.Register(new TrackedSources(), meters);
        JobGauges.Register(meters, job: null);

        var referenced = MetricNames()
            .Matches(Read(file))
            .Select(match => match.Value)
            .Distinct(StringComparer.Ordinal)
            .ToList();

        Assert.NotEmpty(referenced);
        Assert.Empty(referenced.Except(exported, StringComparer.Ordinal));
    }

    /// <summary>The alerts detect a missing process by the absence of the metric of these loops.</summary>
    [Theory]
    [InlineData(nameof(HealthLoop))]
    [InlineData(nameof(ReconcileLoop))]
    public void Absence_alerts_name_existing_loops(string loop) =>
        Assert.Contains(
            $"absent(gitopskafka_loop_failures_total{{loop=\"{loop}\"}})",
            Read(Rules),
            StringComparison.Ordinal
        );

    private static string Read(string file) => File.ReadAllText(Path.Combine(Checkout.Root, file));

    /// <summary>Returns the name that Prometheus sees, including the unit and the suffix of counters.</summary>
    private static string PrometheusName(Instrument instrument) =>
        instrument.Name.Replace('.', '_')
        + (instrument.Unit == "s" ? "_seconds" : "")
        + (instrument.GetType().Name.Contains("Counter", StringComparison.Ordinal) ? "_total" : "");

    [GeneratedRegex(@"\b(gitopskafka|kafka_consumergroup|kafka_topic_partition)_[a-z0-9_]+")]
    private static partial Regex MetricNames();
}
