namespace GitOpsKafka.Core.Kinds.Sources.Rules;

/// <summary>GS-10: validates the Helm configuration of a GitSource.</summary>
internal static class HelmRules
{
    private const int MaxPathLength = 1024;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<GitSource>(
            "GS-10",
            Severity.Deny,
            "Helm values files are in the repository",
            "Rendering has no access to the network or to other files.",
            CheckValuesFilePaths
        ),
    ];

    private static IEnumerable<Finding> CheckValuesFilePaths(GitSource source, RuleInput input)
    {
        foreach (var (index, path) in (source.Spec.Helm?.ValuesFiles ?? []).Index())
        {
            var isInRepository =
                path.Length is > 0 and <= MaxPathLength
                && !path.StartsWith('/')
                && !path.AsSpan().ContainsAny('\\', ',', ':')
                && !path.Split('/').Contains("..");
            if (!isInRepository)
            {
                yield return Finding.Invalid(
                    FieldPath.Spec.Field("helm").Field("valuesFiles").Index(index),
                    Print.Value(path),
                    "must be a path from the repository root, without '..', ':', ',' or a backslash"
                );
            }
        }
    }
}
