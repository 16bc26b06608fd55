using GitOpsKafka.Cli.Import.Writing;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary>Formats the report of an import as text. Pure.</summary>
internal static class ImportLines
{
    /// <param name="directory">The output directory as the user typed it.</param>
    public static IEnumerable<StyledLine> Of(ImportDocument report, string directory) =>
        [
            .. Summary(report, directory),
            .. Section("Not imported:", Tone.Warning, report.Omissions.Select(Describe)),
            .. Section(
                $"Invalid manifests. Fix each file, and then remove {ManifestRenderer.RejectedSuffix} from its name:",
                Tone.Error,
                report.Files.SelectMany(file => (file.Errors ?? []).Select(error => $"{file.Path}: {error}"))
            ),
            .. Section(
                "These files have other content and were kept. Pass --overwrite to replace them:",
                Tone.Warning,
                report.Files.Where(file => file.Outcome == FileOutcome.Kept).Select(file => file.Path)
            ),
            .. Section(
                "The server does not report these objects. Delete their manifests, or the mode Manage creates them:",
                Tone.Warning,
                report.Missing.Select(missing => $"{missing.Path}: {missing.Subject}")
            ),
            .. Section("Notes:", Tone.Strong, report.Notes),
            .. Section("Next steps:", Tone.Strong, report.NextSteps.SelectMany(Describe)),
        ];

    private static IEnumerable<StyledLine> Summary(ImportDocument report, string directory)
    {
        var kinds = report
            .Files.Where(file => file.Errors is null)
            .CountBy(file => file.Kind)
            .Select(kind => Print.Count(kind.Value, kind.Key))
            .DefaultIfEmpty("nothing");
        yield return StyledLine.Of(
            (report.DryRun ? "Would import " : "Imported ", Tone.Success),
            ($"{string.Join(", ", kinds)} into {directory}.", Tone.Plain)
        );
        var outcomes = report
            .Files.CountBy(file => file.Outcome)
            .OrderBy(outcome => outcome.Key)
            .Select(outcome => $"{outcome.Value} {outcome.Key.ToString().ToLowerInvariant()}");
        if (!report.Files.IsEmpty)
            yield return StyledLine.Plain(
                $"Files: {string.Join(", ", outcomes)}{(report.DryRun ? " (dry run)" : "")}."
            );
        if (report.Warnings > 0)
        {
            yield return StyledLine.Plain(
                $"The manifests have {Print.Count(report.Warnings, "warning")}. 'gitopskafka validate' lists them."
            );
        }
    }

    private static string Describe(Omission omission) =>
        $"{omission.Subject}: {(omission.Field is null ? "" : $"{omission.Field}: ")}{omission.Reason}";

    private static IEnumerable<string> Describe(NextStep step, int index) =>
        step.Command is null ? [$"{index + 1}. {step.Text}"] : [$"{index + 1}. {step.Text}", $"     {step.Command}"];

    private static List<StyledLine> Section(string heading, Tone tone, IEnumerable<string> entries)
    {
        var lines = entries.Select(entry => StyledLine.Plain("  " + entry)).ToList();
        return lines.Count == 0 ? [] : [StyledLine.Empty, StyledLine.Of((heading, tone)), .. lines];
    }
}
