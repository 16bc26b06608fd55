using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Reconciler.Git;
using static GitOpsKafka.Tests.Unit.Docs.ProductCode;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>
/// Fills the tables of <c>docs/limits.md</c> with the values in the code. The prose is written manually.
/// </summary>
internal static class LimitsPage
{
    /// <summary>
    /// Replaces the second cell of each table row. Every row must have a value, and every value a row.
    /// </summary>
    public static string WithCurrentValues(string page)
    {
        var values = Values();
        var lines = page.Split('\n');
        for (var i = 0; i < lines.Length; i++)
        {
            var isHeader = i + 1 < lines.Length && lines[i + 1].StartsWith("|-", StringComparison.Ordinal);
            if (isHeader || !lines[i].StartsWith("| ", StringComparison.Ordinal))
                continue;

            var cells = lines[i].Split('|');
            Assert.True(
                values.Remove(cells[1].Trim(), out var value),
                $"Add '{cells[1].Trim()}' to {nameof(LimitsPage)}."
            );
            cells[2] = $" {value} ";
            lines[i] = string.Join('|', cells);
        }

        Assert.Empty(values.Keys);
        return string.Join('\n', lines);
    }

    /// <summary>Formats a size in the largest binary unit that divides it.</summary>
    public static string Size(long bytes)
    {
        if (bytes % (1 << 30) == 0)
            return $"{bytes >> 30} GiB";
        if (bytes % (1 << 20) == 0)
            return $"{bytes >> 20} MiB";
        return bytes % (1 << 10) == 0 ? $"{bytes >> 10} KiB" : $"{Count(bytes)} bytes";
    }

    private static string Count(long count) => count.ToString("N0", CultureInfo.InvariantCulture);

    private static Dictionary<string, string> Values()
    {
        var git = new GitSourceOptions();
        var manifests = ManifestLimits.Default;
        return new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["Size of a manifest file"] = Size(git.MaxFileBytes),
            ["Size of all manifest files"] = Size(git.MaxTotalBytes),
            ["Manifest files"] = Count(git.MaxFiles),
            ["Other files and folders"] = Count(Number("ManifestTree.MaxOtherEntries")),
            ["Nested folders"] = Count(Number("ManifestTree.MaxDepth")),
            ["Size of a fetch"] = Size(git.MaxFetchBytes),
            ["Standard input of the CLI"] = Size(CliLimits.ForStandardInput(manifests).MaxFileBytes),
            ["Time of one render"] = GoDuration.Format(git.RenderTimeout),
            ["Memory of one render (Linux only)"] = Size(git.MaxRenderMemoryBytes),
            ["Input of one render"] = $"{Count(git.MaxFiles)} files and {Size(git.MaxTotalBytes)}",
            ["Rendered output and plain manifests of a source"] = Size(git.MaxTotalBytes),
            ["Kustomizations and charts in a source"] = Count(Number("RenderSelection.MaxJobs")),
            ["Size of a kustomization file"] = Size(Number("RenderMarker.MaxBytes")),
            ["Size of a Schema with its file, as JSON"] = Size(Number("ManifestLimits.MaxResourceBytes")),
            ["All schema files of a source"] = Size(git.MaxTotalBytes),
            ["Size of a `.sourceignore` file"] = Size(Number("IgnoreRules.MaxBytes")),
            ["`.sourceignore` patterns for one folder"] = Count(Number("IgnoreRules.MaxPatterns")),
            ["Size of a `.json` file that is inspected"] = Size(Number("JsonFiles.MaxBytes")),
            ["Documents in a file"] = Count(manifests.MaxDocuments),
            ["Values written in one document, such as a `List`"] = Count(manifests.MaxDocumentNodes),
            ["Values in one resource, with aliases expanded"] = Count(manifests.MaxNodes),
            ["Characters in one resource, with aliases expanded"] = Count(manifests.MaxResourceCharacters),
            ["Nested objects and lists"] = Count(manifests.MaxDepth),
            ["Values that aliases add to one file, and to all files of a revision"] = Count(manifests.MaxAliasNodes),
            ["Size of one resource as JSON"] = Size(Number("PolicyGate.MaxManifestBytes")),
            ["Syntax and schema problems of one file"] = Count(manifests.MaxErrors),
            ["A revision in the reconciler"] = Count(Number("ManifestTree.MaxProblems")),
            ["An audit event"] = Count(Number("ReconcilerEvents.MaxListedErrors")),
            ["`validate`"] = Count(CliLimits.MaxProblems),
            ["Events in the audit index"] = Count(AuditIndexOptions.DefaultMaxEvents),
            ["Compressed events in the scratch directory"] = Size(AuditIndexLimits.DefaultMaxScratchBytes),
        };
    }
}
