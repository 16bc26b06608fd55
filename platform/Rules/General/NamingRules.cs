using System.Buffers;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>GEN-01: the names of resources that have pods.</summary>
internal static class NamingRules
{
    private const int MaxLength = 40;
    private const string MustBeLabel = "must be a DNS-1035 label of at most 40 characters";

    private static readonly SearchValues<char> AllowedCharacters = SearchValues.Create(
        "-0123456789abcdefghijklmnopqrstuvwxyz"
    );

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-01",
                Severity.Deny,
                "A resource with pods has a DNS-1035 name of at most 40 characters",
                "Pods and Services are named after the resource, "
                    + "and their names must stay within 63 characters including the suffix.",
                CheckName
            )
            .For(PodGroup.Kinds)
            .InPolicy(
                new CelConstraint(
                    "metadata.name",
                    $"self.metadata.name.matches('^[a-z]([-a-z0-9]{{0,{MaxLength - 2}}}[a-z0-9])?$')",
                    FieldErrorType.Invalid,
                    MustBeLabel
                )
            ),
    ];

    private static IEnumerable<Finding> CheckName(Resource resource, RuleInput input)
    {
        if (!IsDnsLabel(resource.Metadata.Name))
            yield return Finding.Invalid(FieldPath.Name, Print.Value(resource.Metadata.Name), MustBeLabel);
    }

    private static bool IsDnsLabel(string name) =>
        name is [>= 'a' and <= 'z', ..] and not [.., '-']
        && name.Length <= MaxLength
        && !name.AsSpan().ContainsAnyExcept(AllowedCharacters);
}
