using System.Diagnostics.Metrics;
using GitOpsKafka.Worker.Clusters.Lag;
using static GitOpsKafka.Tests.Unit.Docs.MarkdownPage;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/metrics.md</c> from the instruments that the processes create.</summary>
internal static class MetricsPage
{
    private const string Cluster = "`namespace`, `cluster`";

    /// <summary>The heading of each group of metrics, by the second segment of their names.</summary>
    private static readonly Dictionary<string, string> Headings = new(StringComparer.Ordinal)
    {
        ["backup"] = "Backups (backup pods)",
        ["bus"] = "Event topic (reconciler, worker and webhook)",
        ["canary"] = "Canary (worker)",
        ["certificate"] = "Clusters and resources (worker)",
        ["change"] = "Changes (worker)",
        ["changes"] = "Changes (worker)",
        ["cluster"] = "Clusters and resources (worker)",
        ["console"] = "Console",
        ["resources"] = "Clusters and resources (worker)",
        ["kubernetes"] = "Kubernetes API (reconciler, worker and webhook)",
        ["lease"] = "Leader election (reconciler and worker)",
        ["loop"] = "Control loops (reconciler, worker and backup pods)",
        ["mirror"] = "Clusters and resources (worker)",
        ["reconcile"] = "Git sources (reconciler)",
        ["restore"] = "Restores (restore pods)",
        ["sla"] = "Service levels (worker)",
        ["source"] = "Git sources (reconciler)",
        ["webhook"] = "Admission (webhook)",
        ["workqueue"] = "Work queue (worker)",
    };

    /// <summary>An instrument does not declare its labels, so they are listed here.</summary>
    private static readonly Dictionary<string, string> Labels = new(StringComparer.Ordinal)
    {
        ["backup.faults"] = "`reason`",
        ["canary.broker.covered"] = $"{Cluster}, `broker`",
        ["canary.end.to.end.latency"] = $"{Cluster}, `broker`",
        ["canary.lost.records"] = $"{Cluster}, `broker`",
        ["canary.probes"] = $"{Cluster}, `broker`, `outcome` (`success`, `failure`)",
        ["canary.produce.latency"] = $"{Cluster}, `broker`",
        ["certificate.expiry"] =
            $"{Cluster}, `certificate` (`cluster-ca`, `clients-ca`, "
            + "`gitopskafka-operator`, or the name of a pod or listener)",
        ["change.duration"] = "`kind`",
        ["changes"] = "`kind`, `outcome` (`applied`, `unchanged`, `superseded`, `failed`)",
        ["cluster.automatic_action"] =
            $"{Cluster}, `feature` (`SelfHealing`, `VolumeGrowth`, `Rebalancing`), "
            + "`state` (`Pending`, `Waiting`, `Recommended`)",
        ["cluster.condition"] = $"{Cluster}, `condition`, `status` (`True`, `False`, `Unknown`)",
        ["cluster.disk.until_full"] = $"{Cluster}, `node`",
        ["cluster.disk.used.ratio"] = $"{Cluster}, `node`",
        ["cluster.nodes"] = $"{Cluster}, `state` (`ready`, `unready`)",
        ["cluster.partitions"] = $"{Cluster}, `state` (`all`, `offline`, `under_min_isr`, `under_replicated`)",
        ["cluster.voter.lag"] = $"{Cluster}, `node`",
        ["console.access_reviews"] = "`result` (`allowed`, `denied`, `error`)",
        ["console.logins"] = "`result` (`success`, `failure`)",
        ["console.requests"] = "`code` (the HTTP status code)",
        ["kubernetes.requests"] =
            "`verb`, `resource`, `status` (the HTTP status code, or `0` if there was no response)",
        ["kubernetes.status.rejections"] = "`kind`",
        ["lease.held"] = "`lease`",
        ["loop.failures"] = "`loop`",
        ["mirror.gaps"] = "`namespace`, `mirror`",
        ["resources"] = "`kind`, `ready` (`true`, `false`, or `unknown` during a change or before the first status)",
        ["restore.records"] = "`state` (`planned`, `restored`)",
        ["sla.availability.ratio"] = Cluster,
        ["sla.burn.rate"] = $"{Cluster}, `objective`, `window` (`5m`, `30m`, `1h`, `6h`, `3d`)",
        ["sla.change.paused"] = Cluster,
        ["sla.error.budget.remaining.ratio"] = $"{Cluster}, `objective` (`availability`, `latency`)",
        ["sla.latency.p99"] = Cluster,
        ["sla.objective.availability.ratio"] = Cluster,
        ["sla.objective.latency.p99"] = Cluster,
        ["sla.recent.lost.records"] = Cluster,
        ["sla.recent.probes"] = Cluster,
        ["source.failures"] = "`namespace`, `source`",
        ["source.feedback"] =
            "`namespace`, `source`, `channel` (`commit_status`, `notification`), "
            + "`result` (`delivered`, `failed`, `dropped`)",
        ["source.looks"] = "`namespace`, `source`",
        ["source.missing.resources"] =
            "`namespace`, `source`, `resource_namespace`, `kind`, "
            + "`reason` (`ResourceDeleted`, `ResourceNotCreated`, or the reason of a block)",
        ["source.unready.resources"] =
            "`namespace`, `source`, `resource_namespace`, `kind`, "
            + "`state` (`progressing`, `failing`, `unknown`, `terminating`)",
        ["source.ready"] = "`namespace`, `source`",
        ["source.resources"] = "`namespace`, `source`",
        ["webhook.duration"] = "`operation`, `webhook`",
        ["webhook.requests"] = "`operation`, `kind`, `allowed`, `dry_run`, `webhook`",
        ["webhook.unreadable"] = "`code` (the HTTP status code)",
        ["webhook.violations"] = "`rule`, `severity` (`deny`, `warn`)",
        ["workqueue.depth"] = "`loop`",
        ["workqueue.longest.running"] = "`loop`",
        ["workqueue.queue.duration"] = "`loop`",
        ["workqueue.retries"] = "`loop`",
        ["workqueue.work.duration"] = "`loop`",
    };

