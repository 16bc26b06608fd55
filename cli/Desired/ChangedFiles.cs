using GitOpsKafka.Reconciler.Files;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Validates some files of a repository in the context of the others. It reports their own problems, and the errors
/// that they cause in other files.
/// </summary>
internal static class ChangedFiles
{
    /// <param name="named">The files that the user named.</param>
    /// <param name="context">
    /// The whole folder. A named file that is input to one of its renders stands for that render.
    /// </param>
    /// <param name="folder">The path of that folder.</param>
    /// <param name="fullPath">Converts a file name to a full path.</param>
    public static ManifestReport Validate(
        ManifestInput named,
        ManifestInput context,
        string folder,
        Func<string, string> fullPath,
        Commit commit,
        bool isStrict
    )
    {
        var namedPaths = named.Files.Select(file => file.File).Concat(named.RenderInputs).Select(fullPath).ToHashSet();
        var renderInputs = context.RenderInputs.Select(fullPath).ToHashSet();
        var readPaths = context.Files.Select(file => fullPath(file.File)).ToHashSet();
        var affected = context
            .Renders.Where(render => ManifestInput.InputsOf(render).Select(fullPath).Any(namedPaths.Contains))
            .ToList();
        var affectedNames = affected.Select(render => render.Name).ToHashSet();
        var affectedErrors = affected.SelectMany(render => render.Result.Errors).ToList();
        var replacedErrors = named
            .Renders.Where(render => !IsOwnInput(render.Name))
            .SelectMany(render => render.Result.Errors);

        var changed = named with
        {
            Files =
            [
                .. named.Files.Where(file => IsOwnInput(file.File)),
                .. context.Files.Where(file => affectedNames.Contains(file.File)),
            ],
            Problems = [.. named.Problems.Except(replacedErrors).Union(affectedErrors)],
        };
        var changedPaths = changed.Files.Select(file => fullPath(file.File)).ToHashSet();
        var others = context with
        {
            Files = context.Files.RemoveAll(file => changedPaths.Contains(fullPath(file.File))),
            Problems = [.. context.Problems.Except(affectedErrors)],
            Renders = [.. context.Renders, .. named.Renders],
        };
        return Validate(changed, others, commit, isStrict);

        // A file that the reconciler ignores, or reads only through a render, is not validated by itself.
        bool IsOwnInput(string file)
        {
            var path = fullPath(file);
            var isIgnored =
                !readPaths.Contains(path)
                && file != ManifestFiles.StandardInputName
                && IsDiscoverable(path, fullPath(folder));
            return !isIgnored && !renderInputs.Contains(path);
        }
    }

    /// <summary>Returns whether a search of the folder would consider the file, going by its path.</summary>
    private static bool IsDiscoverable(string file, string folder)
    {
        var parts = Path.GetRelativePath(folder, file).Split(Path.DirectorySeparatorChar);
        var hasExtension = ManifestTree.IsYaml(file) || ManifestTree.IsJson(file);
        return hasExtension && !parts.Any(part => part.StartsWith('.')) && new FileInfo(file).LinkTarget is null;
    }

    private static ManifestReport Validate(ManifestInput changed, ManifestInput others, Commit commit, bool isStrict)
    {
        var combined = others with
        {
            Files = [.. changed.Files, .. others.Files],
            Problems = [.. changed.Problems, .. others.Problems],
        };
        var existingProblems = Validate(others, commit, isStrict).Problems.ToHashSet();
        var files = changed.Files.Select(file => file.File).ToHashSet();
        var problems = Validate(combined, commit, isStrict)
            .Problems.Where(problem =>
                files.Contains(problem.Parsed.File) || (problem.IsError && !existingProblems.Contains(problem))
            );
        return new ManifestReport(changed.Files, changed.Resources, [.. problems]);
    }

    /// <summary>Lists all problems, so that those of other files leave room for those of the changed files.</summary>
    private static ManifestReport Validate(ManifestInput input, Commit commit, bool isStrict) =>
        Overlays.Validate(input, DesiredRevision.Of(input, commit, int.MaxValue), isStrict, int.MaxValue);
}
