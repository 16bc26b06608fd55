namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// The objects of a YAML or JSON file, of any API group and without a schema check. Immutable.
/// </summary>
/// <param name="Objects">The documents and the items of lists in file order, without empty documents.</param>
/// <param name="Errors">The errors in the text. If there are any, <paramref name="Objects"/> is incomplete.</param>
public sealed record ObjectFile(ImmutableArray<ManifestNode> Objects, ImmutableArray<ManifestError> Errors)
{
    /// <summary>Reads a file as kubectl does. Pure.</summary>
    /// <param name="file">The name of the file in errors.</param>
    /// <param name="isUnrelated">Takes the text of a document with errors, and returns whether to skip it.</param>
    public static ObjectFile Parse(
        string file,
        ReadOnlySpan<byte> content,
        ManifestLimits limits,
        Func<string, bool>? isUnrelated = null
    )
    {
        var errors = new ManifestErrorList(file, limits.MaxErrors);
        var text = ManifestText.Decode(content, errors);
        var roots =
            errors.Count > 0
                ? []
                : JsonComposer.TryCompose(text, limits) ?? ReadYaml(file, text, limits, errors, isUnrelated);
        var objects = roots
            .Where(root => root is not ManifestNode.Scalar { Kind: ScalarKind.Null })
            .SelectMany(ManifestLists.Flatten);
        return new ObjectFile([.. objects], errors.ToSorted());
    }

    private static List<ManifestNode> ReadYaml(
        string file,
        string text,
        ManifestLimits limits,
        ManifestErrorList errors,
        Func<string, bool>? isUnrelated
    )
    {
        var roots = new List<ManifestNode>();
        var aliases = new AliasBudget(limits.MaxAliasNodes);
        foreach (var (document, line) in YamlDocuments.Split(text).TakeWhile(_ => !aliases.IsExceeded))
        {
            var composed = ComposedYaml.Parse(document, line, limits, aliases);
            var textErrors = new ManifestErrorList(file, 1);
            ManifestText.Check(document, line, hasParseErrors: composed.Errors.Count > 0, textErrors);
            var hasErrors = textErrors.Count > 0 || composed.Errors.Count > 0;
            if (hasErrors && !aliases.IsExceeded && isUnrelated?.Invoke(document) == true)
                continue;

            // An error in the text causes the parser's errors, so report only the cause.
            errors.AddAll(textErrors.Count > 0 ? textErrors : composed.Errors);
            roots.AddRange(composed.Roots);
        }

        return roots;
    }
}
