using System.Runtime.CompilerServices;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>
/// Runs the product's parser and rules on a commit, without any server. Generators use it to choose edits, and it is
/// no oracle. It does not know the denials that depend on a status. Thread-safe.
/// </summary>
internal static class EditValidator
{
    private static readonly Commit AnyCommit = new(
        ResourceKey.Of("GitSource", "gitopskafka", "platform"),
        "https://git.test/platform.git",
        "main",
        new string('0', 40),
        "Ada",
        "Ada",
        "Edit a field",
        new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero),
        Sequence: 0
    );

    /// <summary>The sets that derive from one another share the text of each file that is unchanged.</summary>
    private static readonly ConditionalWeakTable<string, ManifestFile> ParsedFiles = [];

    private static readonly ConditionalWeakTable<ManifestSet, Revision> Revisions = [];

    /// <summary>Most commits differ from the previous one in one resource. A reader is not thread-safe.</summary>
    private static readonly ThreadLocal<IncrementalRevisionReader> Reader = new(() => new IncrementalRevisionReader());

    /// <param name="live">The manifests that are applied, or null for a new installation.</param>
    public static EditResult Check(ManifestSet? live, ManifestSet next)
    {
        var revision = Revisions.GetValue(next, Read);
        if (!revision.IsValid)
            return new EditResult(EditOutcome.Invalid, [.. revision.Errors.Select(error => error.ToString())]);

        var denials = live is null ? [] : FindDenials(live, revision).ToList();
        return new EditResult(denials.Count == 0 ? EditOutcome.Accepted : EditOutcome.Denied, [.. denials])
        {
            WarningRules = [.. revision.Warnings.Select(warning => warning.RuleId)],
        };
    }

    private static Revision Read(ManifestSet set) =>
        Reader.Value!.Read(AnyCommit, [.. Parse(set).OrderBy(file => file.File, StringComparer.Ordinal)]);

    private static IEnumerable<string> FindDenials(ManifestSet live, Revision revision)
    {
        var related = new RelatedResourceSet(revision.Resources.Values.Select(next => next.Value), isComplete: true);
        foreach (var old in Parse(live).SelectMany(file => file.Resources))
        {
            var next = revision.Resources.GetValueOrDefault(old.Key);
            if (ReferenceEquals(next, old))
                continue;
            var input = new RuleInput(old.Value, next?.Value, related) { Time = AnyCommit.Time };
            foreach (var denial in RuleSet.Validate(input).Denials)
                yield return $"{old.Key}: {denial}";
        }
    }

    private static IEnumerable<ManifestFile> Parse(ManifestSet set)
    {
        var files = set.ToFiles();
        var limits = new ManifestLimits
        {
            SchemaFiles = (_, path) =>
                files.TryGetValue(path.TrimStart('/'), out var text)
                    ? new SchemaFileContent(text, Problem: null)
                    : SchemaFileContent.Failed("the file does not exist"),
        };
        return files
            .Where(file => file.Key.EndsWith(".yaml", StringComparison.Ordinal))
            .Select(file =>
                ParsedFiles.GetValue(file.Value, text =>
                    ManifestParser.Parse(file.Key, Encoding.UTF8.GetBytes(text), limits)
                )
            );
    }
}
