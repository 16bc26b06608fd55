using System.Collections.Immutable;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Schemas;

namespace GitOpsKafka.Platform.Manifests;

/// <summary>
/// Combines the files of a commit into one revision, which has either all resources or all errors. Pure: the same input
/// produces the same revision.
/// </summary>
public static class RevisionReader
{
    /// <param name="files">The parsed files, in any order.</param>
    /// <param name="validate">
    /// Validates one resource. Null applies all rules as they apply to a commit. It also runs if the resource violates
    /// its schema or other manifests have errors, so that the author sees all errors together.
    /// </param>
    /// <param name="maxErrors">
    /// The maximum number of errors, and of warnings, to list. The rest are only counted.
    /// </param>
    /// <param name="isComplete">Whether a resource that is not in the files is assumed not to exist.</param>
    public static Revision Read(
        Commit commit,
        IEnumerable<ManifestFile> files,
        Func<Resource, IRelatedResources, ValidationResult>? validate = null,
        int maxErrors = 1_000,
        bool isComplete = true
    )
    {
        validate ??= DefaultValidator(commit);
        var sorted = files.OrderBy(file => file.File, StringComparer.Ordinal).ToList();
        List<DesiredResource> validResources = [.. sorted.SelectMany(file => file.Resources)];
        var related = new RelatedResourceSet(validResources.Select(desired => desired.Value), isComplete);
        var entries = sorted
            .SelectMany(file =>
                file.Documents.Where(document => document.Value is not null)
                    .Select(document => new Entry(file.File, document, document.Value!))
            )
            .ToList();
        var validated = entries
            .Select(entry =>
                (
                    Entry: entry,
                    Result: CombinedValidationResult.Combine(validate(entry.Value, related), entry.Document.Problems)
                )
            )
            .ToList();
        var suppressed = validated
            .SelectMany(item =>
                item.Entry.Document.Problems.Except(item.Result.SchemaViolations).Select(item.Entry.ToError)
            )
            .ToHashSet();
        var errors = sorted
            .SelectMany(file => file.Errors)
            .Where(error => !suppressed.Contains(error))
            .Concat(FindDuplicates(entries))
            .Concat(RuleViolations(validated, Severity.Deny));
        errors = errors.Concat(CheckAliasLimit(sorted));
        var warnings = RuleViolations(validated, Severity.Warn).Concat(sorted.SelectMany(file => file.Warnings));
        warnings = warnings.Concat(FindOversized(entries));
        var omittedWarnings = sorted.Sum(file => file.OmittedWarnings);
        var reportedErrors = ManifestErrors.Truncate(
            ManifestErrors.Sort(errors),
            maxErrors,
            sorted.Sum(file => file.OmittedErrors)
        );
        var resources = reportedErrors.IsEmpty
            ? validResources.ToImmutableSortedDictionary(resource => resource.Key, resource => resource)
            : ImmutableSortedDictionary<ResourceKey, DesiredResource>.Empty;
        return new Revision(
            commit,
            resources,
            reportedErrors,
            ManifestErrors.Truncate(ManifestErrors.Sort(warnings), maxErrors, omittedWarnings)
        )
        {
            Skipped = sorted.Sum(file => file.Skipped.Length),
        };
    }

    /// <summary>Returns the error for the file at which a revision exceeds the alias limit.</summary>
    public static ManifestError AliasLimitError(string file)
    {
        var message =
            "the aliases in all files up to this one expand to more than the limit of "
            + $"{ManifestLimits.Default.MaxAliasNodes} values; use fewer or smaller aliases";
        return new ManifestError(file, 0, 0, null, YamlRules.AliasExpansion, message);
    }

    /// <summary>
    /// Reports the file at which the revision exceeds the alias limit, unless that file already reports the error
    /// itself.
    /// </summary>
    private static IEnumerable<ManifestError> CheckAliasLimit(List<ManifestFile> files)
    {
        var limit = ManifestLimits.Default.MaxAliasNodes;
        var total = 0L;
        foreach (var file in files.Where(file => file.AliasNodes <= limit))
        {
            total += file.AliasNodes;
            if (total > limit)
                return [AliasLimitError(file.File)];
        }

        return [];
    }

    private static Func<Resource, IRelatedResources, ValidationResult> DefaultValidator(Commit commit) =>
        (resource, related) =>
            RuleSet.Validate(new RuleInput(null, resource, related) { Time = commit.Time, IsFromGit = true });

    private static IEnumerable<ManifestError> FindDuplicates(IEnumerable<Entry> entries) =>
        from entry in entries
        group entry by entry.Value.Key into duplicates
        let first = duplicates.First()
        from other in duplicates.Skip(1)
        select other.ToError(
            FieldPath.Name,
            SchemaRules.DuplicateResource,
            $"{other.Value.Key} is already defined at {first.File}:{first.Document.Line}"
        );

    private static IEnumerable<ManifestError> FindOversized(IEnumerable<Entry> entries)
    {
        foreach (var entry in entries)
        {
            if (
                entry.Document.Desired is { } desired
                && PolicyGate.CheckManifestSize(desired.Manifest.Json) is { } message
            )
                yield return entry.ToError(FieldPath.Spec, SchemaRules.ManifestTooLarge, message);
        }
    }

    private static IEnumerable<ManifestError> RuleViolations(
        IEnumerable<(Entry Entry, CombinedValidationResult Result)> validated,
        Severity severity
    ) =>
        validated.SelectMany(item =>
            item.Result.RuleViolations.Where(violation => violation.Severity == severity).Select(item.Entry.ToError)
        );

    /// <summary>A document whose resource the rules can validate.</summary>
    private sealed record Entry(string File, ManifestDocument Document, Resource Value)
    {
        public ManifestError ToError(Violation violation) => ToError(violation.Path, violation.RuleId, violation.Body);

        public ManifestError ToError(FieldPath path, string rule, string message)
        {
            var (line, column) = Document.PositionOf(path);
            return new ManifestError(File, line, column, path, rule, message);
        }
    }
}
