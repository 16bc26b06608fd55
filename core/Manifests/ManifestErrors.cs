namespace GitOpsKafka.Core.Manifests;

/// <summary>Sorts and truncates lists of errors for display.</summary>
public static class ManifestErrors
{
    /// <summary>
    /// Sorts by file, line, column, path, rule and message, so that the same input always produces the same list.
    /// </summary>
    public static ImmutableArray<ManifestError> Sort(IEnumerable<ManifestError> errors) =>
        [
            .. errors
                .OrderBy(error => error.File, StringComparer.Ordinal)
                .ThenBy(error => error.Line)
                .ThenBy(error => error.Column)
                .ThenBy(error => error.Path?.ToString() ?? "", StringComparer.Ordinal)
                .ThenBy(error => error.RuleId, StringComparer.Ordinal)
                .ThenBy(error => error.Message, StringComparer.Ordinal),
        ];

    /// <summary>Adds errors to a sorted list by their position. Errors at the same position keep their order.</summary>
    public static ImmutableArray<ManifestError> Merge(
        ImmutableArray<ManifestError> sorted,
        IReadOnlyCollection<ManifestError> additional
    ) =>
        additional.Count == 0
            ? sorted
            :
            [
                .. sorted
                    .Concat(additional)
                    .OrderBy(error => error.File, StringComparer.Ordinal)
                    .ThenBy(error => error.Line)
                    .ThenBy(error => error.Column),
            ];

    /// <summary>Returns the first errors up to the limit, followed by an entry that counts the rest.</summary>
    /// <param name="omitted">The number of errors that were already omitted.</param>
    public static ImmutableArray<ManifestError> Truncate(ImmutableArray<ManifestError> sorted, int limit, int omitted)
    {
        var remaining = Math.Max(0, sorted.Length - limit) + omitted;
        return remaining == 0
            ? sorted
            :
            [
                .. sorted.Take(limit),
                new ManifestError(
                    sorted[Math.Min(limit, sorted.Length - 1)].File,
                    0,
                    0,
                    null,
                    YamlRules.Truncated,
                    $"+{remaining} more errors"
                ),
            ];
    }
}
