namespace GitOpsKafka.Core.Manifests.Revisions;

/// <summary>
/// Combines the files of a commit into one revision, which has either all resources or all errors. Pure: the same input
/// produces the same revision.
/// </summary>
public static class RevisionReader
{
    internal const int MaxErrors = 1_000;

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
        int maxErrors = MaxErrors,
        bool isComplete = true
    )
    {
        validate ??= DefaultValidator(commit);
        var sorted = files.OrderBy(file => file.File, StringComparer.Ordinal).ToList();
        List<DesiredResource> validResources = [.. sorted.SelectMany(file => file.Resources)];
        var related = new RelatedResourceSet(validResources.Select(desired => desired.Value), isComplete);
        var problems = new RevisionProblems(maxErrors);
        foreach (var file in sorted)
        {
            problems.AddFile(file);
            foreach (var document in file.Documents)
            {
                if (document.Value is { } resource)
                    problems.AddResource(file.File, document, validate(resource, related));
            }
        }

        var reportedErrors = problems.ListErrors(CheckAliasLimit(sorted));
        var resources = reportedErrors.IsEmpty
            ? validResources.ToImmutableSortedDictionary(resource => resource.Key, resource => resource)
            : ImmutableSortedDictionary<ResourceKey, DesiredResource>.Empty;
        return new Revision(commit, resources, reportedErrors, problems.ListWarnings())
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
    internal static IEnumerable<ManifestError> CheckAliasLimit(IEnumerable<ManifestFile> files)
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
}