    public static string Generate(ProcessInventory inventory)
    {
        Assert.Empty(Labels.Keys.Except(inventory.Instruments.Select(ShortName)));
        Assert.Empty(MetricNotes.ByHeading.Keys.Except(Headings.Values));
        var page = new MarkdownPage("Metrics", nameof(MetricsPage));
        page.Add(
            """
            Each process serves its metrics at `/metrics`. [Monitoring](../guides/monitoring.md) explains how to scrape
            them and which alerts to load. A histogram has the series `_bucket`, `_sum` and `_count`. A counter may be
            absent until its first increment.

            The webhook and the console serve `/metrics`, `/healthz` and `/readyz` on port 8081, which is named
            `health`. The other processes use port 8080, which is named `http`.
            """
        );
        foreach (var group in inventory.Instruments.GroupBy(instrument => Headings[instrument.Name.Split('.')[1]]))
        {
            page.Add($"## {group.Key}");
            page.AddTable(["Metric", "Type", "Unit", "Labels", "Description"], group.Select(Row));
            if (MetricNotes.ByHeading.TryGetValue(group.Key, out var notes))
                page.Add(notes);
        }

        page.Add("## Consumer lag (worker)");
        page.Add("[Consumer lag](../guides/monitoring.md#consumer-lag) explains how to configure these gauges.");
        page.AddTable(
            ["Metric", "Labels", "Description"],
            LagGauges.All.Select(gauge => new[] { Code(gauge.Name), Code(gauge.Labels), gauge.Help })
        );
        page.Add(MetricNotes.ConsumerLag);
        page.Add("## Traces");
        page.Add(MetricNotes.Traces);
        return page.ToString();
    }

    /// <summary>Returns the names of all series that Prometheus can scrape from the processes.</summary>
    public static IEnumerable<string> SeriesNames(ProcessInventory inventory)
    {
        var names =
            from instrument in inventory.Instruments
            from suffix in TypeOf(instrument) == "histogram" ? new[] { "_bucket", "_sum", "_count" } : [""]
            select PrometheusName(instrument) + suffix;
        return names.Concat(LagGauges.All.Select(gauge => gauge.Name));
    }

    private static string[] Row(Instrument instrument) =>
        [
            Code(PrometheusName(instrument)),
            TypeOf(instrument),
            UnitOf(instrument),
            Labels.GetValueOrDefault(ShortName(instrument), ""),
            FromPlainText(instrument.Description ?? "").TrimEnd('.'),
        ];

    private static string ShortName(Instrument instrument) => instrument.Name["gitopskafka.".Length..];

    private static string PrometheusName(Instrument instrument) =>
        instrument.Name.Replace('.', '_')
        + (instrument.Unit == "s" ? "_seconds" : "")
        + (TypeOf(instrument) == "counter" ? "_total" : "");

    private static string TypeOf(Instrument instrument) =>
        instrument.GetType().Name.Split('`')[0] switch
        {
            "Counter" or "ObservableCounter" => "counter",
            "Histogram" => "histogram",
            _ => "gauge",
        };

    private static string UnitOf(Instrument instrument) =>
        instrument.Unit switch
        {
            null => "",
            "s" => "seconds",
            "1" => "ratio, from 0 to 1",
            "{retry}" => "retries",
            ['{', .. var counted, '}'] => $"{counted}s",
            _ => throw new InvalidOperationException($"add the Prometheus suffix of the unit {instrument.Unit}"),
        };
}
