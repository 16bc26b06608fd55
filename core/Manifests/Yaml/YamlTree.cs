namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// The documents of a YAML file that is not a manifest, such as a kustomization, read with the manifest parser and its
/// limits. Immutable.
/// </summary>
/// <param name="Documents">The non-empty documents that have no errors, in order.</param>
public sealed record YamlTree(ImmutableArray<ManifestNode> Documents, ImmutableArray<ManifestError> Errors)
{
    public static YamlTree Read(string file, ReadOnlySpan<byte> content)
    {
        var limits = ManifestLimits.Default;
        var errors = new ManifestErrorList(file, limits.MaxErrors);
        var aliases = new AliasBudget(limits.MaxAliasNodes);
        var documents = new List<ManifestNode>();
        var text = ManifestText.Decode(content, errors);
        foreach (var (part, line) in YamlDocuments.Split(text).TakeWhile(_ => !aliases.IsExceeded))
        {
            var (roots, partErrors, _) = ComposedYaml.Parse(part, line, limits, aliases);
            errors.AddAll(partErrors);
            if (partErrors.Count == 0)
                documents.AddRange(roots.Where(root => root is not ManifestNode.Scalar { Kind: ScalarKind.Null }));
        }

        return new YamlTree([.. documents], errors.ToSorted());
    }

    public static YamlTree TooLarge(string file, int maxBytes)
    {
        var message = $"the file exceeds {maxBytes} bytes; split it";
        return new YamlTree([], [new ManifestError(file, 0, 0, null, YamlRules.FileTooLarge, message)]);
    }
}
