using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// Validates the default namespace and the Helm options of a source. Pure.
/// </summary>
internal static partial class RenderOptionsValidator
{
    [GeneratedRegex(HelmSpec.NamespacePattern)]
    private static partial Regex Namespace { get; }

    [GeneratedRegex(HelmSpec.ReleaseNamePattern)]
    private static partial Regex ReleaseName { get; }

    public static IEnumerable<string> Validate(GitSourceOptions options)
    {
        if (options.DefaultNamespace is { Length: > 0 } name && !Namespace.IsMatch(name))
            yield return $"DefaultNamespace: \"{name}\" {HelmSpec.NamespaceHint}";
        foreach (var problem in Validate(options.Helm))
            yield return problem;
    }

    public static IEnumerable<string> Validate(HelmOptions helm)
    {
        if (helm.Namespace is { Length: > 0 } name && !Namespace.IsMatch(name))
            yield return $"Helm:Namespace: \"{name}\" {HelmSpec.NamespaceHint}";
        if (helm.ReleaseName is { Length: > 0 } release && !ReleaseName.IsMatch(release))
            yield return $"Helm:ReleaseName: \"{release}\" {HelmSpec.ReleaseNameHint}";
        foreach (var file in helm.ValuesFileList.Where(file => RepositoryPath.Combine("", file) is null))
            yield return $"Helm:ValuesFiles: \"{file}\" must be a relative path inside the repository";
        if (helm.Values is { Length: > 0 } values && !IsObject(values))
            yield return "Helm:Values: must be a YAML or JSON object, such as {replicas: 3}";
    }

    private static bool IsObject(string text) =>
        YamlTree.Read("values", Encoding.UTF8.GetBytes(text)) is { Errors: [], Documents: [ManifestNode.Map] };
}
