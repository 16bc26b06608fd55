using System.Diagnostics.Metrics;
using static GitOpsKafka.Tests.Unit.Docs.MarkdownPage;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/metrics.md</c> from the instruments that the processes create.</summary>
internal static class MetricsPage
{
    private const string Cluster = "`namespace`, `cluster`";

    /// <summary>The heading of each group of metrics, by the second segment of their names.</summary>
    private static readonly Dictionary<string, string> Headings = new(StringComparer.Ordinal)
    {
        ["bus"] = "Event topic (all processes)",
        ["certificate"] = "Clusters and resources (worker)",
        ["cluster"] = "Clusters and resources (worker)",
        ["resources"] = "Clusters and resources (worker)",
        ["kubernetes"] = "Kubernetes API (all processes)",
        ["lease"] = "Leader election (reconciler and worker)",
        ["loop"] = "Control loops (reconciler and worker)",
        ["source"] = "Git sources (reconciler)",
        ["webhook"] = "Admission (webhook)",
    };

    /// <summary>An instrument does not declare its labels, so they are listed here.</summary>
    private static readonly Dictionary<string, string> Labels = new(StringComparer.Ordinal)
    {
        ["certificate.expiry"] =
            $"{Cluster}, `certificate` (`cluster-ca`, `clients-ca`, "
            + "`gitopskafka-operator`, or the name of a pod or listener)",
        ["cluster.condition"] = $"{Cluster}, `condition`, `status` (`True`, `False`, `Unknown`)",
        ["cluster.disk.used.ratio"] = $"{Cluster}, `node`",
        ["cluster.nodes"] = $"{Cluster}, `state` (`ready`, `unready`)",
        ["cluster.partitions"] = $"{Cluster}, `state` (`all`, `offline`, `under_min_isr`, `under_replicated`)",
        ["cluster.voter.lag"] = $"{Cluster}, `node`",
        ["kubernetes.requests"] =
            "`verb`, `resource`, `status` (the HTTP status code, or `0` if there was no response)",
        ["lease.held"] = "`lease`",
        ["loop.failures"] = "`loop`",
        ["resources"] = "`kind`, `ready` (`true`, `false`, or `unknown` during a change or before the first status)",
        ["source.failures"] = "`namespace`, `source`",
        ["source.looks"] = "`namespace`, `source`",
        ["source.ready"] = "`namespace`, `source`",
        ["source.resources"] = "`namespace`, `source`",
        ["webhook.duration"] = "`operation`, `webhook`",
        ["webhook.requests"] = "`operation`, `kind`, `allowed`, `dry_run`, `webhook`",
        ["webhook.unreadable"] = "`code` (the HTTP status code)",
        ["webhook.violations"] = "`rule`, `severity` (`deny`, `warn`)",
    };

    public static string Generate(ProcessInventory inventory)
    {
        Assert.Empty(Labels.Keys.Except(inventory.Instruments.Select(ShortName)));
        var page = new MarkdownPage("Metrics", nameof(MetricsPage));
        page.Add(
            """
            Each process serves its metrics at `/metrics`. [Monitoring](../guides/monitoring.md) explains how to scrape
            them and which alerts to load. A histogram has the series `_bucket`, `_sum` and `_count`. A counter may be
            absent until its first increment.
            """
        );
        foreach (var group in inventory.Instruments.GroupBy(instrument => Headings[instrument.Name.Split('.')[1]]))
        {
            page.Add($"## {group.Key}");
            page.AddTable(["Metric", "Type", "Unit", "Labels", "Description"], group.Select(Row));
        }

        return page.ToString();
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
            ['{', .. var counted, '}'] => $"{counted}s",
            _ => throw new InvalidOperationException($"add the Prometheus suffix of the unit {instrument.Unit}"),
        };
}
