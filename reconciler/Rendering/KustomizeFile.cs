using System.Text.RegularExpressions;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// A kustomization or plugin configuration under scan. It resolves the file's references and reports errors.
/// </summary>
/// <param name="Folder">The folder of the kustomization, which relative paths start from.</param>
internal sealed partial record KustomizeFile(RenderJob Job, RepositoryEntry File, RepositoryEntry Folder)
{
    private const string LoadRestrictor = "--load-restrictor=LoadRestrictionsNone";

    /// <summary>
    /// Everything that Kustomize downloads or clones: URLs, SCP-style addresses and GitHub shorthands.
    /// </summary>
    [GeneratedRegex(
        @"://|^(https?:|git::|github\.com[/:]|[a-z][a-z0-9-]*@.*[/:])",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Remote { get; }

    /// <summary>Resolves a path to a file or folder of the repository. Returns null after reporting an error.</summary>
    public RepositoryEntry? Resolve(string reference, ManifestNode at)
    {
        if (Job.IsFull)
            return null;
        if (Remote.IsMatch(reference))
        {
            // The address is not repeated, because it may contain a token.
            Forbid(
                "remote references are not allowed, because rendering has no network access: "
                    + "copy the files into the repository, for example with kustomize localize",
                at
            );
            return null;
        }

        var lookup = PathLookup.Of(Folder, reference);
        if (lookup.Entry is null)
        {
            var rule = lookup.IsOutside ? GitRule.RenderForbidden : GitRule.RenderFailed;
            var message = $"{GitRule.Quote(reference)} {lookup.Problem}: correct the path, or add it to the repository";
            Job.Reject(File, rule, message, at);
            return null;
        }

        Job.AddLinks(lookup);
        // Like Flux, allow files from anywhere in the repository. Otherwise the tool's own restriction stays on.
        var isOutsideFolder = !RepositoryPath.IsWithin(lookup.Entry.Path, Folder.Path);
        if (lookup.Entry.Kind == EntryKind.File && isOutsideFolder && !Job.Arguments.Contains(LoadRestrictor))
            Job.Arguments.Add(LoadRestrictor);
        return lookup.Entry;
    }

    /// <summary>Adds a referenced file to the job. Returns null after reporting an error.</summary>
    public RepositoryEntry? AddFile(string reference, ManifestNode at)
    {
        if (Resolve(reference, at) is not { } file)
            return null;
        if (file.Kind != EntryKind.File)
        {
            Job.Reject(File, GitRule.RenderFailed, $"{GitRule.Quote(reference)} is a folder: name a file", at);
            return null;
        }

        Job.AddFile(RenderJob.StagedPath(file.Path), file);
        return file;
    }

    /// <summary>Adds the files that a field names. The field is a path or a list of paths.</summary>
    public List<RepositoryEntry> AddFiles(ManifestNode? node, string field) =>
        [.. node.Field(field).Scalars().Select(path => AddFile(path.Text, path)).OfType<RepositoryEntry>()];

    /// <summary>Returns whether an object has only supported fields, and reports an error if it does not.</summary>
    /// <param name="known">Null to allow any unambiguous name.</param>
    public bool CheckFields(
        ManifestNode? node,
        IReadOnlySet<string>? known = null,
        string remedy = "correct or remove it"
    )
    {
        if (KustomizeFields.FirstUnsupported(node, known) is not { } field)
            return true;
        var message = $"the field {GitRule.Quote(field.Key)} is repeated, unknown or not supported: {remedy}";
        var (line, column) = field.Position;
        Job.Reject(new ManifestError(File.DisplayPath, line, column, null, GitRule.RenderFailed, message));
        return false;
    }

    public void Forbid(string message, ManifestNode at) => Job.Reject(File, GitRule.RenderForbidden, message, at);
}
