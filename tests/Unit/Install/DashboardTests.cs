using System.Text.RegularExpressions;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.Docs;

namespace GitOpsKafka.Tests.Unit.Install;

/// <summary>Checks the Grafana dashboards. An end-to-end test runs their queries in Prometheus.</summary>
public sealed partial class DashboardTests
{
    /// <summary>The JMX exporter adds these to the metrics of its rules.</summary>
    private static readonly string[] JvmMetrics =
    [
        "jvm_gc_collection_seconds_sum",
        "jvm_memory_used_bytes",
        "process_cpu_seconds_total",
    ];

    public static TheoryData<string> Files =>
        [.. Directory.GetFiles(GrafanaDashboard.Folder, "*.json").Select(file => Path.GetFileName(file))];

    [Theory]
    [MemberData(nameof(Files))]
    public async Task Every_metric_is_exported(string file)
    {
        var dashboard = Read(file);
        var exported = MetricsPage.SeriesNames(await ProcessInventory.GetAsync()).Concat(JvmMetrics);
        var jmxNames = JmxRuleName()
            .Matches(JmxRules.Kafka)
            .Select(match => $"^{match.Groups["name"].Value.Replace("$1", "[a-z]+", StringComparison.Ordinal)}$")
            .ToList();

        var used = QueriesOf(dashboard).SelectMany(query => MetricName().Matches(query)).Select(match => match.Value);

        Assert.NotEmpty(used);
        Assert.All(used.Except(exported, StringComparer.Ordinal), name =>
            Assert.Contains(jmxNames, pattern => Regex.IsMatch(name, pattern, RegexOptions.NonBacktracking))
        );
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Queries_use_only_the_variables_of_the_dashboard(string file)
    {
        var dashboard = Read(file);
        var names = dashboard.Variables.Select(variable => variable["name"]!.ToString()).ToList();
        var values = names.Append("__rate_interval").ToDictionary(name => name, _ => "1m");

        Assert.Equal(["datasource", "namespace", "cluster"], names.Take(3));
        Assert.All(dashboard.VariableQueries, variable => Assert.NotEmpty(variable.Label));
        Assert.All(QueriesOf(dashboard), query =>
            Assert.DoesNotContain('$', GrafanaDashboard.Interpolate(query, values))
        );
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Every_panel_has_a_description_a_unit_and_the_selected_data_source(string file)
    {
        var dashboard = Read(file);

        Assert.Equal(Path.GetFileNameWithoutExtension(file), (string?)dashboard.Model["uid"]);
        Assert.Distinct(dashboard.Model["panels"]!.AsArray().Select(panel => (int)panel!["id"]!));
        Assert.All(dashboard.Panels, panel =>
        {
            Assert.NotEmpty(panel["description"]!.ToString());
            Assert.NotEmpty(panel["fieldConfig"]!["defaults"]!["unit"]!.ToString());
            Assert.All(panel["targets"]!.AsArray().Append(panel), item =>
                Assert.Equal("${datasource}", (string?)item!["datasource"]!["uid"])
            );
        });
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Kustomization_has_the_dashboard(string file) =>
        Assert.Contains(
            $"{{name: {Path.GetFileNameWithoutExtension(file)}-dashboard, files: [{file}]}}",
            File.ReadAllText(Path.Combine(GrafanaDashboard.Folder, "kustomization.yaml")),
            StringComparison.Ordinal
        );

    private static GrafanaDashboard Read(string file) =>
        new(File.ReadAllText(Path.Combine(GrafanaDashboard.Folder, file)));

    private static IEnumerable<string> QueriesOf(GrafanaDashboard dashboard) =>
        [
            .. dashboard.PanelQueries.Select(panel => panel.Query),
            .. dashboard.AnnotationQueries,
            .. dashboard.VariableQueries.Select(variable => variable.Selector),
        ];

    /// <summary>Matches names with at least two underscores, except functions, variables and label values.</summary>
    [GeneratedRegex("""(?<![\w$]|=")[a-z]+(?:_[a-z0-9]+){2,}(?![\w(])""")]
    private static partial Regex MetricName();

    [GeneratedRegex(@"^ +name: (?<name>\S+)$", RegexOptions.Multiline)]
    private static partial Regex JmxRuleName();
}
