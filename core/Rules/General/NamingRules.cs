using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-01: the names of resources that have pods.</summary>
internal static partial class NamingRules
{
    private const string LabelPattern = "[a-z]([-a-z0-9]{0,38}[a-z0-9])?";
    private const string MustBeLabel = "must be a DNS-1035 label of at most 40 characters";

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
                    $"self.metadata.name.matches('^{LabelPattern}$')",
                    FieldErrorType.Invalid,
                    MustBeLabel
                )
            ),
    ];

    private static IEnumerable<Finding> CheckName(Resource resource, RuleInput input)
    {
        if (!DnsLabel().IsMatch(resource.Metadata.Name))
            yield return Finding.Invalid(FieldPath.Name, Print.Value(resource.Metadata.Name), MustBeLabel);
    }

    [GeneratedRegex($"^{LabelPattern}\\z", RegexOptions.ExplicitCapture)]
    private static partial Regex DnsLabel();
}
