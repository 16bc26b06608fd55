using System.Collections.Immutable;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Builds a revision from manifest files, and validates it with the same rules as the reconciler. Pure.
/// </summary>
internal static class DesiredRevision
{
    /// <param name="maxProblems">
    /// How many errors, and how many warnings, are listed before the rest is only counted.
    /// </param>
    /// <param name="live">
    /// The live resources, whose existing violations only warn; null to report all as errors.
    /// </param>
    public static Revision Of(
        ManifestInput input,
        Commit commit,
        int maxProblems = CliLimits.MaxProblems,
        ObservedState? live = null
    )
    {
        var validate = live is null ? null : LiveRatchet.For(commit, live);
        var revision = RevisionReader.Read(
            commit,
            input.Files,
            validate,
            maxErrors: maxProblems,
            isComplete: input.IsWhole
        );
        return revision with
        {
            Resources = input.Problems.IsEmpty ? revision.Resources : revision.Resources.Clear(),
            Errors = Sorted(input.Problems, revision.Errors),
            Warnings = Sorted(input.Warnings, revision.Warnings),
        };
    }

    private static ImmutableArray<ManifestError> Sorted(
        ImmutableArray<ManifestError> fileProblems,
        ImmutableArray<ManifestError> manifestProblems
    ) =>
        fileProblems.IsEmpty
            ? manifestProblems
            :
            [
                .. fileProblems
                    .Concat(manifestProblems)
                    .OrderBy(error => error.File, StringComparer.Ordinal)
                    .ThenBy(error => error.Line)
                    .ThenBy(error => error.Column),
            ];
}
