using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Computes fingerprints that identify the same problem across revisions. A fingerprint depends on the file, resource,
/// field and rule, never on the line. Identical problems are numbered. Not thread-safe; used for one report.
/// </summary>
internal sealed class Fingerprints(ManifestReport report)
{
    private readonly Dictionary<string, int> _counts = new(StringComparer.Ordinal);

    /// <summary>Returns the fingerprint of the next problem, such as <c>8d969eef6ecad3c2:1</c>.</summary>
    public string Next(Problem problem)
    {
        var subject = string.Join(
            '\n',
            problem.Error.File,
            report.DocumentOf(problem)?.Name,
            problem.Error.Path,
            problem.Error.RuleId
        );
        var hash = TextHash.Of(subject)[..16];
        var count = _counts.GetValueOrDefault(hash) + 1;
        _counts[hash] = count;
        return $"{hash}:{count}";
    }
}
