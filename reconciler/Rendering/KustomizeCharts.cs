using System.Text.RegularExpressions;
using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>Scans the <c>helmCharts</c> of a kustomization. Each chart must be in the repository.</summary>
internal static partial class KustomizeCharts
{
    /// <summary>Kustomize passes these fields to Helm as arguments or uses them in paths.</summary>
    private static readonly string[] ArgumentFields = ["name", "version", "releaseName", "namespace", "kubeVersion"];

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9._+-]*\z")]
    private static partial Regex PlainWord { get; }

    public static void Scan(KustomizeFile file, ManifestNode.Map kustomization)
    {
        var globals = kustomization.Field("helmGlobals");
        if (!file.CheckFields(globals, KustomizeFields.HelmGlobals))
            return;
        foreach (var chart in kustomization.Field("helmCharts").Items())
        {
            if (file.CheckFields(chart, KustomizeFields.HelmChart) && HasPlainArguments(file, chart))
                ScanChart(file, chart, globals.Text("chartHome") ?? "charts");
        }
    }

    private static bool HasPlainArguments(KustomizeFile file, ManifestNode chart)
    {
        var field = ArgumentFields.FirstOrDefault(name => chart.Text(name) is { } text && !PlainWord.IsMatch(text));
        if (field is null)
            return true;
        file.Forbid(
            $"{field} must start with a letter or digit and contain only letters, digits and . _ + -",
            chart.Field(field)!
        );
        return false;
    }

    private static void ScanChart(KustomizeFile file, ManifestNode chart, string home)
    {
        var name = chart.Text("name");
        var isVersioned = chart.Text("version") is not null && chart.Text("repo") is not null;
        var path = isVersioned ? $"{home}/{name}-{chart.Text("version")}/{name}" : $"{home}/{name}";
        var lookup = PathLookup.Of(file.Folder, path);
        if (lookup.Entry?.Child(RenderMarker.Chart) is null)
        {
            file.Forbid(
                $"there is no chart at {path} in the repository, and rendering has no network access: "
                    + "commit the chart there, or set helmGlobals.chartHome",
                chart
            );
            return;
        }

        file.Job.RunsHelm = true;
        file.Job.AddLinks(lookup);
        file.Job.IncludedFolders.Add(lookup.Entry.Path);
        ChartScan.AddChart(file.Job, lookup.Entry);
        file.AddFile(chart.Text("valuesFile") ?? $"{path}/values.yaml", chart.Field("valuesFile") ?? chart);
        foreach (var values in chart.Field("additionalValuesFiles").Scalars())
        {
            // Helm parses --values as CSV, so a comma would start a second path or URL.
            if ($"{file.Folder.Path}/{values.Text}".AsSpan().ContainsAny(',', '"'))
                file.Forbid("the path of a values file must not contain a comma or a quote: rename it", values);
            else
                file.AddFile(values.Text, values);
        }
    }
}
