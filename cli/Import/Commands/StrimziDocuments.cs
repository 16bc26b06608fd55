using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Rendering;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary>
/// Collects the objects of an import. A syntax error counts only in a document that may be Strimzi's, because
/// repositories are full of templates for other tools. Not thread-safe.
/// </summary>
/// <param name="defaultNamespace">The namespace of objects that do not specify one.</param>
internal sealed partial class StrimziDocuments(string? defaultNamespace)
{
    public static ManifestLimits Limits { get; } = CliLimits.ForStandardInput(ManifestLimits.Default);

    public List<StrimziResource> Resources { get; } = [];

    /// <summary>The problems that stop the import.</summary>
    public List<string> Errors { get; } = [];

    /// <summary>The places that may have resources of Strimzi, but were not read as their tools read them.</summary>
    public List<Omission> Omissions { get; } = [];

    public static bool MentionsStrimzi(RepositoryEntry file) =>
        file.Size <= Limits.MaxFileBytes && MentionsStrimzi(file.Read());

    /// <param name="isNamed">Whether the user has named this file, instead of a folder that contains it.</param>
    public void Add(string name, byte[] content, bool isNamed) =>
        Resources.AddRange(
            Parse(name, content, isNamed).Select(root => new StrimziResource(name, root, defaultNamespace))
        );

    public void Add(RenderedFolder render)
    {
        var @namespace = render.Job.Namespace ?? defaultNamespace;
        foreach (var root in Parse(render.Name, render.Result.Output, isNamed: false))
            Resources.Add(new StrimziResource(render.Name, root, @namespace) { Origin = OriginOf });

        string OriginOf(InputField field)
        {
            var inOutput = new ManifestError(render.Name, field.Position.Line, 1, field.Path, "", "");
            var origin = RenderedFolder.Locate(inOutput, [render]);
            return origin.Line > 0 ? $"{origin.File}:{origin.Line}" : origin.File;
        }
    }

    /// <summary>Removing zero bytes makes the ASCII text of a UTF-16 file searchable.</summary>
    private static bool MentionsStrimzi(byte[] content) =>
        ApiVersion().IsMatch(Encoding.Latin1.GetString(content).Replace("\0", "", StringComparison.Ordinal));

    private ImmutableArray<ManifestNode> Parse(string name, byte[] content, bool isNamed)
    {
        var isRelevant = isNamed || MentionsStrimzi(content);
        var file = ObjectFile.Parse(name, content, Limits, text =>
            !isRelevant || (!ApiVersion().IsMatch(text) && Ownership.OwnerOf(text) == TextOwner.Foreign)
        );
        if (isRelevant)
            Errors.AddRange(file.Errors.Select(error => error.ToString()));
        return file.Objects;
    }

    [GeneratedRegex(@"\.strimzi\.io\\?/(v[0-9]|[{$])", RegexOptions.ExplicitCapture)]
    private static partial Regex ApiVersion();
}
