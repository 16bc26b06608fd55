using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Writes problems as SARIF 2.1.0, which code hosts display next to the lines of a pull request. Pure. Source:
/// https://docs.oasis-open.org/sarif/sarif/v2.1.0/sarif-v2.1.0.html.
/// </summary>
internal static class SarifWriter
{
    /// <param name="folder">
    /// The folder that file names are relative to, as a path from the repository root, such as <c>platform</c>; empty
    /// for the root. Code hosts resolve paths from the root.
    /// </param>
    public static string Write(ManifestReport report, string version, string folder)
    {
        var fingerprints = new Fingerprints(report);
        var rules = report
            .Problems.Select(problem => problem.Error.RuleId)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .ToList();
        var log = new JsonObject
        {
            ["$schema"] = "https://json.schemastore.org/sarif-2.1.0.json",
            ["version"] = "2.1.0",
            ["runs"] = new JsonArray(
                new JsonObject
                {
                    ["tool"] = new JsonObject
                    {
                        ["driver"] = new JsonObject
                        {
                            ["name"] = "gitopskafka",
                            ["semanticVersion"] = version,
                            ["rules"] = new JsonArray([.. rules.Select(SarifRules.Of)]),
                        },
                    },
                    ["columnKind"] = "utf16CodeUnits",
                    ["results"] = new JsonArray([
                        .. report.Problems.Select(problem =>
                            Result(
                                problem,
                                Location(problem, folder),
                                rules.IndexOf(problem.Error.RuleId),
                                fingerprints.Next(problem)
                            )
                        ),
                    ]),
                }
            ),
        };
        return DocumentSerializer.Json(log);
    }

    // primaryLocationLineHash is omitted: GitHub computes it from the line itself, and warns about any other value.
    private static JsonObject Result(Problem problem, JsonObject location, int ruleIndex, string fingerprint) =>
        new()
        {
            ["ruleId"] = problem.Error.RuleId,
            ["ruleIndex"] = ruleIndex,
            ["level"] = problem.Severity,
            ["message"] = new JsonObject { ["text"] = SarifMessage.Escape(problem.Text) },
            ["locations"] = new JsonArray(new JsonObject { ["physicalLocation"] = location }),
            ["partialFingerprints"] = new JsonObject { ["gitopskafkaField/v1"] = fingerprint },
        };

    // GitHub cannot display a finding without a line, so a problem with the whole file is reported on line 1.
    private static JsonObject Location(Problem problem, string folder) =>
        new()
        {
            ["artifactLocation"] = new JsonObject { ["uri"] = FileUri(problem.Error.File, folder) },
            ["region"] = new JsonObject
            {
                ["startLine"] = Math.Max(1, problem.Error.Line),
                ["startColumn"] = Math.Max(1, problem.Error.Column),
            },
        };

    private static string FileUri(string file, string folder) =>
        file.StartsWith('/')
            ? "file://" + EscapePath(file)
            : EscapePath(
                Path.GetRelativePath("/", Path.Combine("/", folder, file)).Replace(Path.DirectorySeparatorChar, '/')
            );

    private static string EscapePath(string path) => string.Join('/', path.Split('/').Select(Uri.EscapeDataString));
}
