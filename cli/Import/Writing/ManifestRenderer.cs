using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Import.Writing;

/// <summary>
/// Validates manifests and formats them as files. One invalid manifest would make the reconciler reject the whole
/// commit, so such a manifest gets the suffix <see cref="RejectedSuffix"/> and lists its errors in comments. Pure.
/// </summary>
internal static class ManifestRenderer
{
    public const string RejectedSuffix = ".rejected";

    /// <returns>The files in apply order, and by namespace and name within a kind.</returns>
    public static List<ImportFile> Render(IEnumerable<ImportedManifest> manifests)
    {
        var sorted = manifests
            .OrderBy(manifest => ResourceKinds.Rank(manifest.Kind))
            .ThenBy(manifest => manifest.Namespace, StringComparer.Ordinal)
            .ThenBy(manifest => manifest.Name, StringComparer.Ordinal)
            .ToList();
        var paths = FileNames.Assign(sorted);
        var documents = sorted.AsParallel().AsOrdered().Select(Read).ToList();
        var related = new RelatedResourceSet(
            documents.Select(document => document.Value).OfType<Resource>(),
            isComplete: true
        );
        return
        [
            .. documents.AsParallel().AsOrdered().Select((document, index) => Format(document, paths[index], related)),
        ];
    }

    private static Document Read(ImportedManifest manifest)
    {
        var kind = ResourceKinds.Get(manifest.Kind);
        var json = ManifestTidier.Tidy(manifest);
        List<string> errors =
        [
            .. SchemaCheck.Check(KindSchema.Of(kind).Manifest, json).Select(violation => violation.ToString()),
        ];
        var value = errors.Count == 0 ? ResourceJson.Read(kind, json) : null;
        if (PolicyGate.CheckManifestSize(json) is { } tooLarge)
            errors.Add($"{tooLarge} [{SchemaRules.ManifestTooLarge}]");
        return new Document(manifest, YamlText.Write(json), value, errors);
    }

    private static ImportFile Format(Document document, string path, RelatedResourceSet related)
    {
        var violations = document.Value is { } resource
            ? RuleSet.Validate(new RuleInput(null, resource, related) { IsFromGit = true }).Violations
            : [];
        ImmutableArray<string> errors =
        [
            .. document.Errors,
            .. violations.Where(violation => violation.Severity == Severity.Deny).Select(error => error.ToString()),
        ];
        var comments = errors.IsEmpty
            ? document.Manifest.Comments
            :
            [
                $"Fix these errors, and then remove {RejectedSuffix} from the file name.",
                .. errors,
                .. document.Manifest.Comments,
            ];
        return new ImportFile(
            document.Manifest,
            errors.IsEmpty ? document.Manifest.ExistingPath ?? path : path + RejectedSuffix,
            string.Concat(comments.Select(FormatComment)) + document.Yaml,
            errors,
            violations.Count(violation => violation.Severity == Severity.Warn)
        );
    }

    /// <summary>Escapes the characters that would end the comment, or that YAML forbids even in a comment.</summary>
    private static string FormatComment(string text)
    {
        var escaped = string.Join("\n# ", text.Split('\n').Select(TerminalText.Escape))
            .Replace('\uFEFF', '?')
            .Replace('\uFFFE', '?')
            .Replace('\uFFFF', '?');
        return $"# {escaped}\n";
    }

    /// <param name="Value">Null if the manifest violates its schema.</param>
    private sealed record Document(ImportedManifest Manifest, string Yaml, Resource? Value, List<string> Errors);
}
