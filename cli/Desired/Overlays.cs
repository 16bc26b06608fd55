using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Validates a repository whose overlays describe the same resources, such as one for each environment. No source can
/// apply them together, so each is validated separately with the manifests that they share. Pure.
/// </summary>
internal static class Overlays
{
    /// <param name="whole">The result of validating everything together.</param>
    public static ManifestReport Validate(
        ManifestInput input,
        Revision whole,
        bool isStrict,
        int maxProblems = CliLimits.MaxProblems
    )
    {
        var overlapping = Overlapping(input);
        if (overlapping.Count == 0)
            return ManifestReport.Of(input, whole, isStrict);

        var shared = input.Files.RemoveAll(overlapping.Contains);
        // A reference may point into another overlay of the same environment, so none is reported as dangling.
        var revisions = overlapping
            .Select(overlay => input with { Files = shared.Add(overlay), IsWhole = false })
            .Select(part => DesiredRevision.Of(part, whole.Commit, maxProblems))
            .ToList();
        var names = string.Join(", ", overlapping.Select(file => file.File));
        var warning = GitRule.At(
            overlapping[0].File,
            GitRule.Alternatives,
            $"{names} describe the same resources and were validated separately: "
                + "set the path of a source to one of them, because the reconciler rejects duplicates"
        );
        var merged = whole with
        {
            Errors = [.. revisions.SelectMany(revision => revision.Errors).Distinct()],
            Warnings = [warning, .. revisions.SelectMany(revision => revision.Warnings).Distinct()],
        };
        return ManifestReport.Of(input, merged, isStrict);
    }

    /// <summary>Returns the rendered files that share a resource with another rendered file.</summary>
    private static List<ManifestFile> Overlapping(ManifestInput input)
    {
        var rendered = input.Renders.Select(render => render.Name).ToHashSet();
        var owners =
            from file in input.Files
            where rendered.Contains(file.File)
            from document in file.Documents
            where document.Value is not null
            group file by document.Value!.Key;
        return
        [
            .. owners
                .Where(files => files.Distinct().Skip(1).Any())
                .SelectMany(files => files)
                .Distinct()
                .OrderBy(file => file.File, StringComparer.Ordinal),
        ];
    }
}
